import { testIds } from '../src/app/ui/testIds.ts';
import { example } from './support/examples.ts';
import { expect, test } from './support/workbench.ts';

const RESOURCE = 'hosts/alice/etc/drbd.d/kolab.res';

test('after an edit, the changed files are listed with their old and new lines @full', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  await workbench.openTab('Files');
  const toggle = page.getByRole('button', { name: /changed$/ });
  await expect(toggle).toHaveText('0 changed');
  await toggle.click();
  await expect(workbench.part(testIds.files)).toContainText(
    'Nothing has changed since “Start from DRBD, single-primary”.',
  );

  await workbench
    .part(testIds.outline)
    .getByRole('treeitem', { name: /^10\.1\.1\.31,/ })
    .click();
  const address = workbench.part(testIds.inspector).getByLabel('IP address', { exact: true });
  await address.fill('10.1.1.41');
  await address.press('Enter');
  await workbench.openTab('Files');
  await expect(toggle).toHaveText(/^[1-9]\d* changed$/);
  await expect(workbench.bundleRow(RESOURCE)).toHaveAccessibleName(/, changed/);
  await expect(workbench.bundleRow('secrets/README.md')).toHaveCount(0);
  await workbench.bundleRow(RESOURCE).click();
  const changes = workbench.part(testIds.fileChanges);
  await expect(changes.locator('[data-kind="removed"]')).toContainText('address 10.1.1.31:7788;');
  await expect(changes.locator('[data-kind="added"]')).toContainText('address 10.1.1.41:7788;');
  await workbench.expectAccessible(testIds.files);

  await workbench.exportAs('design file');
  await page.keyboard.press('Escape');
  await expect(toggle).toHaveText('0 changed');
  await expect(workbench.part(testIds.files)).toContainText('quorate.json was saved');
  await page.reload();
  await workbench.openTab('Files');
  await expect(toggle).toHaveText('0 changed');
});

test('downloading the bundle is not a save, so the changes stay listed', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  await page.getByRole('textbox', { name: 'Design name' }).fill('Mail');
  await workbench.openTab('Files');
  const toggle = page.getByRole('button', { name: /changed$/ });
  await expect(toggle).toHaveText(/^[1-9]\d* changed$/);
  const before = (await toggle.textContent()) ?? '';
  await toggle.click();
  await expect(page.getByText('Changed since “Start from DRBD, single-primary”')).toBeVisible();
  await workbench.downloadBundle(workbench.part(testIds.files));
  await expect(page.getByText(/Downloaded mail\.zip \(\d+ files\)/)).toBeVisible();
  await expect(toggle).toHaveText(before);
});

test('files added and removed by a rename are listed, and a removed file shows its old content', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, cross-link');
  await workbench.openTab('Files');
  const toggle = page.getByRole('button', { name: /changed$/ });
  await expect(toggle).toHaveText('0 changed');
  await workbench
    .part(testIds.outline)
    .getByRole('treeitem', { name: /^ldap,.* DRBD resource/ })
    .click();
  const name = workbench.part(testIds.inspector).getByLabel('Resource name', { exact: true });
  await name.fill('directory');
  await name.press('Enter');
  await workbench.openTab('Files');
  await expect(toggle).toHaveText(/^[1-9]\d* changed$/);
  await toggle.click();
  const gone = workbench.bundleRow('hosts/bob/etc/drbd.d/ldap.res');
  await expect(gone).toHaveAccessibleName('ldap.res, removed');
  await expect(workbench.bundleRow('hosts/bob/etc/drbd.d/directory.res')).toHaveAccessibleName(
    /^directory\.res, \d+ highlighted lines, added/,
  );
  await gone.click();
  await expect(workbench.part(testIds.fileChanges).locator('[data-kind="removed"]').first()).toContainText(
    'resource ldap',
  );
  await expect(page.getByRole('button', { name: 'Download file' })).toHaveCount(0);
});

test('a design that was opened with errors has no baseline, and a message says so', async ({ workbench, page }) => {
  await workbench.openDesign(example('drbd-single-primary', { 'server-alice': { hostName: 'alice.' } }));
  await workbench.openTab('Files');
  await expect(workbench.part(testIds.files)).toHaveCount(0);
  await page.getByRole('button', { name: 'Get ready to deploy…' }).click();
  await page.getByRole('button', { name: /^Show finding/ }).click();
  await workbench
    .part(testIds.outline)
    .getByRole('treeitem', { name: /^alice,.* Server/ })
    .click();
  const name = workbench.part(testIds.inspector).getByLabel('Hostname', { exact: true });
  await name.fill('alice');
  await name.press('Enter');
  await workbench.openTab('Files');
  await page.getByRole('button', { name: 'Changes', exact: true }).click();
  await expect(workbench.part(testIds.files)).toContainText(
    'the design had no bundle at that time. 1 error blocks the bundle.',
  );
});
