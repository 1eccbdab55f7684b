import { testIds } from '../src/app/ui/testIds.ts';
import { expect, test } from './support/workbench.ts';

test.use({ locale: 'de-DE', isFresh: true });

test('sizes are entered and shown in the locale of the user, and diagrams keep the decimal point', async ({
  workbench,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  await workbench.drawn(/^Data Disk, 500 GiB, .*Secondary/).click();
  const inspector = workbench.part(testIds.inspector);
  const size = inspector.getByLabel('Size', { exact: true });
  await expect(size).toHaveAccessibleDescription('≈ 537 GB');
  await size.fill('1.500 GiB');
  await expect(inspector.getByRole('alert')).toContainText('"1.500" is ambiguous. Enter either 1,5 or 1500.');
  await expect(workbench.drawn(/^Data Disk, 500 GiB/)).toHaveCount(2);
  await size.fill('1\u202f536 GiB');
  await size.blur();
  await expect(size).toHaveValue('1,5 TiB');
  await expect(size).toHaveAccessibleDescription('≈ 1,65 TB');
  await expect(workbench.drawn(/^Data Disk, 1\.5 TiB/)).toBeVisible();
});

test('a wizard adds a deployment with the given sizes and addresses, once the subnets are large enough @full', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  await page.getByRole('button', { name: 'Templates' }).click();
  await page.getByRole('menuitem', { name: /^Insert into this design/ }).click();
  const dialog = page.getByRole('dialog', { name: 'Insert into this design' });
  await dialog.getByText('GlusterFS volume', { exact: true }).click();
  await dialog.getByRole('textbox', { name: 'Data disk size' }).fill('1,5 TiB');
  const subnet = dialog.getByRole('textbox', { name: 'Storage subnet' });
  await subnet.fill('10.77.1.0/30');
  await dialog.getByRole('button', { name: 'Insert' }).click();
  await expect(subnet).toBeFocused();
  await expect(subnet).toHaveAccessibleDescription(
    /^3 addresses are required, but 10\.77\.1\.0\/30 has only 2 for hosts\./,
  );
  await subnet.fill('10.77.1.0/29');
  await page.keyboard.press('Enter');
  await workbench.showLayers();
  await expect(workbench.box(/^storage, Network/)).toContainText('10.77.1.0/29');
  await expect(workbench.box(/^Data Disk/).filter({ hasText: '1.5 TiB' })).toHaveCount(3);
  await workbench
    .box(/^storage, Network/)
    .locator('text')
    .first()
    .click();
  await expect(
    workbench.part(testIds.inspector).getByRole('button', { name: /^10\.77\.1\.\d \([\w-]+\) Address/ }),
  ).toHaveCount(3);
});
