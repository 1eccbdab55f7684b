import { Graphviz } from '@hpcc-js/wasm/graphviz';
import { strFromU8, unzipSync } from 'fflate';
import { testIds } from '../src/app/ui/testIds.ts';
import { isFull } from '../tests/support/full.ts';
import { manyPairs, template, templateIds } from './support/examples.ts';
import { dragTo, emptyCorner, restOf } from './support/gestures.ts';
import { sketcher } from './support/sketcher.ts';
import { expect, test, Workbench } from './support/workbench.ts';

/** The ellipses of an SVG that Graphviz wrote or that Quorate exported, relative to the first, in reading order. */
function ellipsesIn(svg) {
  const found = [...svg.matchAll(/<ellipse [^>]*>/g)].map(([tag]) =>
    ['cx', 'cy', 'rx'].map((name) => Number(new RegExp(` ${name}="([^"]*)"`).exec(tag)[1])),
  );
  return normalized(found);
}

function normalized(places) {
  const [left, top] = [0, 1].map((axis) => Math.min(...places.map((place) => place[axis])));
  return places.map(([x, y, ...size]) => [x - left, y - top, ...size]);
}

function expectSamePlaces(actual, expected) {
  expect(actual).toHaveLength(expected.length);
  const isNear = (a) => (b) => a.every((value, at) => Math.abs(value - b[at]) < 0.5);
  expect(expected.filter((place) => !actual.some(isNear(place)))).toEqual([]);
}

/** Compares the boxes and frames on the screen with a call of Graphviz on the exported DOT. */
async function expectDrawnByGraphviz(workbench, dot) {
  const { objects } = JSON.parse((await Graphviz.load()).layout(dot, 'json', 'dot'));
  const expected = objects.flatMap(({ name, bb, pos, width, height, style, shape }) => {
    if (pos === undefined) {
      const [left, bottom, right, top] = bb?.split(',').map(Number) ?? [];
      return name.startsWith('cluster') && style !== 'invis' ? [[left, -top, right - left, top - bottom]] : [];
    }
    const [x, y] = pos.split(',').map(Number);
    // The tab of a folder is above the node's bounds, and smaller on a low one.
    const tab = shape === 'folder' ? Math.min(4, 8 * height) : 0;
    return style === 'invis' ? [] : [[x - 36 * width, -y - 36 * height - tab, 72 * width, 72 * height + tab]];
  });
  await workbench.diagramDrawn();
  const shown = await workbench.figure().evaluate((svg) => {
    const { a: zoom } = svg.querySelector('g').getCTM();
    // The first shape after the selection ring is the outline. The member of a group has only text.
    return [...svg.querySelectorAll(':is([data-kind="box"], [data-kind="group"]) > rect + :not(text)')].map((shape) => {
      const [{ e, f }, { x, y, width, height }] = [shape.getCTM(), shape.getBBox()];
      return [e / zoom + x, f / zoom + y, width, height];
    });
  });
  expectSamePlaces(normalized(shown), normalized(expected));
}

/** Downloads DOT, SVG and the bundle, and compares the first two with Graphviz. Returns the files of the bundle. */
async function exportAll(workbench) {
  const { page } = workbench;
  const dot = (await workbench.exportAs('DOT')).bytes.toString();
  const svg = (await workbench.exportAs('SVG')).bytes.toString();
  await page.keyboard.press('Escape');
  await expectDrawnByGraphviz(workbench, dot);
  expectSamePlaces(ellipsesIn(svg), ellipsesIn((await Graphviz.load()).layout(dot, 'svg', 'dot')));
  await page.getByRole('banner').getByRole('button', { name: 'Download bundle…' }).click();
  const zip = await workbench.download(() =>
    page
      .getByRole('dialog', { name: 'Download bundle' })
      .getByRole('button', { name: /^Download/ })
      .click(),
  );
  const files = Object.entries(unzipSync(zip.bytes));
  return (ending) => strFromU8(files.find(([path]) => path.endsWith(ending))[1]);
}

test('in Graphviz, from an empty page to a master/slave pair, its dual-primary error and the exports @core', async ({
  workbench,
  page,
}) => {
  const { drop, move, box } = sketcher(workbench);
  await workbench.forgetStyle();
  await workbench.startEmpty();
  await drop('cluster');
  await drop('server', 'Cluster 1, Cluster');
  await drop('server');
  await move('bob, Server', 'Cluster 1, Cluster');
  await expect(box('bob, Server in Cluster 1')).toBeVisible();
  await drop('disk-data', 'alice, Server');
  await drop('disk-data', 'bob, Server');
  await move('Data Disk, Disk in alice', 'Data Disk, Disk in bob');
  await drop('service-web', 'Data Disk, Disk in alice');

  await workbench
    .drawn(/^One-Way Replication/)
    .getByText('One-Way Replication')
    .click();
  await page.getByLabel('Mode', { exact: true }).selectOption('dual-primary');
  await workbench.part(testIds.findingsBadge).filter({ hasText: '×' }).first().click();
  const error = workbench.finding('drbd/dual-primary-with-local-filesystem');
  await error.getByRole('button', { name: /GFS2/ }).click();
  await page.getByRole('button', { name: 'Apply', exact: true }).click();
  await expect(workbench.part(testIds.findingsCount)).toContainText('0 errors');
  await expect(workbench.part(testIds.findingsBadge).filter({ hasText: '×' })).toHaveCount(0);

  expect((await exportAll(workbench))('r0.res')).toContain('allow-two-primaries');
});

test('in Graphviz, from an empty page to a GlusterFS pool with a client and the exports @full', async ({
  workbench,
}) => {
  const { drop, link } = sketcher(workbench);
  await workbench.forgetStyle();
  await workbench.startEmpty();
  await drop('gluster-volume');
  await workbench.page.getByRole('menuitem', { name: /^Add an empty/ }).click();
  for (let count = 0; count < 3; count += 1) await drop('server', 'GlusterFS, GlusterFS pool');
  await drop('server');
  await drop('mount', 'alice, Server');
  await link('/srv/volume, Mount in alice', 'GlusterFS, GlusterFS pool');
  await expect(workbench.part(testIds.findingsCount)).toContainText('0 errors');
  expect((await exportAll(workbench))('alice/etc/fstab')).toContain('glusterfs');
});

test('in Graphviz, from an empty page to a 2 × 2 GlusterFS volume that its servers mount, and the exports @full', async ({
  workbench,
  page,
}) => {
  const { drop, move, box } = sketcher(workbench);
  const servers = ['alice', 'bob', 'charlie', 'server-4'].map((name) => `${name}, Server`);
  await workbench.forgetStyle();
  await workbench.startEmpty();
  for (let count = 0; count < servers.length; count += 1) await drop('server');
  for (const server of servers) await drop('brick', server);
  await box('gv0, ').click();
  await page.getByLabel('Bricks per set').fill('2');
  await page.keyboard.press('Enter');
  await expect(workbench.figure().getByText('files split over 2 sets')).toBeVisible();
  for (const server of servers) await move('gv0, ', server);
  await expect(workbench.figure().getByText('on gv0')).toHaveCount(4);
  await expect(workbench.figure().getByText('gv0, set 2')).toHaveCount(2);

  await workbench.openTab('Findings');
  const error = workbench.finding('gluster/replica-2-without-arbiter');
  await error.getByRole('button', { name: /^Waive/ }).click();
  await page.getByLabel('Reason').fill('Scratch data');
  await page.getByRole('button', { name: 'Waive', exact: true }).click();
  await expect(workbench.part(testIds.findingsCount)).toContainText('0 errors');
  expect((await exportAll(workbench))('server-4/etc/fstab')).toContain('glusterfs');
});

for (const id of isFull ? templateIds() : ['web-application']) {
  test(`each box of ${id} is where Graphviz puts it`, async ({ workbench, page }) => {
    await workbench.openDesign(JSON.parse(template(id)));
    await workbench.chooseStyle('Graphviz');
    await page.keyboard.press('Shift+1');
    const dot = (await workbench.exportAs('DOT')).bytes.toString();
    await page.keyboard.press('Escape');
    await expectDrawnByGraphviz(workbench, dot);
  });
}

test('a template opens in Graphviz, which is loaded ahead, keeps its look through a reload and a link, and yields to a choice @fresh @full', async ({
  workbench,
  page,
  context,
}) => {
  await expect
    .poll(() => page.workers().map((worker) => worker.url()))
    .toContainEqual(expect.stringMatching(/layoutWorker/));
  await workbench.startAsNewUser('DRBD, single-primary');
  await expect(workbench.style('Graphviz')).toBeChecked();
  await expect(workbench.figure().getByText('One-Way Replication')).toHaveCSS('font-family', /^Helvetica/);
  await workbench.chooseKolabLook();
  await expect(workbench.part(testIds.undo)).toHaveAccessibleName('Undo: Set the look to Kolab');
  await workbench.waitUntilSaved();
  await page.reload();
  await expect(workbench.figure().getByText('One-Way Replication')).toHaveCSS('font-family', 'Times, serif');

  await workbench.editorLoaded();
  await workbench.openExport();
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.getByLabel('Open read-only').check();
  await page.getByRole('button', { name: 'Copy link' }).click();
  const viewer = new Workbench(await context.newPage());
  await viewer.page.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await expect(viewer.page.getByText('One-Way Replication')).toHaveCSS('font-family', 'Times, serif');
  await viewer.page.close();
  await page.keyboard.press('Escape');

  await workbench.chooseStyle('Workbench');
  await page.getByRole('button', { name: 'File', exact: true }).click();
  await page.getByRole('menuitem', { name: /^New/ }).first().click();
  await workbench.startFromCard('NAS');
  await expect(workbench.style('Workbench')).toBeChecked();
  await expect(workbench.figure()).toHaveCSS('font-family', /^Helvetica/);
});

test('the Graphviz picture is edited and follows a failure, and a drag that places a box offers Workbench', async ({
  workbench,
  page,
}) => {
  const { box, pointOn } = sketcher(workbench);
  await workbench.startAsNewUser('NAS');
  const name = '<b>a</b> & "b" \\N';
  await box('OS Disk, Disk in Kolab Server 1').dblclick();
  await page.keyboard.type(`${name}\n`);
  await expect(workbench.figure().getByText(name, { exact: true })).toBeVisible();
  await page.keyboard.press('Delete');
  await expect(workbench.figure().getByText(name)).toHaveCount(0);

  await workbench.clickCard(/^Kolab Server 1/);
  await workbench.part(testIds.inspector).getByRole('button', { name: 'Simulate failure' }).click();
  await expect(workbench.figure().getByText(/^Scenario: /)).toBeVisible();
  await workbench.expectAccessibleInAllLooks(`[data-test="${testIds.diagram}"]`);

  const before = await workbench.part(testIds.undo).getAttribute('aria-label');
  await dragTo(page, await pointOn('Kolab, Cluster'), await emptyCorner(page));
  await expect(workbench.part(testIds.status)).toContainText('Graphviz decides where the boxes go.');
  await expect(workbench.part(testIds.undo)).toHaveAttribute('aria-label', before);
  await page.getByRole('button', { name: 'Switch to Workbench' }).click();
  await expect(workbench.style('Workbench')).toBeChecked();
});

test('the DOT tab shows Graphviz’s picture and marks the lines of the selection, and has placed DOT for Workbench', async ({
  workbench,
  page,
}) => {
  await workbench.startAsNewUser('NAS');
  await workbench.openTab('DOT');
  const picture = page.getByRole('img', { name: 'The DOT source, drawn by Graphviz' });
  const width = () => picture.evaluate((image) => image.naturalWidth);
  // The picture is there only while the panel hides the diagram.
  const resize = () => page.getByRole('button', { name: /^(Maximize|Restore) panel/ }).click();
  await resize();
  await expect.poll(width).toBeGreaterThan(0);
  const before = await width();
  await resize();
  await sketcher(workbench).drop('server');
  await resize();
  await expect.poll(width).toBeGreaterThan(before);
  await resize();
  await workbench
    .drawn(/^NFS Mount,/)
    .first()
    .click();
  await expect(workbench.part(testIds.dotText).locator('mark').first()).toContainText('NFS Mount');
  await expect(workbench.part(testIds.dotText).locator('mark').first()).toBeInViewport();
  await workbench.chooseStyle('Workbench');
  await expect(workbench.part(testIds.dotText)).toContainText('layout=nop2');
});

test('if Graphviz fails, the last picture is marked as outdated and the edit is kept @fresh', async ({
  workbench,
  page,
}) => {
  await workbench.startAsNewUser('NAS');
  await restOf(workbench.figure());
  // The next request never arrives, as if Graphviz hung.
  await page.clock.install();
  await page.evaluate(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (request) {
      if (request.question?.ask === 'draw') Worker.prototype.postMessage = postMessage;
      else postMessage.call(this, request);
    };
  });
  await workbench.palette('server').click();
  await expect(workbench.part(testIds.diagram).locator('[aria-busy="true"]')).toBeVisible();
  await page.clock.fastForward(6_000);
  await expect(page.getByRole('alert')).toHaveText(/timed out\. The picture is outdated\./);
  await expect(workbench.box(/, Server/)).toHaveCount(2);
  await page.getByRole('button', { name: 'Try again' }).click();
  await expect(workbench.box(/, Server/)).toHaveCount(3);
});

test('in a large design, Graphviz draws a typed note at the next pause @full', async ({ workbench, page }) => {
  await workbench.openDesign(manyPairs(3));
  await workbench.chooseStyle('Graphviz');
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 60_000);
  const sent = await page.evaluateHandle(() => {
    const messages: string[] = [];
    const post = Reflect.get(Worker.prototype, 'postMessage');
    Worker.prototype.postMessage = function (...args) {
      messages.push(JSON.stringify(args[0]));
      post.apply(this, args);
    };
    return messages;
  });
  await workbench.part(testIds.inspector).getByLabel('Note', { exact: true }).pressSequentially('Draft');
  await expect(workbench.figure().getByText(/^Dr/)).toHaveCount(0);
  await page.clock.resume();
  await expect(workbench.figure().getByText('Draft')).toBeVisible();
  await workbench.diagramDrawn();
  const graphs = (await sent.jsonValue()).filter((message) => message.includes('digraph'));
  expect(graphs).toEqual([expect.stringContaining('Draft')]);
});
