import { testIds } from '../src/app/ui/testIds.ts';
import { expect, test } from './workbench.ts';

test('undo reverts a whole value in a field that stores each keystroke, and keeps the focus there', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('NAS');
  await workbench.box(/^Kolab Server 2, Server/).click({ position: { x: 30, y: 8 } });
  const inspector = workbench.part(testIds.inspector);
  const title = page.getByLabel('Design name');
  for (const [field, old] of [
    [inspector.getByLabel('Name', { exact: true }), 'Kolab Server 2'],
    [title, 'NAS'],
  ] as const) {
    await field.focus();
    await page.keyboard.press('Control+a');
    await page.keyboard.type('post1');
    await page.keyboard.press('Enter');
    await page.keyboard.type('0');
    await expect(field).toHaveValue('post10');
    for (const [key, value] of [
      ['Control+z', 'post1'],
      ['Control+z', old],
      ['Control+y', 'post1'],
      ['Control+Shift+Z', 'post10'],
    ] as const) {
      await page.keyboard.press(key);
      await expect(field).toHaveValue(value);
      await expect(field).toBeFocused();
    }
  }

  const size = inspector.getByLabel('Name', { exact: true });
  await size.fill('');
  await expect(inspector.getByRole('alert')).toContainText('The value was not saved.');
  await size.press('Control+z');
  await expect(size, 'what is not stored goes first').toHaveValue('post10');
  const place = inspector.getByRole('combobox').first();
  await place.focus();
  await place.press('Control+z');
  await expect(title).toHaveValue('post1');
  await expect(place).toBeFocused();
});

test('services follow the new path of a mount, and addresses a new subnet', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  const findings = await workbench.countFindings();
  const inspector = workbench.part(testIds.inspector);
  const rows = workbench.part(testIds.outline).getByRole('treeitem');
  await rows.filter({ hasText: '/srv/kolab' }).first().click();
  await inspector.getByLabel('Mount point', { exact: true }).fill('/var/mail');
  await expect(page.getByRole('status').filter({ hasText: 'Also updated' })).toBeVisible();
  await rows.filter({ hasText: 'IMAP' }).first().click();
  await expect(inspector.getByLabel('Data directory', { exact: true })).toHaveValue('/var/mail/imap');
  await workbench.showLayers();
  await workbench
    .box(/^client, Network/)
    .locator('text')
    .first()
    .click();
  await inspector.getByLabel('Subnet', { exact: true }).fill('10.20.30.0/24');
  await expect(rows.filter({ hasText: /^10\.20\.30\./ })).not.toHaveCount(0);
  expect(await workbench.countFindings(), 'nothing is left to mend').toBe(findings);
});
