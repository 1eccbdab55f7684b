import { testIds } from '../src/app/ui/testIds.ts';
import { expect, test } from './support/workbench.ts';

test('several disks get one size as one step, by keyboard; what differs is said, what must differ is not offered', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  const rows = workbench.part(testIds.outline).getByRole('treeitem');
  const disks = rows.filter({ hasText: 'Disk' });
  await disks.first().press('Space');
  for (const at of [1, 2, 3]) await disks.nth(at).press('Space');
  const inspector = workbench.part(testIds.inspector);
  await expect(inspector).toContainText('4 elements selected');
  const size = inspector.getByLabel('Size', { exact: true });
  await expect(size).toHaveAttribute('placeholder', 'multiple values');
  await expect(inspector.getByLabel('Purpose', { exact: true })).toHaveValue('\u0000');
  for (const unshared of ['Device', 'Server']) {
    await expect(inspector.getByLabel(unshared, { exact: true })).toHaveCount(0);
  }
  await size.focus();
  await page.keyboard.type('1 TiB');
  await page.keyboard.press('Tab');
  await expect(workbench.drawn(/^Data Disk, 1 TiB/)).toHaveCount(2);
  await workbench.expectAccessible(testIds.inspector);
  await page.getByRole('button', { name: /^Undo: Set Size of 4 elements/ }).click();
  await expect(workbench.drawn(/^Data Disk, 500 GiB/)).toHaveCount(2);
});

test('several elements are moved together by keyboard', async ({ workbench, page }) => {
  await workbench.startFrom('NAS');
  const rows = workbench.part(testIds.outline);
  for (const name of [/^IMAP, /, /^SMTP, /]) await rows.getByRole('treeitem', { name }).press('Space');
  await rows.getByRole('treeitem', { name: /^SMTP, / }).press('Alt+Shift+M');
  await page.keyboard.type('Server 2');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await workbench.showLayers();
  for (const name of ['IMAP', 'SMTP'])
    await expect(workbench.box(new RegExp(`^${name}, `))).toHaveAccessibleName(/ in Kolab Server 2/);
});
