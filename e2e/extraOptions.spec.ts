import { testIds } from '../src/app/ui/testIds.ts';
import { expect, test } from './workbench.ts';

test('an extra DRBD option is entered in the inspector, checked, and written to the resource file', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  const inspector = workbench.part(testIds.inspector);
  await workbench
    .part(testIds.outline)
    .getByRole('treeitem', { name: /DRBD resource/ })
    .first()
    .click();
  await inspector.locator('summary', { hasText: 'Advanced' }).click();
  await expect(inspector.getByText('Extra options are not simulated.')).toBeVisible();
  const options = inspector.getByRole('group', { name: 'Extra options' });
  await options.getByRole('button', { name: 'Add row' }).click();
  await options.getByLabel('Section').selectOption('disk');
  await options.getByLabel('Name').fill('al extents');
  await options.getByLabel('Value').fill('6007');
  await expect(inspector.getByText(/"al extents" is not a valid name/)).toBeVisible();
  await options.getByLabel('Name').fill('al-extents');
  await workbench.openTab('Files');
  await workbench.openBundleFile('hosts/alice/etc/drbd.d/kolab.res');
  await expect(page.getByText('al-extents "6007"; # extra option, not simulated')).toBeVisible();
});

test('a fence device is changed to SCSI reservations, and to an agent by name', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  const inspector = workbench.part(testIds.inspector);
  await workbench
    .part(testIds.outline)
    .getByRole('treeitem', { name: /^fence_alice/ })
    .first()
    .click();
  await inspector.getByLabel('Fence agent').selectOption('fence_mpath');
  await expect(inspector.getByText(/has no shared disks to reserve/)).toBeVisible();
  await expect(inspector.getByText('Shared disks', { exact: true })).toBeVisible();
  await inspector.getByLabel('Fence agent').selectOption('other');
  await inspector.getByLabel('Agent name').fill('fence_redfish');
  await expect(inspector.getByText(/does not set the parameter "username"/)).toBeVisible();
  await workbench.openTab('Files');
  await workbench.openBundleFile('cluster/crm-commands.txt');
  await expect(page.getByText(/stonith:fence_redfish/)).toBeVisible();
});
