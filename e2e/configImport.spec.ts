import { join } from 'node:path';
import { strToU8, zipSync } from 'fflate';
import { testIds } from '../src/app/ui/testIds.ts';
import { FORMAT_SAMPLES } from '../tests/import/formatSamples.ts';
import { CARRIERS, MARK } from '../tests/import/plantedSecrets.ts';
import { editedFiles } from '../tests/import/editedFiles.ts';
import { dropFile, dropFiles } from './support/dropFile.ts';
import { expect, test } from './support/workbench.ts';

const FILES = {
  'r0.res': FORMAT_SAMPLES.drbd,
  'cib.xml': FORMAT_SAMPLES.cib,
  'corosync.conf': FORMAT_SAMPLES.corosync.replace('two_node: 1', 'two_node: 1\n  expected_votes: 3'),
};

test('dropped files become one cluster, and a finding shows its source line', async ({ workbench, page }) => {
  await dropFiles(workbench.part(testIds.start), FILES);
  const preview = page.getByRole('dialog', { name: 'Import 3 files' });
  await expect(preview).toContainText('Recognized as “forest”');
  await expect(preview).toContainText('2 × Server');
  await expect(preview).toContainText('1 × Cluster,');
  await expect(
    preview.getByRole('region', { name: /^(Errors|Warnings)$/ }).filter({ hasText: 'corosync.conf:24' }),
  ).toBeVisible();
  await expect(preview).toContainText('Secrets removed (2)');
  await workbench.expectAccessible();
  await preview.getByRole('button', { name: 'Replace design' }).click();

  for (const text of ['forest', 'oak', 'elm', '/srv/db'])
    await expect(workbench.part(testIds.diagram)).toContainText(text);
  await workbench.openTab('Findings');
  const finding = page.locator('[data-rule="cluster/expected-votes-wrong"]');
  await expect(finding).not.toContainText('corosync.conf');
  await finding
    .getByRole('button', { name: /expected_votes differs/ })
    .first()
    .click();
  await expect(finding).toContainText('corosync.conf:24 expected_votes: 3');
});

test('the preview marks each line of a message as used, prose or left out', async ({ workbench, page }) => {
  const message = [
    'Hello, I followed a guide:',
    '\u001b[1;32moak#\u001b[0m gluster volume create mail oak:/b/mail elm:/b/mail',
    'oak# gluster volume quota mail enable',
    'Then I ran "gluster volume add-brick mail ash:/b/mail" and waited.',
  ].join('\n');
  await dropFiles(workbench.part(testIds.start), { 'message.txt': message });
  const preview = page.getByRole('dialog', { name: 'Import message.txt' });
  await expect(preview).toContainText('3 × Server');
  await expect(preview).toContainText('Lines: 2 used, 1 taken as prose, 1 left out.');
  const lines = preview.getByRole('region', { name: 'Lines of the import' }).getByRole('listitem');
  await expect(lines).toHaveText([/^1prose/, /^2usedoak# gluster/, /^3left out.*gluster volume info/, /^4used/]);
  await preview.getByLabel('Show only the lines that were left out').check();
  await expect(lines).toHaveText([/^3left out/]);
});

test('the simulation starts with an imported fault, until it is marked as repaired @full', async ({
  workbench,
  page,
}) => {
  const status =
    'root@oak:~# drbdadm status\nr0 role:Primary\n  disk:UpToDate\n  elm role:Secondary\n    peer-disk:Inconsistent\n';
  await dropFiles(workbench.part(testIds.start), editedFiles({ status }));
  await page.getByRole('button', { name: 'Replace design' }).click();
  await workbench.openTab('Simulation');
  const panel = workbench.part(testIds.failure);
  await expect(panel).toContainText('The simulation starts with this fault.');
  await panel.getByRole('button', { name: 'Simulate failure' }).click();
  await expect(panel).toContainText('The replica of r0 on elm is Inconsistent.');

  await workbench.openTab('Findings');
  const finding = page.locator('[data-rule="drbd/disk-not-up-to-date"]');
  await finding.getByRole('button', { name: /Mark all faults in the status as repaired/ }).click();
  await page.getByRole('button', { name: 'Apply', exact: true }).click();
  await expect(finding).toHaveCount(0);
  await workbench.openTab('Simulation');
  await expect(panel).toContainText('elm is promoted for r0.');
});

test('the preview starts with the faults that a status shows', async ({ workbench, page }) => {
  const status = 'root@oak:~# drbdadm status\nr0 role:Primary\n  disk:UpToDate\n  elm connection:StandAlone\n';
  await dropFiles(
    workbench.part(testIds.start),
    editedFiles({ status, 'r0.res': [['fencing resource-and-stonith;', '']] }),
  );
  const regions = page.getByRole('dialog', { name: /^Import/ }).getByRole('region');
  await expect(regions.first()).toHaveAccessibleName('Faults that the files show');
  await expect(regions.first()).toContainText('status:4');
});

test('the preview shows the diagram and a leftover constraint, and unknown values are one to-do list', async ({
  workbench,
  page,
}) => {
  const more =
    'location cli-prefer-g_db g_db inf: oak\nlocation at-night g_db rule -inf: date lt 2001-01-01\nproperty ';
  await dropFiles(workbench.part(testIds.start), editedFiles({ 'crm.txt': [['property ', more]] }));
  const preview = page.getByRole('dialog', { name: /^Import/ });
  await expect(preview.getByRole('img', { name: 'Diagram' })).toHaveAttribute('src', /oak.*elm|elm.*oak/);
  await expect(preview.getByRole('region', { name: 'Warnings' })).toContainText('cli-prefer-g_db');
  await expect(preview).toContainText(/To do: values that the files do not specify \(\d+\)/);
  await preview.getByRole('button', { name: 'Replace design' }).click();

  await workbench.openTab('Simulation');
  await expect(workbench.part(testIds.failure)).toContainText(/The result may be wrong\..*at-night.*crm\.txt:\d+/);

  await workbench.openTab('Findings');
  await expect(workbench.part(testIds.findingsCount)).toContainText(/\d+ to do/);
  await expect(page.getByRole('button', { name: /^To do/ })).toHaveAttribute('aria-expanded', 'false');
  await expect(page.locator('[data-rule="common/value-not-imported"]')).toHaveCount(0);
  await page.getByRole('button', { name: 'Enter values…' }).click();
  await expect(page.getByRole('region', { name: 'Ready to deploy' })).toContainText('network replication');
  await page.keyboard.press('Escape');

  await page.getByRole('button', { name: /^Hosts/ }).click();
  const hosts = page.getByRole('dialog', { name: 'Hosts and addresses' });
  await expect(hosts.getByPlaceholder('required').first()).toBeEmpty();
  await expect(hosts).toContainText(/\d+ required values are not in the imported files\.No example values left/);
});

test('the report, the command and the export dialog list the free text that was kept', async ({
  workbench,
  page,
  folder,
}) => {
  const files = CARRIERS.cib([
    { name: 'options', value: `--user app --password ${MARK}` },
    { name: 'unlock', value: '4711' },
  ]);
  const kept = page.getByRole('region', { name: 'Free-text values kept' }).getByRole('listitem');
  const listed = [/^options=--user app --password CHANGE_MEdb, cib\.xml:22$/, /^unlock=4711db, cib\.xml:22$/];
  await dropFiles(workbench.part(testIds.start), files);
  await expect(kept).toHaveText(listed);
  await page.getByRole('button', { name: 'Replace design' }).click();
  const svg = (await workbench.exportWithDesign('SVG')).bytes.toString();
  await expect(kept).toHaveText(listed);
  expect([svg.includes('4711'), svg.includes(MARK)]).toEqual([true, false]);

  folder.writeAll('files', files);
  const { err } = folder.sh('quorate import files -o design.json');
  expect(err).toContain('files/cib.xml:22: Kept in db: unlock=4711');
  expect(err + folder.read('design.json')).not.toContain(MARK);
});

test('the export dialog shows the secrets that an earlier release imported, and removes the source lines', async ({
  workbench,
  page,
}) => {
  // A file opens in the background, so its design can arrive after the dialog.
  await workbench.openExport();
  await expect(page.getByRole('dialog')).toBeVisible();
  await workbench
    .part(testIds.fileInput)
    .setInputFiles(join(import.meta.dirname, '../tests/fixtures/imported-with-secrets.quorate.json'));
  const kept = page.getByRole('region', { name: 'Free-text values kept' }).getByRole('listitem');
  const suspects = kept.filter({ hasText: 'Possible secret' });
  await expect(suspects).toHaveCount(7);
  await expect(kept.first()).toContainText('key=Zq7key');
  await workbench.expectAccessible();
  await page.getByRole('button', { name: 'Remove source lines' }).click();
  await expect(suspects).toHaveCount(4);
  await expect(page.getByRole('dialog').getByText('Removed the source lines.')).toBeFocused();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Control+z');
  await workbench.openExport();
  await expect(suspects).toHaveCount(7);
});

test('a malformed file gives its line and leaves the design as it is', async ({ workbench, page }) => {
  await workbench.startFrom('GlusterFS');
  await dropFiles(workbench.part(testIds.diagram), {
    ...FILES,
    'r0.res': FILES['r0.res'].replace('internal;', 'internal'),
  });
  const preview = page.getByRole('dialog', { name: 'Import 3 files' });
  await expect(preview).toContainText('The design lacks this part of r0.res.');
  await expect(preview).toContainText('r0.res:13');
  await preview.getByRole('button', { name: 'Cancel' }).click();
  await dropFiles(workbench.part(testIds.diagram), { 'r0.res': FILES['r0.res'].replace('internal;', 'internal') });
  const dialog = page.getByRole('dialog', { name: /^Cannot open/ });
  await expect(dialog).toContainText('r0.res:13');
  await dialog.getByRole('button', { name: 'Close' }).last().click();
  await expect(workbench.part(testIds.diagram)).toContainText('gv0');
});

test('an archive, a paste and a folder give a preview', async ({ workbench, page, folder }) => {
  const expectPreview = async (name: string): Promise<void> => {
    await expect(page.getByRole('dialog', { name })).toContainText('Recognized as “forest”');
    await page.getByRole('button', { name: 'Cancel' }).click();
  };
  const archive = zipSync(Object.fromEntries(Object.entries(FILES).map(([name, text]) => [name, strToU8(text)])));
  await dropFile(workbench.part(testIds.start), 'files.zip', Buffer.from(archive));
  await expectPreview('Import files.zip');

  await page.getByRole('button', { name: 'Open or import…' }).click();
  await page.getByRole('dialog').getByRole('textbox').fill(Object.values(FILES).join('[root@oak ~]# cat next\n'));
  await page.getByRole('dialog').getByRole('button', { name: 'Open', exact: true }).click();
  await expectPreview('Import the pasted text');

  await page.getByRole('button', { name: 'Open or import…' }).click();
  await page.getByText('Collect the files of a running cluster').click();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download the script' }).click();
  expect((await download).suggestedFilename()).toBe('quorate-collect.sh');
  await page.getByLabel('Folder', { exact: true }).setInputFiles(folder.writeAll('forest', FILES));
  await expectPreview('Import forest');
});

test('the page lists the drift of a cluster', async ({ workbench, page, folder }) => {
  folder.writeAll('before', FILES);
  const after = folder.writeAll('after', { ...FILES, 'r0.res': FILES['r0.res'].replaceAll('7789', '7790') });
  folder.sh('quorate import before -o design.json');
  await workbench.part(testIds.fileInput).setInputFiles(folder.path('design.json'));
  await page.getByRole('button', { name: 'File', exact: true }).click();
  await page.getByRole('menuitem', { name: /^Find differences/ }).click();
  await page.getByLabel('Folder', { exact: true }).setInputFiles(after);
  await expect(page.getByRole('list', { name: 'Differences' }).getByRole('listitem')).toHaveText([
    /^DRBD resource r0: TCP port is "7789" in the open design and "7790" in after\.after\/r0\.res:14/,
  ]);
});
