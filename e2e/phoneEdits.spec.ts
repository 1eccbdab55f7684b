import { testIds } from '../src/app/ui/testIds.ts';
import { restOf } from './support/gestures.ts';
import { expectToFit, PHONE, show, startFrom, tapOutline } from './support/phone.ts';
import { Fingers } from './support/touchInput.ts';
import { expect, test, Workbench } from './support/workbench.ts';

test.use(PHONE);

function row(workbench: Workbench, name: RegExp): ReturnType<Workbench['part']> {
  return workbench.part(testIds.outline).getByRole('treeitem', { name });
}

/** Holds a finger on a row of the outline and taps an entry of its menu. */
async function choose(workbench: Workbench, name: RegExp, entry: string | RegExp): Promise<void> {
  const fingers = await Fingers.on(workbench.page);
  const element = row(workbench, name);
  await element.scrollIntoViewIfNeeded();
  await fingers.hold(await restOf(element));
  await workbench.part(testIds.menu).getByRole('menuitem', { name: entry }).tap();
}

test('a server is renamed, duplicated and deleted from its menu by taps @full', async ({ workbench, page }) => {
  await startFrom(workbench, 'DRBD, single-primary');
  await tapOutline(workbench);
  await choose(workbench, /^alice,.* Server/, 'Rename');
  await page.getByRole('textbox', { name: 'New name for alice' }).fill('mail1');
  await page.keyboard.press('Enter');
  await expect(row(workbench, /^mail1,.* Server/)).toBeVisible();
  await choose(workbench, /^mail1,.* Server/, 'Duplicate');
  await expect(row(workbench, /^alice,.* Server|^mail2,.* Server/)).toBeVisible();
  await choose(workbench, /^bob,.* Server/, /^Delete/);
  await expect(row(workbench, /^bob,.* Server/)).toHaveCount(0);
  await page.getByRole('button', { name: /^Undo: Delete bob/ }).tap();
  await expect(row(workbench, /^bob,.* Server/)).toBeVisible();
});

test('a server is replicated to its peer by taps @full', async ({ workbench, page }) => {
  await workbench.part(testIds.start).getByRole('button', { name: 'Start with an empty design' }).tap();
  await workbench.palette('cluster').tap();
  await expect(workbench.box(/^Cluster 1, Cluster/)).toBeVisible();
  await expect(page.getByRole('tooltip')).toHaveCount(0);
  await tapOutline(workbench);
  for (const host of ['alice', 'bob']) {
    await row(workbench, /^Cluster 1,.* Cluster/).tap();
    await workbench.palette('server').tap();
    await expect(row(workbench, new RegExp(`^${host},.* Server`))).toBeVisible();
    if (host === 'alice') await workbench.palette('disk-data').tap();
  }
  await choose(workbench, /^alice,.* Server/, 'Replicate alice to bob');
  await expect(workbench.box(/^Data Disk, Disk in bob/)).toBeVisible();
  await expect(row(workbench, /DRBD resource/)).toBeVisible();
});

test('a service is cut here and pasted in another tab by taps @full', async ({ workbench, page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await startFrom(workbench, 'NAS');
  await tapOutline(workbench);
  await choose(workbench, /^IMAP, /, /^Cut/);
  await expect(row(workbench, /^IMAP, /)).toHaveCount(0);
  const second = new Workbench(await context.newPage());
  await second.open();
  await second.page.getByRole('button', { name: 'Designs' }).tap();
  await startFrom(second, 'DRBD, single-primary');
  await tapOutline(second);
  await expect(row(second, /^IMAP/)).toHaveCount(1);
  await choose(second, /^alice,.* Server/, /^Paste/);
  await expect(row(second, /^IMAP 2, /), 'one of that name was there').toBeVisible();
  await page.bringToFront();
  await page.getByRole('button', { name: /^Undo: Cut IMAP/ }).tap();
  await expect(row(workbench, /^IMAP, /)).toBeVisible();
});

test('two disks get one size by taps @full', async ({ workbench, page }) => {
  await startFrom(workbench, 'DRBD, single-primary');
  const fingers = await Fingers.on(page);
  await page.getByRole('button', { name: 'Multi-select tool: click or tap to add elements' }).tap();
  for (const host of ['alice', 'bob']) {
    await fingers.tap(await restOf(workbench.box(new RegExp(`^Data Disk, Disk in ${host}`))));
  }
  await show(workbench, 'Details');
  const inspector = workbench.part(testIds.inspector);
  await expect(inspector).toContainText('2 elements selected');
  await inspector.getByLabel('Size', { exact: true }).fill('2 TiB');
  await show(workbench, 'Diagram');
  await expect(workbench.drawn(/^Data Disk, 2 TiB/)).toHaveCount(2);
  await page.getByRole('button', { name: /^Undo: Set Size of 2 elements/ }).tap();
});

test('an invalid value is refused next to its field on a phone @full', async ({ workbench }) => {
  await startFrom(workbench, 'DRBD, single-primary');
  await tapOutline(workbench);
  await row(workbench, /^Data Disk,.* Disk/)
    .first()
    .tap();
  await show(workbench, 'Details');
  await workbench.part(testIds.inspector).getByLabel('Size', { exact: true }).fill('a lot');
  await expect(workbench.part(testIds.inspector).getByRole('alert')).toContainText('The value was not saved.');
  await workbench.expectAccessible(testIds.inspector);
});

test('a long press on the empty diagram offers what can be added there', async ({ workbench, page }) => {
  await workbench.part(testIds.start).getByRole('button', { name: 'Start with an empty design' }).tap();
  const fingers = await Fingers.on(page);
  await fingers.hold(await restOf(workbench.part(testIds.diagram)));
  await workbench.part(testIds.menu).getByRole('menuitem', { name: 'Cluster' }).tap();
  await expect(workbench.box(/^Cluster 1, Cluster/)).toBeVisible();
});

test('the palette row scrolls sideways, and an item is dragged up to the diagram', async ({ workbench, page }) => {
  await workbench.part(testIds.start).getByRole('button', { name: 'Start with an empty design' }).tap();
  const fingers = await Fingers.on(page);
  const disk = await restOf(workbench.palette('disk-data'));
  await fingers.drag(disk, { x: disk.x - 220, y: disk.y });
  await expect.poll(async () => (await restOf(workbench.palette('disk-data'))).x).toBeLessThan(disk.x - 60);
  const cluster = workbench.palette('cluster');
  await cluster.scrollIntoViewIfNeeded();
  await fingers.drag(await restOf(cluster), await restOf(workbench.part(testIds.diagram)));
  await expect(workbench.box(/^Cluster 1, Cluster/)).toBeVisible();
});

test('a finding is waived with its reason, and an earlier version restored, by taps @fresh @full', async ({
  workbench,
  page,
}) => {
  await page.clock.install();
  await startFrom(workbench, 'DRBD, single-primary');
  await workbench.waitUntilSaved();
  await page.clock.fastForward(61_000);
  await show(workbench, 'Details');
  await page.getByRole('tab', { name: /^Findings/ }).tap();
  const finding = workbench.finding('cluster/two-members-without-quorum-device');
  await finding.getByRole('button', { name: 'Waive…' }).tap();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('textbox').fill('The third machine comes in spring.');
  await dialog.getByRole('button', { name: 'Waive' }).tap();
  await expect(finding).toHaveCount(0);
  await page.clock.runFor(1_000);
  await workbench.waitUntilSaved();

  await page.getByRole('button', { name: 'File', exact: true }).tap();
  await page.getByRole('menuitem', { name: 'Version history' }).tap();
  const versions = page.getByRole('dialog', { name: 'Version history' });
  await versions.getByRole('list', { name: 'Versions' }).getByRole('button').nth(1).tap();
  await expectToFit(workbench);
  await versions.getByRole('button', { name: 'Restore this version' }).tap();
  await expect(finding).toHaveCount(1);
});

test('the diagram is rearranged and a preset view is chosen by taps @full', async ({ workbench, page }) => {
  await startFrom(workbench, 'DRBD, single-primary');
  // A pair has only straight lines in the workbench style.
  await page.getByRole('radiogroup', { name: 'Diagram style' }).getByText('Graphviz').tap();
  await show(workbench, 'Details');
  const settings = workbench.part(testIds.inspector);
  await settings.getByLabel('Preset', { exact: true }).selectOption({ label: 'Network: networks and addresses' });
  await settings.getByLabel('Line style').selectOption('Straight');
  await show(workbench, 'Diagram');
  await expect(workbench.box(/^192\.0\.2\.10/)).toBeVisible();
  await expect.poll(() => workbench.bow()).toBeLessThan(0.1);
  await page.getByRole('button', { name: /^Undo: Set line style to straight/ }).tap();
  await expect.poll(() => workbench.bow()).toBeGreaterThan(2);
  await page.getByRole('button', { name: /^Undo: Show network/ }).tap();
  await expect(workbench.drawn(/192\.0\.2\.10/)).toHaveCount(0);
});

test('a production example is printed and exported as a page by taps @fresh @full', async ({ workbench, page }) => {
  await workbench
    .part(testIds.start)
    .getByRole('region', { name: 'Production examples' })
    .getByRole('button', { name: /^Kolab on all of them/ })
    .tap();
  await expect(workbench.part(testIds.diagram)).toBeVisible();
  await page.getByRole('button', { name: 'File', exact: true }).tap();
  await workbench.expectPrint(() => page.getByRole('menuitem', { name: /^Print/ }).tap());
  const { bytes } = await workbench.download(() => page.getByRole('button', { name: 'Download HTML' }).tap());
  expect(bytes.toString('utf8')).toContain('Kolab on all of them');
});

test('DOT is pasted, previewed and imported by taps @full', async ({ workbench, page }) => {
  await startFrom(workbench, 'NAS');
  await page.getByRole('button', { name: 'File', exact: true }).tap();
  await page.getByRole('menuitem', { name: /^Paste text/ }).tap();
  const paste = page.getByRole('dialog');
  await paste
    .getByRole('textbox')
    .fill(
      'digraph { subgraph cluster_m { label="Master"; a [label="Data Disk", color=green] } subgraph cluster_s { label="Slave"; b [label="Data Disk", color=red] } a -> b [label="One-Way Replication"] }',
    );
  await paste.getByRole('button', { name: 'Open' }).tap();
  await page.getByRole('button', { name: 'Replace design' }).tap();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await tapOutline(workbench);
  await expect(row(workbench, /^server-1, active, Server/)).toBeVisible();
});

test('a read-only tab takes over the design by a tap @full', async ({ workbench, page, context }) => {
  await startFrom(workbench, 'NAS');
  await workbench.waitUntilSaved();
  const second = new Workbench(await context.newPage());
  await second.open();
  await second.page.getByRole('button', { name: 'Edit in this tab' }).tap();
  await expect(second.part(testIds.banners)).toBeEmpty();
  await page.bringToFront();
  await expect(workbench.part(testIds.banners)).toContainText('being edited in another tab');
});
