import { outlineTestId, testIds } from '../src/app/ui/testIds.ts';
import { dragTo, handleOf, reachInToolbar, restOf, tabTo } from './support/gestures.ts';
import { expect, test, type Workbench } from './support/workbench.ts';

/** Builds a cluster of alice and bob with a data disk each, all by dragging from the palette. */
async function dragTwoServers(workbench: Workbench): Promise<void> {
  const { page } = workbench;
  await workbench.startEmpty();
  await dragTo(page, await restOf(workbench.palette('cluster')), await restOf(workbench.part(testIds.drawingArea)));
  for (const host of ['alice', 'bob']) {
    const cluster = await restOf(workbench.box(/^Cluster 1, Cluster/));
    await dragTo(page, await restOf(workbench.palette('server')), { x: cluster.x, y: cluster.top + 12 });
    const server = await restOf(workbench.box(new RegExp(`^${host}, Server in Cluster 1`)));
    await dragTo(page, await restOf(workbench.palette('disk-data')), { x: server.x, y: server.top + 12 });
    await expect(workbench.box(new RegExp(`^Data Disk, Disk in ${host}`))).toBeVisible();
  }
}

test('an architect builds master and slave from an empty page by mouse @full', async ({ workbench, page }) => {
  await dragTwoServers(workbench);
  await dragTo(
    page,
    await handleOf(workbench.box(/^Data Disk, Disk in alice/)),
    await restOf(workbench.box(/^Data Disk, Disk in bob/)),
  );
  await expect(workbench.drawn(/^DRBD \w+, protocol/)).toHaveCount(1);
  await expect(workbench.drawn(/^Data Disk, .*Primary, in alice/)).toBeVisible();
  await expect(workbench.drawn(/^Data Disk, .*Secondary, in bob/)).toBeVisible();
  await expect(workbench.part(testIds.findingsCount)).toContainText('0 errors');
});

test('a refused drop shows the reason during the drag and on release, and changes nothing', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  const bob = await restOf(workbench.box(/^bob, Server/));
  const disk = await restOf(workbench.box(/^Data Disk, Disk in bob/));
  const free = await restOf(workbench.part(testIds.drawingArea));
  const drags = [
    [await handleOf(workbench.box(/^OS Disk, Disk in alice/)), disk, /operating system|OS disk/i],
    [
      await restOf(workbench.box(/^Data Disk, Disk in alice/)),
      { x: bob.x, y: bob.top + 8 },
      /To move the disk, delete that element first/,
    ],
    [await restOf(workbench.palette('mount')), { x: free.x, y: free.top + 4 }, /Drop it onto a server/],
  ] as const;
  for (const [from, to, why] of drags) {
    await workbench.box(/^OS Disk, Disk in alice/).hover();
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await page.mouse.move(to.x, to.y, { steps: 5 });
    await expect(workbench.part(testIds.gesture)).toContainText(why);
    await page.mouse.up();
    await expect(workbench.part(testIds.gesture)).toBeEmpty();
    await expect(workbench.part(testIds.status)).toContainText(why);
    await workbench.expectUnedited();
  }
});

test('an architect builds master and slave by keyboard alone @full', async ({ workbench, page }) => {
  await tabTo(workbench.part(testIds.start).getByRole('button', { name: 'Start with an empty design' }));
  await page.keyboard.press('Enter');
  for (const item of ['cluster', 'server', 'disk-data', 'server', 'disk-data']) {
    await reachInToolbar(workbench.part(testIds.palette), workbench.palette(item));
    await page.keyboard.press('Enter');
  }
  const rows = workbench.part(testIds.outline).getByRole('treeitem');
  await expect(rows.filter({ hasText: 'Data Disk' })).toHaveCount(2);
  await tabTo(rows.locator('visible=true').and(page.locator('[tabindex="0"]')));
  await page.keyboard.press('Home');
  await expect(rows.first()).toBeFocused();
  const row = page.locator('[role=treeitem]:focus');
  for (let step = 0; step < 40; step += 1) {
    if (((await row.textContent()) ?? '').startsWith('Data Disk')) break;
    const from = await row.getAttribute('data-test');
    await page.keyboard.press('ArrowDown');
    await expect(row).not.toHaveAttribute('data-test', from ?? '');
  }
  await page.keyboard.press('Alt+l');
  await page.keyboard.type('Data Disk');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(workbench.drawn(/^DRBD \w+, protocol/)).toHaveCount(1);
  await expect(workbench.drawn(/^Data Disk, .*Primary, in alice/)).toBeVisible();
  await expect(workbench.drawn(/^Data Disk, .*Secondary, in bob/)).toBeVisible();
});

test('an element added from the menu of a row is the target of the next shortcut', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  const rows = workbench.part(testIds.outline).getByRole('treeitem');
  await rows.filter({ hasText: 'alice' }).first().click();
  await page.keyboard.press('Shift+F10');
  await page.getByRole('menuitem', { name: 'Add a data disk' }).press('Enter');
  const added = page.locator('[role=treeitem][aria-selected=true]');
  await expect(added).toContainText('Data Disk');
  await expect(added).toBeFocused();
  await page.keyboard.press('Delete');
  await expect(added.filter({ hasText: 'Data Disk' })).toHaveCount(0);
  await expect(rows.filter({ hasText: 'alice' }).first()).toBeVisible();
});

test('two disks are linked by clicks; dual-primary with ext4 is an error there, and the fixes resolve it', async ({
  workbench,
  page,
}) => {
  await dragTwoServers(workbench);
  const handle = await handleOf(workbench.box(/^Data Disk, Disk in alice/));
  const other = await restOf(workbench.box(/^Data Disk, Disk in bob/));
  await page.mouse.click(handle.x, handle.y);
  await expect(workbench.part(testIds.gesture)).toContainText('Click or drop on the target element');
  await page.mouse.move(other.x, other.y);
  await expect(workbench.part(testIds.gesture)).toContainText('Replicate Data Disk on alice to Data Disk on bob');
  await page.mouse.click(other.x, other.y);
  await expect(workbench.drawn(/^DRBD \w+, protocol/)).toHaveCount(1);

  await workbench.drawn(/^DRBD \w+, protocol/).click();
  const inspector = workbench.part(testIds.inspector);
  const act = async (name: string): Promise<void> => {
    await inspector.getByRole('button', { name: 'More actions' }).click();
    await page.getByRole('menuitem', { name }).click();
  };
  await workbench
    .part(testIds.outline)
    .getByRole('treeitem', { name: /r0\/0|Volume/ })
    .first()
    .click();
  await act('Format with ext4');
  await workbench.drawn(/^DRBD \w+, protocol/).click();
  await act('Switch to dual-primary');
  await expect(workbench.drawn(/^DRBD \w+, protocol C, between/)).toHaveCount(1);

  await workbench.openTab('Findings');
  const error = workbench.finding('drbd/dual-primary-with-local-filesystem');
  await expect(error).toBeVisible();
  await error.getByRole('button', { name: /GFS2/ }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Apply' }).click();
  await expect(error).toHaveCount(0);
  await expect(page.getByRole('status').filter({ hasText: 'GFS2' })).not.toHaveCount(0);
});

test('menus replicate a server, add a peer and make a volume 2+1, and the diagram shows each change @full', async ({
  workbench,
  page,
}) => {
  await workbench.startWithAllLayers('GlusterFS');
  const choose = async (box: RegExp, entry: RegExp | string): Promise<void> => {
    await workbench.box(box).click({ button: 'right', position: { x: 40, y: 8 } });
    await workbench.part(testIds.menu).getByRole('menuitem', { name: entry }).click();
  };
  await choose(/^Kolab Server 1, Server/, 'Add a data disk');
  await choose(/^Kolab Server 1, Server/, 'Replicate Kolab Server 1 to Kolab Server 2');
  await expect(workbench.box(/^Data Disk, Disk in Kolab Server 2/)).toBeVisible();
  await expect(workbench.drawn(/^DRBD \w+, protocol/)).toHaveCount(1);

  const peers = workbench.box(/, Server in GlusterFS/);
  const volume = workbench.box(/^gv0, /);
  await choose(/^GlusterFS, /, /^Add a server/);
  await expect(peers).toHaveCount(3);
  await expect(workbench.figure()).toContainText('replica 3');
  await page.keyboard.press('Control+z');
  await expect(peers).toHaveCount(2);
  await choose(/^gv0, /, /^Convert to disperse 2\+1/);
  await expect(peers).toHaveCount(3);
  await expect(workbench.figure()).toContainText('disperse 3 redundancy 1');
  await page.keyboard.press('Control+z');
  await volume.press('Shift+F10');
  await expect(workbench.part(testIds.menu)).toBeFocused();
  await page.keyboard.type('convert to d');
  // The menu goes to what was typed a moment later than a machine presses the next key.
  await expect(workbench.part(testIds.menu).getByRole('menuitem', { name: /^Convert to disperse 2\+1/ })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(workbench.figure()).toContainText('disperse 3 redundancy 1');
});

test('the outline and the diagram share their selection', async ({ workbench, page }) => {
  await workbench.startFrom('NAS');
  await page.locator(`[data-test="${outlineTestId('filer-nas1')}"]`).click();
  await expect(workbench.drawn(/^NAS/).first()).toHaveAttribute('aria-pressed', 'true');
  const rows = workbench.part(testIds.outline).getByRole('treeitem');
  const selected = workbench.part(testIds.inspector);
  await rows.first().click();
  await rows.nth(2).click({ modifiers: ['Shift'] });
  await expect(selected).toContainText('3 elements selected');
  const mount = workbench.drawn(/^NFS Mount,/).first();
  await mount.click({ modifiers: ['Shift'] });
  await expect(selected).toContainText('4 elements selected');
  await mount.press('Shift+Enter');
  await expect(selected).toContainText('3 elements selected');
});

test('a client of an export is added by clicks, and joins no cluster', async ({ workbench, page }) => {
  await workbench.startFrom('NAS');
  await page.keyboard.press('Escape');
  await workbench.palette('server').focus();
  await page.keyboard.press('Enter');
  const rows = workbench.part(testIds.outline).getByRole('treeitem');
  const added = rows.locator('visible=true').and(page.locator('[aria-selected="true"]'));
  await expect(added).toHaveCount(1);
  await workbench.palette('mount').click();
  const inspector = workbench.part(testIds.inspector);
  await inspector.getByLabel('Mount point', { exact: true }).fill('/srv/archive');
  await expect(inspector.getByLabel('Name', { exact: true })).toHaveValue('/srv/archive');
  const source = inspector.getByLabel('Source', { exact: true });
  const share = await source.locator('option', { hasText: 'export' }).first().textContent();
  await source.selectOption({ label: share ?? '' });
  await expect(workbench.part(testIds.status)).toContainText('Also added:');
  await expect(workbench.part(testIds.undo)).toHaveAttribute('aria-label', /Mount .* at \/srv\/archive/);
});

test('a rack is drawn around a server inside its cluster', async ({ workbench, page }) => {
  await workbench.startWithAllLayers('DRBD, single-primary');
  await workbench.part(testIds.outline).getByRole('treeitem').first().focus();
  await page.keyboard.press('Escape');
  await workbench.palette('rack').click();
  await expect(workbench.drawn(/^rack-1/)).toBeVisible();
  await workbench.clickCard(/^alice, .*in kolab/);
  await workbench
    .part(testIds.inspector)
    .getByLabel(/^Location/)
    .selectOption({ label: 'rack-1' });
  await expect(workbench.box(/^alice, Server in kolab/)).toHaveAccessibleName(/in rack-1/);
});

test('a design grows from element to element with Ctrl and the arrows, in the diagram and the outline', async ({
  workbench,
  page,
}) => {
  await workbench.startEmpty();
  await workbench.palette('server').focus();
  await page.keyboard.press('Enter');
  await workbench.box(/^alice, Server/).focus();
  const add = async (what: string): Promise<void> => {
    await page.keyboard.press('Control+ArrowRight');
    await expect(workbench.part(testIds.targets)).toBeVisible();
    await page.keyboard.type(what);
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await expect(workbench.part(testIds.targets)).toHaveCount(0);
  };
  await add('data disk');
  await expect(workbench.box(/^Data Disk, Disk in alice/)).toBeFocused();
  await add('mount');
  await expect(workbench.box(/^\/srv\/vdb, Mount in alice/)).toBeFocused();
  await add('imap');
  await expect(workbench.box(/^IMAP, .* in alice/)).toBeFocused();
  const row = workbench.part(testIds.outline).getByRole('treeitem', { name: /^alice/ });
  await row.focus();
  await page.keyboard.press('Insert');
  await expect(page.getByRole('dialog', { name: 'Add to alice' })).toContainText('Add an OS disk to alice');
  await workbench.expectAccessibleInAllLooks();
  await page.keyboard.type('new server');
  await expect(page.getByRole('dialog')).toContainText('No elements can be added here.');
  await page.keyboard.press('Escape');
  await expect(row).toBeFocused();
});
