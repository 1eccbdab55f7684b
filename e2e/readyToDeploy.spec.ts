import { strFromU8, unzipSync } from 'fflate';
import { testIds } from '../src/app/ui/testIds.ts';
import { FORMAT_SAMPLES } from '../tests/import/formatSamples.ts';
import { dropFiles } from './support/dropFile.ts';
import { example } from './support/examples.ts';
import { expect, test } from './support/workbench.ts';

async function openList(page) {
  await page.getByRole('button', { name: 'Download bundle…' }).click();
  const dialog = page.getByRole('dialog', { name: 'Download bundle' });
  return {
    list: dialog.getByRole('region', { name: 'Ready to deploy' }),
    download: dialog.getByRole('button', { name: 'Download', exact: true }),
  };
}

test('the unknown values of an import are entered in the list, and then the download succeeds', async ({
  workbench,
  page,
}) => {
  await dropFiles(workbench.part(testIds.start), { 'r0.res': FORMAT_SAMPLES.drbd });
  await page.getByRole('button', { name: 'Replace design' }).click();
  const { list, download } = await openList(page);
  await expect(list).toContainText(/\d+ items block the bundle/);
  await expect(download).toBeDisabled();
  await workbench.expectAccessible();

  await list.getByLabel('Target OS').selectOption('debian-12');
  await expect(list.getByRole('listitem').first().getByRole('img')).toHaveAccessibleName('done');
  const subnet = list.getByLabel(/^Subnet/).first();
  await subnet.clear();
  await subnet.pressSequentially('10.0.0.0/8');
  await expect(subnet, 'a field stays while it is typed into').toBeFocused();
  const accept = list.getByRole('button', { name: /^Accept as shown/ });
  while ((await accept.count()) > 0) await accept.first().click();
  await expect(list.getByRole('status')).toHaveText('Nothing blocks the bundle.');
  const zip = await workbench.download(() => download.click());
  expect(Object.keys(unzipSync(zip.bytes))).toContainEqual(expect.stringMatching(/hosts\/oak\/etc\/drbd\.d\/r0\.res$/));
});

test('an error is resolved in the list with either of its fixes @full', async ({ workbench, page }) => {
  await workbench.openDesign(
    example('drbd-single-primary', { 'drbd-kolab': { mode: 'dual-primary' }, 'drbd-kolab-bob': { role: 'primary' } }),
  );
  await workbench.openTab('Findings');
  const finding = page.locator('[data-rule="drbd/dual-primary-with-local-filesystem"]');
  await finding.getByRole('button', { name: 'Go back to single-primary on kolab…' }).click();
  await expect(workbench.part(testIds.fixPreview)).toContainText('single-primary');
  await page.getByRole('button', { name: 'Cancel' }).click();

  const { list, download } = await openList(page);
  await expect(download).toBeDisabled();
  await expect(list.getByRole('button', { name: 'Change xfs on kolab to GFS2' })).toBeVisible();
  await list.getByRole('button', { name: 'Go back to single-primary on kolab' }).click();
  await workbench.download(() => download.click());
});

test('a value that cannot be written blocks the download although its error is waived', async ({ workbench, page }) => {
  await workbench.openDesign(example('drbd-single-primary', { 'server-alice': { hostName: 'al ice' } }));
  await workbench.openTab('Findings');
  await page.locator('[data-rule="common/host-name-malformed"]').getByRole('button', { name: 'Waive…' }).click();
  await page.getByRole('dialog').getByRole('textbox').fill('A test');
  await page.getByRole('dialog').getByRole('button', { name: 'Waive', exact: true }).click();
  await workbench.openTab('Files');
  await page.getByRole('button', { name: 'Get ready to deploy…' }).click();
  const list = page.getByRole('region', { name: 'Ready to deploy' });
  const download = page.getByRole('dialog').getByRole('button', { name: 'Download', exact: true });
  await expect(list).toContainText('is not valid in a configuration file');
  await expect(download).toBeDisabled();
  await list.getByLabel('Hostname').fill('anna');
  const zip = await workbench.download(() => download.click());
  const hosts = Object.entries(unzipSync(zip.bytes)).find(([path]) => path.endsWith('hosts/bob/etc/hosts'));
  expect(strFromU8(hosts[1])).toContain('anna');
});

test('a design that only has warnings is ready, and the dialog counts them', async ({ workbench, page }) => {
  await workbench.openDesign(example('drbd-single-primary', { 'service-web': { name: 'nginx' } }));
  const { list } = await openList(page);
  await expect(list.getByRole('status')).toHaveText('Nothing blocks the bundle.');
  await expect(list).toContainText(/The design has \d+ open warnings?\./);
});
