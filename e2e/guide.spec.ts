// The numbered steps of the pages in docs/guide, and their pictures.
import { testIds } from '../src/app/ui/testIds.ts';
import { editedFiles } from '../tests/import/editedFiles.ts';
import { dropFiles } from './support/dropFile.ts';
import { example, template } from './support/examples.ts';
import { restOf } from './support/gestures.ts';
import { screenshot, screenshotOfSummary } from './support/pictures.ts';
import { sketcher } from './support/sketcher.ts';
import { expect, test } from './support/workbench.ts';

test.beforeEach(({ workbench }) => workbench.rememberFolds('closed'));

const press = (scope, name) => scope.getByRole('button', { name, exact: true }).first().click();

async function fail(workbench, label) {
  await workbench.page.getByLabel('Element to fail').selectOption({ label });
  await press(workbench.part(testIds.failure), 'Simulate failure');
}

async function chooseFromFileMenu(page, name) {
  await press(page, 'File');
  await page.getByRole('menuitem', { name }).click();
}

test('editing.md and dependencies.md @full', async ({ workbench, page }) => {
  await expect(workbench.part(testIds.start)).toBeVisible();
  await screenshot(workbench, 'start');
  await workbench.startEmpty();
  const { drop, move, link } = sketcher(workbench);
  await drop('cluster');
  for (const host of ['alice', 'bob']) {
    await drop('server', 'Cluster 1, Cluster');
    await drop('disk-data', `${host}, Server`);
  }
  await move('Data Disk, Disk in alice', 'Data Disk, Disk in bob');
  await press(page, 'More services');
  await drop('service-postgresql', 'Data Disk, Disk in alice');
  await expect(workbench.drawn(/^PostgreSQL, .*standby.* in bob/)).toBeVisible();
  await press(workbench.part(testIds.inspector), /^Add a virtual IP address/);
  await screenshot(workbench, 'sketch');

  await drop('service-nginx');
  await drop('tier', 'nginx, Service');
  await drop('server', 'nginx tier, Tier');
  await press(page, 'Boxes and frames');
  await drop('box-users');
  await link('Users, Box', 'nginx tier, Tier');
  await link('nginx tier, Tier', 'PostgreSQL, Service');
  await page.keyboard.press('Escape');
  await press(page, 'Auto-arrange');
  await screenshot(workbench, 'dependencies');
  await workbench.openTab('Simulation');
  for (const host of ['alice', 'bob']) await fail(workbench, host);
  await expect(workbench.failureSteps().filter({ hasText: 'Users → nginx tier → PostgreSQL' })).toHaveCount(1);
});

test('findings.md @full', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, dual-primary');
  await workbench.drawn(/^DRBD \w+, protocol/).click();
  await workbench.part(testIds.inspector).getByLabel('Protocol', { exact: true }).selectOption('A');
  await workbench.openTab('Findings');
  const error = workbench.finding('drbd/dual-primary-needs-protocol-c');
  await expect(error).toBeVisible();
  await screenshot(workbench, 'findings');
  await press(error, /^(Set|Use|Switch) /);
  await press(page.getByRole('dialog'), 'Apply');
  await expect(error).toHaveCount(0);
});

test('simulation.md @full', async ({ workbench }) => {
  await workbench.startFrom('Two sites and a quorum device');
  await workbench.openTab('Simulation');
  for (const host of ['alice (North)', 'bob (South)']) await fail(workbench, host);
  await expect(workbench.part(testIds.diagram)).toContainText('Down: ');
  await screenshot(workbench, 'outage');
});

test('resilience.md @full', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  await workbench.openTab('Resilience');
  await press(page, 'Maximize panel');
  await expect(page.getByRole('list', { name: 'Single points of failure' })).toContainText(
    'Add two redundant switches and bonds',
  );
  await screenshot(workbench, 'resilience');
});

test('arranging.md and views.md @full', async ({ workbench, page }) => {
  await workbench.startWithAllLayers('DRBD, single-primary');
  await workbench.clickCard(/^alice, active/);
  await page.keyboard.press('Control+Shift+ArrowRight');
  const xOf = async (name) => (await restOf(workbench.box(name))).x;
  await expect.poll(async () => (await xOf(/^alice, Server/)) - (await xOf(/^bob, Server/))).toBeGreaterThan(0);
  await page.keyboard.press('Escape');
  await page.getByText('Design settings').click();
  await workbench.part(testIds.inspector).getByLabel('Page width', { exact: true }).scrollIntoViewIfNeeded();
  await screenshot(workbench, 'arranging');

  await workbench.openTab('Simulation');
  await fail(workbench, 'alice');
  await press(page, 'Add view…');
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Name').fill('Failover');
  await dialog.getByLabel('Caption').fill('bob takes over');
  await press(dialog, 'Add view');
  await expect(page.getByRole('tab', { name: 'Failover', selected: true })).toBeVisible();
  await press(page, /^(Close|Hide|Collapse) panel/);
  await screenshot(workbench, 'views');
});

test('hosts.md and deploying.md @full', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  await press(page, 'Hosts');
  await page.getByRole('textbox', { name: 'Subnet, replication network' }).fill('172.20.2.0/24');
  await page.keyboard.press('Enter');
  await screenshot(workbench, 'hosts');
  await press(page.getByRole('dialog'), 'Close');
  await workbench.openTab('Files');
  await press(page, 'Maximize panel');
  await workbench.openBundleFile('hosts/alice/etc/drbd.d/kolab.res');
  await expect(page.getByRole('tabpanel', { name: 'Files' })).toContainText('172.20.2.31');
  await screenshot(workbench, 'files');
});

test('import.md, changes.md and saving.md @full', async ({ workbench, page }) => {
  await dropFiles(workbench.part(testIds.start), editedFiles({ 'r0.res': [['fencing resource-and-stonith;', '']] }));
  await expect(page.getByRole('dialog')).toContainText('Secrets removed');
  await screenshot(workbench, 'import');
  await press(page, 'Replace design');
  await workbench.editorLoaded();
  await workbench.openTab('Findings');
  await press(workbench.finding('drbd/no-fencing-no-quorum'), /^Set the fencing policy/);
  await press(page.getByRole('dialog'), 'Apply');
  await chooseFromFileMenu(page, 'Plan change…');
  await page.getByRole('list', { name: 'Steps' }).getByText('Commands, check and undo').click();
  await expect(
    page
      .getByRole('dialog')
      .getByText(/drbdadm/)
      .first(),
  ).toBeVisible();
  await screenshot(workbench, 'plan');
  await page.keyboard.press('Escape');
  await chooseFromFileMenu(page, 'Version history…');
  await page.getByRole('dialog').getByText('As imported').first().click();
  await screenshot(workbench, 'history');
});

test('document.md @full', async ({ workbench, page }) => {
  await workbench.openDesign(JSON.parse(template('drbd-two-sites')));
  await chooseFromFileMenu(page, /^Design document/);
  await page.getByLabel('Customer').fill('Example Ltd');
  const html = (await workbench.download(() => press(page, 'Download HTML'))).bytes.toString();
  expect(html).toContain('Example Ltd');
  await screenshotOfSummary(page, html);
});

test('upgrading.md @full', async ({ workbench }) => {
  await workbench.openDesign(example('drbd-single-primary', { 'fence-bob': { ip: '10.3.1.31' } }));
  await workbench.openTab('Findings');
  await expect(workbench.finding('cluster/bmc-used-twice').first()).toBeVisible();
  await screenshot(workbench, 'upgrade');
});
