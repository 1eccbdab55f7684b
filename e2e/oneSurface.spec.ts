import { unzipSync } from 'fflate';
import { testIds } from '../src/app/ui/testIds.ts';
import { everyNth, sample } from '../tests/support/full.ts';
import { dragTo, handleOf, reachInToolbar, restOf, tabTo, titleOf } from './support/gestures.ts';
import { expect, test, Workbench } from './support/workbench.ts';

test.use({ viewport: { width: 1280, height: 720 } });

/** Builds with the mouse, counts the actions, and checks after each drop that its result is in view. */
function builder(workbench) {
  const { page } = workbench;
  const area = () => workbench.part(testIds.drawingArea).boundingBox();
  let actions = 0;
  const drag = async (from, to, result) => {
    actions += 1;
    await dragTo(page, from, to);
    await workbench.diagramDrawn();
    await restOf(result);
    const [box, pane] = [await result.boundingBox(), await area()];
    const margins = [
      box.x - pane.x,
      box.y - pane.y,
      pane.x + pane.width - box.x - box.width,
      pane.y + pane.height - box.y - box.height,
    ];
    expect(Math.min(...margins), `${result} is in view`).toBeGreaterThanOrEqual(0);
  };
  /** A box by its description, or a side of the background. */
  const place = async (target) => {
    if (target instanceof RegExp) return titleOf(workbench.box(target));
    const { x, y, width, height } = await area();
    const [across, down] = { middle: [0.5, 0.5], right: [0.97, 0.5], top: [0.5, 0.02] }[target];
    return { x: x + width * across, y: y + height * down };
  };
  return {
    actions: () => actions,
    add: async (item, target, result) => {
      await workbench.palette(item).scrollIntoViewIfNeeded();
      await drag(await restOf(workbench.palette(item)), await place(target), workbench.box(result));
    },
    move: async (box, target, result) => drag(await place(box), await place(target), workbench.box(result)),
    link: async (box, target, result) => drag(await handleOf(workbench.box(box)), await place(target), result),
    click: async (button) => {
      actions += 1;
      await button.click();
    },
  };
}

async function expectPairInBundle(workbench, download) {
  const zip = await workbench.download(download);
  const paths = Object.keys(unzipSync(zip.bytes));
  for (const host of ['alice', 'bob']) expect(paths.join('\n')).toContain(`hosts/${host}/etc/drbd.d/r0.res`);
}

for (const style of sample(['Workbench', 'Graphviz'], everyNth(2))) {
  test(`a DRBD pair is dragged together and downloaded in at most 14 actions, in the ${style} style @full`, async ({
    workbench,
    page,
  }) => {
    await workbench.startEmpty();
    await workbench.part(testIds.diagram).getByText(style, { exact: true }).click();
    const build = builder(workbench);
    await build.add('cluster', 'middle', /^Cluster 1, Cluster/);
    for (const host of ['alice', 'bob']) {
      await build.add('server', /^Cluster 1, Cluster/, new RegExp(`^${host}, Server in Cluster 1`));
      await build.add('disk-data', new RegExp(`^${host}, Server`), new RegExp(`^Data Disk, Disk in ${host}`));
    }
    await build.move(/^Data Disk, Disk in alice/, /^Data Disk, Disk in bob/, /, DRBD (replica|resource)/);
    await build.add('mount', /^Data Disk, Disk in alice/, /, Mount in alice/);
    await build.add('service-imap', /, Mount in alice/, /^IMAP, Service in alice/);
    await expect(workbench.part(testIds.findingsCount)).toContainText('0 errors');
    await build.click(page.getByRole('button', { name: 'Download bundle…' }));
    const download = page.getByRole('dialog').getByRole('button', { name: 'Download', exact: true });
    await expectPairInBundle(workbench, () => build.click(download));
    // Starting the empty design is one more.
    expect(build.actions() + 1).toBeLessThanOrEqual(14);
  });
}

test('a DRBD pair is built on the diagram and downloaded by keyboard alone @full', async ({ workbench, page }) => {
  await tabTo(workbench.part(testIds.start).getByRole('button', { name: 'Start with an empty design' }));
  await page.keyboard.press('Enter');
  await workbench.editorLoaded();
  await reachInToolbar(workbench.part(testIds.palette), workbench.palette('cluster'));
  await page.keyboard.press('Enter');
  await tabTo(workbench.box(/^Cluster 1, Cluster/));
  const choose = async (key, words, result) => {
    await page.keyboard.press(key);
    await expect(workbench.part(testIds.targets)).toBeVisible();
    await page.keyboard.type(words);
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await expect(workbench.box(result)).toBeFocused();
  };
  for (const host of ['alice', 'bob']) {
    await page.keyboard.press('Home');
    await choose('Insert', 'server', new RegExp(`^${host}, Server in Cluster 1`));
    await choose('Insert', 'data disk', new RegExp(`^Data Disk, Disk in ${host}`));
  }
  await choose('Alt+l', 'Data Disk', /^Data Disk, Disk in bob/);
  await choose('Insert', 'mount', /, Mount in bob/);
  await choose('Insert', 'imap', /^IMAP, Service in bob/);
  await tabTo(page.getByRole('button', { name: 'Download bundle…' }));
  await page.keyboard.press('Enter');
  const download = page.getByRole('dialog').getByRole('button', { name: 'Download', exact: true });
  await expect(download).toBeEnabled();
  await tabTo(download);
  await expectPairInBundle(workbench, () => page.keyboard.press('Enter'));
});

test('a GlusterFS pool of three with two clients is dragged together and grown to six @full', async ({ workbench }) => {
  await workbench.startEmpty();
  const build = builder(workbench);
  const [pool, volume] = [/^GlusterFS, /, /^gv0, /];
  const addPeers = async (hosts) => {
    for (const host of hosts) await build.add('server', pool, new RegExp(`^${host}, Server in GlusterFS`));
  };
  await build.click(workbench.palette('gluster-volume'));
  await expect(workbench.figure()).toContainText('replica 3');
  for (const host of ['alice', 'bob']) {
    await build.add('server', 'top', new RegExp(`^${host}, Server$`));
    await build.link(new RegExp(`^${host}, Server`), volume, workbench.box(new RegExp(`, Mount in ${host}`)));
  }
  await addPeers(['gluster4', 'gluster5', 'gluster6']);
  for (const at of [4, 5, 6]) {
    const disk = new RegExp(`^Data Disk, Disk in gluster${at}`);
    await build.move(disk, volume, disk);
  }
  await expect(workbench.box(/, Server in GlusterFS/)).toHaveCount(6);
  await expect(workbench.figure()).toContainText('gv0, set 2');
  await expect(workbench.part(testIds.findingsCount)).toContainText('0 errors');
  await workbench.expectAccessible();
});

test('a cluster over two sites with a witness is dragged together @full', async ({ workbench }) => {
  await workbench.startEmpty();
  const build = builder(workbench);
  for (const [at, host] of ['alice', 'bob', 'charlie'].entries()) {
    const site = new RegExp(`^site-${at + 1}, `);
    await build.add('site', at === 0 ? 'middle' : 'right', site);
    await build.add('server', site, new RegExp(`^${host}, Server in site-${at + 1}`));
  }
  await build.add('cluster', /^alice, Server/, /^Cluster 1, Cluster/);
  await build.move(/^bob, Server/, /^Cluster 1, Cluster/, /^bob, Server in Cluster 1/);
  await build.add('quorum-device', /^charlie, Server/, /, Quorum device/);
  for (const [at, host] of ['alice', 'bob', 'charlie'].entries()) {
    await expect(workbench.box(new RegExp(`^${host}, Server`))).toHaveAccessibleName(new RegExp(`in site-${at + 1}`));
  }
  await expect(workbench.drawn(/^quorum vote, charlie to/)).toHaveCount(1);
  await workbench.expectAccessible();
});

test('after zooming, the target of a drop stays under the pointer, and a hidden layer is shown for what was added', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  await expect(workbench.box(/, Service/)).toHaveCount(0);
  await page.getByRole('button', { name: 'Zoom out' }).click();
  const build = builder(workbench);
  const bob = workbench.box(/^bob, Server/);
  const at = await titleOf(bob);
  await build.add('service-postgresql', /^bob, Server/, /^PostgreSQL, Service in bob/);
  const { x, y, width } = await bob.boundingBox();
  expect(at.x).toBeGreaterThan(x);
  expect(at.x).toBeLessThan(x + width);
  expect(Math.abs(at.y - y - 12)).toBeLessThan(4);
  await expect(workbench.box(/^LDAP, Service/), 'other layers stay hidden').toHaveCount(0);
  await page.keyboard.press('Control+z');
  await expect(workbench.box(/, Service/)).toHaveCount(0);
});

test('undo after a drop brings the whole diagram back into view', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  await builder(workbench).add('server', /^bob, Server/, /^charlie, Server/);
  await page.keyboard.press('Control+z');
  await expect(workbench.box(/^charlie, Server/)).toHaveCount(0);
  for (const box of [/^alice, Server/, /^bob, Server/]) await expect(workbench.box(box)).toBeInViewport({ ratio: 1 });
});

test('a read-only tab refuses a drag before it is released, opens no name box, and cannot delete the design @full', async ({
  workbench,
  context,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  await workbench.waitUntilSaved();
  const second = new Workbench(await context.newPage());
  await second.open();
  await second.editorLoaded();
  await expect(second.part(testIds.banners)).toContainText('another tab');
  const [from, to] = [await restOf(second.palette('disk-data')), await titleOf(second.box(/^bob, Server/))];
  await second.page.mouse.move(from.x, from.y);
  await second.page.mouse.down();
  await second.page.mouse.move(to.x, to.y, { steps: 5 });
  await expect(second.part(testIds.gesture)).toContainText('being edited in another tab');
  await second.page.mouse.up();
  await second.page.mouse.dblclick(to.x, to.y);
  await expect(second.box(/^bob, Server/)).toHaveAttribute('aria-pressed', 'true');
  await expect(second.page.getByRole('textbox', { name: /^New name/ })).toHaveCount(0);

  await second.page.getByRole('button', { name: 'Dismiss' }).click();
  await second.page.getByRole('button', { name: 'Designs' }).click();
  const kept = second.part(testIds.keptDesigns);
  await kept.getByRole('button', { name: /^More actions for/ }).click();
  await second.page.getByRole('menuitem', { name: 'Delete' }).click();
  await expect(second.part(testIds.status)).toContainText('being edited in another tab');
  await expect(kept.getByRole('heading', { level: 4 })).toHaveCount(1);
});
