import { testIds } from '../src/app/ui/testIds.ts';
import { expect, test } from './support/workbench.ts';

test('a wizard adds a GlusterFS volume to an open design by keyboard, as one undo step', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('NAS');
  await workbench.part(testIds.outline).getByRole('treeitem').first().focus();
  await page.keyboard.press('Control+k');
  await page.keyboard.type('insert a deployment');
  await page.keyboard.press('Enter');
  const dialog = page.getByRole('dialog', { name: 'Insert into this design' });
  const sums = dialog.getByRole('status').filter({ hasText: /Adds|Choose|Enter a subnet|Too many/ });
  await expect(dialog.getByRole('radio', { name: 'DRBD cluster' })).toBeFocused();
  await page.keyboard.press('ArrowDown');
  await expect(sums).toContainText('3 × Server');
  await dialog.getByLabel('Volume type').selectOption({ label: 'Dispersed 2 + 1' });
  await dialog.getByLabel('Sets').fill('2');
  await dialog.getByRole('textbox', { name: 'Hostnames' }).fill('brick-a, brick-b, brick-c');
  await expect(sums).toContainText('6 × Brick');
  await expect(sums).toContainText(/Introduces/);
  await workbench.expectAccessibleInAllLooks();
  await page.keyboard.press('Enter');
  await expect(dialog).toHaveCount(0);
  for (const name of ['brick-a', 'brick-b', 'brick-c'])
    await expect(workbench.box(new RegExp(`^${name}, Server in GlusterFS`))).toBeVisible();
  await expect(workbench.box(/^GlusterFS, /)).toHaveAttribute('aria-pressed', 'true');
  await page.keyboard.press('Control+z');
  await expect(workbench.box(/^brick-a, /)).toHaveCount(0);
});
