import { testIds } from '../src/app/ui/testIds.ts';
import { at, expect, test } from './support/workbench.ts';

test('axe reports no violation in any state of the bundle view, in any theme @fresh @full', async ({
  workbench,
  page,
}) => {
  let start = (): void => {};
  const started = new Promise<void>((resolve) => (start = resolve));
  await page.route('**/bundleWorker*', async (route) => {
    await started;
    await route.continue();
  });
  await workbench.startFrom('DRBD, cross-link');
  await workbench.openTab('Files');
  await expect(workbench.part(testIds.files).getByRole('progressbar', { name: 'Starting …' })).toBeVisible();
  await workbench.expectAccessibleInAllLooks(at(testIds.files));
  start();
  for (const path of ['cluster/cib.xml', 'cluster/pcs-setup.sh', 'README.md', 'hosts/alice/etc/drbd.conf']) {
    await workbench.openBundleFile(path);
    await expect(
      workbench
        .part(testIds.fileText)
        .locator('[class*="text-"][class*="text-info"], [class*="text-accent"], [class*="italic"]')
        .first(),
    ).toBeVisible();
    await workbench.expectAccessibleInAllLooks(at(testIds.files));
  }
  await workbench
    .drawn(/^Data Disk/)
    .first()
    .click();
  await workbench.expectAccessibleInAllLooks(at(testIds.files));
  await workbench.part(testIds.fileSearch).fill('alice');
  await workbench.part(testIds.fileSearch).press('Enter');
  await expect(workbench.part(testIds.fileText).locator('mark[data-current]')).toBeVisible();
  await workbench.expectAccessibleInAllLooks(at(testIds.files));
  await page.setViewportSize({ width: 390, height: 844 });
  await page.getByRole('tab', { name: 'Details' }).click();
  await expect(workbench.part(testIds.files)).toBeVisible();
  await workbench.expectAccessibleInAllLooks(at(testIds.files));
});
