import { testIds } from '../src/app/ui/testIds.ts';
import { example } from './support/examples.ts';
import { waitForFrames } from './support/frames.ts';
import { restOf } from './support/gestures.ts';
import { PHONE, show, smallTargets } from './support/phone.ts';
import { Fingers } from './support/touchInput.ts';
import { expect, exportButton, test, type Workbench } from './support/workbench.ts';

test.use({ hasTouch: true, isMobile: true, viewport: { width: 1180, height: 820 } });

/** A free place on the diagram, below everything. */
async function freePlace(workbench: Workbench): Promise<{ x: number; y: number }> {
  const area = await workbench.part(testIds.drawingArea).boundingBox();
  if (!area) throw new Error('There is no diagram.');
  return { x: area.x + area.width - 30, y: area.y + area.height - 30 };
}

test('one finger selects, moves the view, and drags an element to another place', async ({ workbench, page }) => {
  const fingers = await Fingers.on(page);
  await workbench.startWithAllLayers('DRBD, single-primary');
  const alice = workbench.box(/^alice, Server/);
  const before = await restOf(alice);
  await fingers.tap({ x: before.x, y: before.top + 8 });
  await expect(alice).toHaveAttribute('aria-pressed', 'true');
  const free = await freePlace(workbench);
  await fingers.drag(free, { x: free.x - 60, y: free.y - 40 });
  await expect.poll(async () => Math.round((await restOf(alice)).x - before.x)).toBe(-60);
  const disk = await restOf(workbench.box(/^OS Disk, Disk in alice/));
  const bob = await restOf(workbench.box(/^bob, Server/));
  await fingers.drag(disk, { x: disk.x + 30, y: disk.y + 20 });
  await expect.poll(async () => Math.round((await restOf(alice)).x - before.x), 'a swipe edits nothing').toBe(-30);
  await fingers.drag({ x: disk.x + 30, y: disk.y + 20 }, disk);
  await fingers.tap(disk);
  await fingers.drag(disk, { x: bob.x, y: bob.top + 8 });
  await expect(workbench.box(/^OS Disk, Disk in alice/)).toHaveCount(0);
  await page.getByRole('button', { name: /^Undo:/ }).tap();
  await expect(workbench.box(/^OS Disk, Disk in alice/)).toBeVisible();

  const replicated = await restOf(workbench.box(/^Data Disk, Disk in alice/));
  await fingers.tap(replicated);
  await fingers.carry(replicated, { x: bob.x, y: bob.top + 8 });
  await expect(workbench.part(testIds.gesture), 'why not is said before it is let go').toContainText(
    'To move the disk, delete that element first',
  );
  await fingers.lift();
  await expect(workbench.box(/^Data Disk, Disk in alice/)).toBeVisible();

  await fingers.hold(await restOf(workbench.drawn(/^DRBD kolab, /)));
  await expect(workbench.part(testIds.menu)).toHaveAccessibleName('Actions for kolab');
  await expect(page.getByText(/^Tap or drop on the target/), 'a long press starts no link').toHaveCount(0);
});

test('two fingers zoom the diagram around their position and pan it @full', async ({ workbench, page }) => {
  const fingers = await Fingers.on(page);
  await workbench.startWithAllLayers('NAS');
  const shown = workbench.box(/^Kolab Server 1, Server/);
  const from = await restOf(shown);
  const width = (await shown.boundingBox())?.width ?? 0;
  const to = { x: from.x + 40, y: from.y + 30 };
  await fingers.pinch(from, to, [60, 180]);
  const after = await restOf(shown);
  expect((await shown.boundingBox())?.width).toBeGreaterThan(width * 1.5);
  expect(Math.hypot(after.x - to.x, after.y - to.y), 'what was between the fingers still is').toBeLessThan(4);

  await page.getByRole('button', { name: 'Fit diagram' }).tap();
  const service = await restOf(workbench.box(/^IMAP, /));
  const other = await restOf(workbench.box(/^Kolab Server 2, Server/));
  await fingers.tap(service);
  await fingers.carry(service, { x: other.x, y: other.top + 8 });
  await expect(workbench.part(testIds.gesture)).toContainText('Move IMAP');
  await fingers.join({ x: other.x, y: other.top + 8 }, { x: other.x + 90, y: other.top + 8 });
  await expect(workbench.part(testIds.gesture), 'the second finger gives up what the first drags').toBeEmpty();
  await fingers.lift();
  await expect(workbench.box(/^IMAP, /)).toHaveAccessibleName(/ in Kolab Server 1/);
});

test('two fingers on boxes edit nothing, whichever is lifted first, and the next one drags again @full', async ({
  workbench,
  page,
}) => {
  const fingers = await Fingers.on(page);
  await workbench.startWithAllLayers('NAS');
  const from = await restOf(workbench.box(/^IMAP, /));
  await fingers.tap(from);
  await fingers.join(from, await restOf(workbench.box(/^SMTP, /)));
  await fingers.goOn({ x: from.x - 30, y: from.y }, { x: from.x - 30, y: from.y + 60 });
  await expect(workbench.part(testIds.gesture)).toBeEmpty();
  await fingers.lift();
  await workbench.expectUnedited();

  await page.getByRole('button', { name: 'Fit diagram' }).tap();
  const other = await restOf(workbench.box(/^Kolab Server 2, Server/));
  await fingers.tap(await restOf(workbench.box(/^IMAP, /)));
  await fingers.drag(await restOf(workbench.box(/^IMAP, /)), { x: other.x, y: other.top + 8 });
  await expect(workbench.box(/^IMAP, /)).toHaveAccessibleName(/ in Kolab Server 2/);
});

test('two fingers cancel a link being dragged, but keep one that waits for its target', async ({ workbench, page }) => {
  const fingers = await Fingers.on(page);
  // Unlike a BMC, a hypervisor can fence a second server.
  await workbench.openDesign(example('nas', { 'fence-kolab1': { agent: 'fence_virsh' } }));
  await workbench.showLayers();
  const hint = workbench.part(testIds.gesture);
  const other = async (): Promise<{ x: number; y: number }> => {
    const { x, top } = await restOf(workbench.box(/^Kolab Server 2, Server/));
    return { x, y: top + 8 };
  };
  await fingers.tap(await restOf(workbench.box(/^fence_kolab1, Fence device/)));
  const handle = page.locator('[data-handle] circle');
  const at = await other();
  await fingers.carry(await restOf(handle), at);
  await expect(hint).toContainText('Use fence_kolab1 to fence Kolab Server 2');
  await fingers.join(at, { x: at.x + 60, y: at.y });
  await expect(hint).toBeEmpty();
  await fingers.lift();
  await workbench.expectUnedited();

  await page.getByRole('button', { name: 'Fit diagram' }).tap();
  await fingers.tap(await restOf(handle));
  await expect(hint).toContainText('Tap or drop on the target element');
  const free = await freePlace(workbench);
  await fingers.pinch({ x: free.x - 40, y: free.y }, { x: free.x - 40, y: free.y }, [80, 60]);
  await expect(hint).toContainText('Tap or drop on the target element');
  await fingers.tap(await other());
  await expect(workbench.part(testIds.undo)).toHaveAccessibleName('Undo: Use fence_kolab1 to fence Kolab Server 2');
});

test('a thumb that rests on the diagram zooms nothing while a finger drags from the palette', async ({
  workbench,
  page,
}) => {
  const fingers = await Fingers.on(page);
  await workbench.startWithAllLayers('NAS');
  const server = await restOf(workbench.box(/^Kolab Server 2, Server/));
  const over = { x: server.x, y: server.top + 8 };
  await fingers.carry(await restOf(workbench.palette('disk-data')), over, workbench.dragImage());
  const free = await freePlace(workbench);
  await fingers.join(over, { x: free.x - 40, y: free.y });
  expect(await restOf(workbench.box(/^Kolab Server 2, Server/))).toEqual(server);
  await fingers.lift();
  await expect(workbench.box(/^Data Disk, Disk in Kolab Server 2/)).toBeVisible();
});

test('holding a finger on an element opens its menu, and a tap there acts', async ({ workbench, page }) => {
  const fingers = await Fingers.on(page);
  await workbench.startWithAllLayers('NAS');
  const at = await restOf(workbench.box(/^Kolab Server 1, Server/));
  await fingers.hold({ x: at.x, y: at.top + 8 });
  const menu = workbench.part(testIds.menu);
  await expect(menu).toBeVisible();
  await menu.getByRole('menuitem', { name: 'Duplicate' }).tap();
  await expect(workbench.box(/^Kolab Server 3, Server/)).toBeVisible();
  await expect(menu).toHaveCount(0);
  await waitForFrames(page, 60);
  await expect(menu, 'lifting the finger does not open it again').toHaveCount(0);
  const disk = await restOf(workbench.box(/^OS Disk, Disk in Kolab Server 1/));
  await fingers.drag(disk, { x: disk.x + 40, y: disk.y + 40 }, menu);
  await expect(menu, 'a finger that rests and then drags means the drag').toHaveCount(0);
});

test('a cluster of two servers is built and linked by taps alone @full', async ({ workbench, page }) => {
  await workbench.startEmpty();
  await workbench.palette('cluster').tap();
  for (const host of ['alice', 'bob']) {
    await workbench.box(/^Cluster 1, Cluster/).tap({ position: { x: 30, y: 12 } });
    await workbench.palette('server').tap();
    await expect(workbench.box(new RegExp(`^${host}, Server in Cluster 1`))).toBeVisible();
    await workbench.palette('disk-data').tap();
    await expect(workbench.box(new RegExp(`^Data Disk, Disk in ${host}`))).toBeVisible();
  }
  const fingers = await Fingers.on(page);
  const disk = await restOf(workbench.box(/^Data Disk, Disk in alice/));
  await fingers.hold(disk);
  await workbench.part(testIds.menu).getByRole('menuitem', { name: 'Link to…' }).tap();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Data Disk \(bob\)/ })
    .tap();
  await expect(workbench.drawn(/^DRBD r0, /)).toBeVisible();
});

test('a finger links from the handle of a box: to another box, and to what it adds @full', async ({
  workbench,
  page,
}) => {
  const fingers = await Fingers.on(page);
  await workbench.startWithAllLayers('NAS');
  const server = await restOf(workbench.box(/^Kolab Server 2, Server/));
  await fingers.hold({ x: server.x, y: server.top + 8 });
  await workbench.part(testIds.menu).getByRole('menuitem', { name: 'Add element…' }).tap();
  await page
    .getByRole('dialog', { name: 'Add to Kolab Server 2' })
    .getByRole('button', { name: /^Data disk/ })
    .tap();
  await fingers.tap(await restOf(workbench.box(/^Data Disk, Disk in Kolab Server 2/)));

  const hint = workbench.part(testIds.gesture);
  const handle = page.locator('[data-handle] circle');
  const dot = await restOf(handle);
  const other = await restOf(workbench.box(/^OS Disk, Disk in Kolab Server 2/));
  await fingers.carry(dot, other);
  await expect(hint).toContainText('would fail together');
  await fingers.lift();
  await expect(workbench.drawn(/^DRBD/)).toHaveCount(0);
  // A finger meets 44 pixels, of which the dot is the middle of the left half.
  await fingers.tap({ x: dot.x + 24, y: dot.y + 16 });
  await expect(hint).toContainText('Tap or drop on the target element');
  const first = await restOf(workbench.box(/^Kolab Server 1, Server/));
  await fingers.tap({ x: first.x, y: first.top + 8 });
  await expect(workbench.drawn(/^DRBD \w+, protocol/)).toHaveCount(1);

  await fingers.drag(await restOf(handle), await freePlace(workbench));
  await page
    .getByRole('dialog', { name: /^Add to Data Disk/ })
    .getByRole('button', { name: /^Mount/ })
    .first()
    .tap();
  await expect(workbench.box(/^\/srv\/.*Mount in Kolab Server 2/)).toBeVisible();
});

test('a finger scrolls the palette, and drags an item from it onto a server @full', async ({ workbench, page }) => {
  const fingers = await Fingers.on(page);
  await workbench.startWithAllLayers('NAS');
  const server = await restOf(workbench.box(/^Kolab Server 2, Server/));
  const item = await restOf(workbench.palette('disk-data'));
  // Straight down it would scroll, unless the finger rests first; sideways it is picked up at once.
  await fingers.drag(item, { x: server.x, y: server.top + 8 }, workbench.dragImage());
  await expect(workbench.box(/^Data Disk, Disk in Kolab Server 2/)).toBeVisible();
  const first = await restOf(workbench.box(/^Kolab Server 1, Server/));
  await fingers.drag(item, { x: first.x, y: first.top + 8 });
  await expect(workbench.box(/^Data Disk, Disk in Kolab Server 1/)).toBeVisible();
  await fingers.carry(await restOf(workbench.palette('mount')), await freePlace(workbench));
  await expect(workbench.part(testIds.gesture)).toContainText('A mount must belong to a server.');
  await fingers.lift();
  await expect(workbench.box(/^Data Disk, /)).toHaveCount(2);
  await fingers.drag(item, { x: item.x, y: item.y - 90 });
  await expect.poll(async () => (await restOf(workbench.palette('disk-data'))).y).toBeLessThan(item.y - 40);
});

test('several elements are selected by taps, and by a frame that a finger draws @full', async ({ workbench, page }) => {
  const fingers = await Fingers.on(page);
  await workbench.startWithAllLayers('DRBD, single-primary');
  await page.getByRole('button', { name: 'Multi-select tool: click or tap to add elements' }).tap();
  const chips = ['fence_alice', 'fence_bob'].map((name) => workbench.box(new RegExp(`^${name}, `)));
  for (const chip of chips) await fingers.tap(await restOf(chip));
  await expect(workbench.selectedBoxes()).toHaveCount(2);
  await fingers.tap(await restOf(workbench.box(/^fence_bob, /)));
  await expect(workbench.selectedBoxes()).toHaveCount(1);

  const cluster = await workbench.box(/^kolab, Cluster/).boundingBox();
  const disk = await workbench.box(/^OS Disk, Disk in bob/).boundingBox();
  await fingers.drag(
    { x: cluster.x + cluster.width + 25, y: disk.y - 3 },
    { x: disk.x - 3, y: disk.y + disk.height + 3 },
  );
  await expect(workbench.selectedBoxes()).toHaveCount(2);

  const rows = workbench.part(testIds.outline).getByRole('treeitem');
  for (const at of [0, 1]) await rows.nth(at).tap();
  await expect(workbench.part(testIds.inspector)).toContainText('4 elements selected');

  await page.getByRole('button', { name: 'Multi-select tool: click or tap to add elements' }).tap();
  await fingers.tap(await restOf(workbench.box(/^bob, Server/)));
  await expect(workbench.selectedBoxes()).toHaveCount(1);

  const palette = workbench.part(testIds.palette);
  const { width } = (await palette.boundingBox())!;
  const divider = await restOf(page.getByRole('separator', { name: 'Palette width' }));
  await fingers.drag(divider, { x: divider.x + 50, y: divider.y });
  await expect.poll(async () => (await palette.boundingBox())?.width).toBeCloseTo(width + 50, 0);
});

test('several elements are dragged together with a finger @full', async ({ workbench, page }) => {
  const fingers = await Fingers.on(page);
  await workbench.startWithAllLayers('NAS');
  await page.getByRole('button', { name: 'Multi-select tool: click or tap to add elements' }).tap();
  const services = ['IMAP', 'SMTP'].map((name) => workbench.box(new RegExp(`^${name}, `)));
  for (const service of services) await fingers.tap(await restOf(service));
  await expect(workbench.selectedBoxes()).toHaveCount(2);
  const [from, to] = [await restOf(workbench.box(/^SMTP, /)), await restOf(workbench.box(/^Kolab Server 2, Server/))];
  await fingers.drag(from, { x: to.x, y: to.top + 8 });
  for (const service of services) await expect(service).toHaveAccessibleName(/ in Kolab Server 2/);

  const held = await restOf(services[0]!);
  await fingers.hold(held);
  await workbench.part(testIds.menu).getByRole('menuitem', { name: 'Delete 2 elements' }).tap();
  for (const service of services) await expect(service).toHaveCount(0);
  await page.getByRole('button', { name: /^Undo: Delete/ }).tap();
  for (const service of services) await expect(service).toBeVisible();
});

test('a tap on a row brings its element into view in the diagram', async ({ workbench, page }) => {
  await workbench.startWithAllLayers('NAS');
  const fingers = await Fingers.on(page);
  const place = workbench.box(/^Kolab Server 2, Server/);
  const { x, y } = await restOf(place);
  for (let push = 0; push < 4; push += 1) await fingers.pinch({ x, y }, { x: x - 250, y }, [60, 60]);
  await expect(place).not.toBeInViewport();
  await workbench
    .part(testIds.outline)
    .getByRole('treeitem', { name: /^Kolab Server 2,.* Server/ })
    .tap();
  await expect(place).toBeInViewport({ ratio: 1 });
});

test('what is tapped is 44 pixels high and wide: on a tablet and on a phone, in menus and dialogs @full', async ({
  workbench,
  page,
}) => {
  const fingers = await Fingers.on(page);
  await workbench.startWithAllLayers('NAS');
  const server = await restOf(workbench.box(/^Kolab Server 1, Server/));
  await fingers.tap({ x: server.x, y: server.top + 8 });
  expect(await smallTargets(page)).toEqual([]);
  const row = workbench.part(testIds.outline).getByRole('treeitem', { name: /^Kolab Server 1,.* Server/ });
  const wasOpen = await row.getAttribute('aria-expanded');
  const fold = await restOf(row.locator('svg').first());
  await fingers.tap({ x: fold.x + 18, y: fold.y + 14 });
  await expect(row).toHaveAttribute('aria-expanded', wasOpen === 'true' ? 'false' : 'true');

  await fingers.hold({ x: server.x, y: server.top + 8 });
  await expect(workbench.part(testIds.menu)).toBeVisible();
  expect(await smallTargets(page)).toEqual([]);
  await page.keyboard.press('Escape');
  for (const viewport of [undefined, PHONE.viewport]) {
    if (viewport) await page.setViewportSize(viewport);
    expect(await smallTargets(page)).toEqual([]);
    await page.getByRole('button', { name: 'Templates' }).tap();
    expect(await smallTargets(page)).toEqual([]);
    await page.getByRole('menuitem', { name: /^Insert into this design/ }).tap();
    await expect(page.getByRole('dialog').getByRole('checkbox')).toBeVisible();
    expect(await smallTargets(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await exportButton(page).tap();
    await page.getByText('More formats and options').tap();
    const exporting = page.getByRole('dialog', { name: 'Export' });
    await expect(exporting).toBeVisible();
    expect(await smallTargets(page)).toEqual([]);
    await exporting.getByRole('button', { name: 'Close' }).tap();
  }
  for (const part of ['Diagram', 'Details'] as const) {
    await show(workbench, part);
    expect(await smallTargets(page)).toEqual([]);
  }
});
