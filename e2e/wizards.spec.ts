import { testIds } from '../src/app/ui/testIds.ts';
import { expect, test } from './workbench.ts';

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
  await dialog.getByLabel('Hostnames').fill('brick-a, brick-b, brick-c');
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

test('invalid parameters are reported before the wizard runs, and nothing is partly inserted', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  await page.getByRole('button', { name: 'Templates' }).click();
  await page.getByRole('menuitem', { name: /^Insert into this design/ }).click();
  const dialog = page.getByRole('dialog', { name: 'Insert into this design' });
  await dialog.getByLabel('Servers', { exact: true }).fill('9');
  await dialog.getByRole('button', { name: 'Insert' }).click();
  await expect(dialog.getByLabel('Servers', { exact: true })).toBeFocused();
  await expect(dialog.getByRole('alert')).toContainText('Maximum is 4');
  await dialog.getByLabel('Servers', { exact: true }).fill('3');
  await dialog.getByLabel('Hostnames').fill('Alice');
  await dialog.getByRole('button', { name: 'Insert' }).click();
  await expect(dialog.getByRole('status').first()).toContainText('A server named Alice already exists');
  await expect(dialog).toBeVisible();
  await dialog.getByLabel('Hostnames').fill('mail1 mail2 mail3');
  await dialog.getByRole('button', { name: 'Insert' }).click();
  await expect(workbench.box(/^mail3, Server in Cluster 1/)).toBeVisible();
  await expect(workbench.part(testIds.status)).toContainText('Inserted DRBD cluster.');
});
