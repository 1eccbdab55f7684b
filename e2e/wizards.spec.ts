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

test('a wizard names the warnings that it would bring, and its refusal ends with the wrong value', async ({
  workbench,
  page,
}) => {
  await workbench.part(testIds.start).getByRole('button', { name: 'Create with the wizard' }).click();
  const dialog = page.getByRole('dialog', { name: 'Create a design' });
  const names = dialog.getByRole('textbox', { name: 'Hostnames' });
  await dialog.getByLabel('Client subnet').fill('10.0.0.0/8');
  await expect(dialog.getByText(/^Introduces/)).toContainText(/warnings.*Duplicate subnet/);
  await names.fill('web1, web1');
  await dialog.getByRole('button', { name: 'Create', exact: true }).click();
  await expect(names).toBeFocused();
  await expect(dialog.getByRole('status').first()).toContainText('already exists');
  await names.fill('web1, web2');
  await dialog.getByRole('button', { name: 'Create', exact: true }).click();
  await expect(workbench.part(testIds.findingsCount)).toContainText('warnings');
  expect(await page.getByRole('contentinfo').textContent()).not.toContain('already exists');

  await page.getByRole('button', { name: 'Designs', exact: true }).click();
  await expect(workbench.part(testIds.start)).toBeVisible();
  await expect(page.getByRole('contentinfo')).not.toContainText('Checking');
});
