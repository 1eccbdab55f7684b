import { readFileSync } from 'node:fs';
import { testIds } from '../src/app/ui/testIds.ts';
import { dragTo, restOf, titleOf } from './support/gestures.ts';
import { expect, test } from './support/workbench.ts';

const CLUSTER = /^kolab, Cluster/;
const CHARLIE = /^charlie, Server/;

async function areaOf(box) {
  await restOf(box);
  return box.boundingBox();
}

/** A point on the background, at one side of the diagram. */
async function side(workbench, name) {
  const { x, y, width, height } = await workbench.part(testIds.drawingArea).boundingBox();
  const middle = await restOf(workbench.box(CLUSTER));
  const points = {
    left: { x: x + 28, y: middle.y },
    right: { x: x + width - 28, y: middle.y },
    above: { x: middle.x, y: y + 28 },
    below: { x: middle.x, y: y + height - 28 },
  };
  return points[name];
}

/** Where the first rectangle is, seen from the second. */
function relation(a, b) {
  if (a.y + a.height <= b.y) return 'above';
  if (a.y >= b.y + b.height) return 'below';
  return a.x < b.x ? 'left' : 'right';
}

async function placeOf(workbench, box = CHARLIE) {
  await workbench.diagramDrawn();
  return relation(await areaOf(workbench.box(box)), await areaOf(workbench.box(CLUSTER)));
}

async function addCharlie(workbench, where) {
  await dragTo(workbench.page, await restOf(workbench.palette('server')), await side(workbench, where));
  expect(await placeOf(workbench)).toBe(where);
  await workbench.page.getByRole('button', { name: 'Fit diagram' }).click();
}

test.beforeEach(async ({ workbench }) => {
  await workbench.startWithAllLayers('DRBD, single-primary');
});

test('a top-level box keeps the place it is dragged to, also in the export, until Auto-arrange', async ({
  workbench,
  page,
}) => {
  await addCharlie(workbench, 'right');
  for (const where of ['left', 'above']) {
    await dragTo(page, await titleOf(workbench.box(CHARLIE)), await side(workbench, where));
    await expect(workbench.part(testIds.undo)).toHaveAccessibleName('Undo: Move charlie');
    expect(await placeOf(workbench)).toBe(where);
    await page.getByRole('button', { name: 'Fit diagram' }).click();
  }
  const svg = (await workbench.exportAs('SVG')).bytes.toString();
  const heightOf = (name) => Number(new RegExp(`<text [^>]*\\by="([\\d.]+)"[^>]*>${name}<`).exec(svg)[1]);
  expect(heightOf('charlie')).toBeLessThan(heightOf('alice') - 50);
  await page.keyboard.press('Escape');

  await workbench.waitUntilSaved();
  await workbench.reloadInFullRun();
  expect(await placeOf(workbench)).toBe('above');
  await page.getByRole('button', { name: 'Auto-arrange' }).click();
  await expect.poll(() => placeOf(workbench)).not.toBe('above');
  await page.keyboard.press('Control+z');
  await expect.poll(() => placeOf(workbench)).toBe('above');
});

test('a server from the palette and its Alt-dragged copy go where they are dropped @full', async ({
  workbench,
  page,
}) => {
  await addCharlie(workbench, 'left');
  const [from, to] = [await titleOf(workbench.box(CHARLIE)), await side(workbench, 'below')];
  await page.keyboard.down('Alt');
  await dragTo(page, from, to);
  await page.keyboard.up('Alt');
  expect(await placeOf(workbench, /^charlie2, Server/)).toBe('below');
  expect(await placeOf(workbench)).toBe('left');
});

test('the keyboard moves a box by one place or one row @full', async ({ workbench, page }) => {
  await addCharlie(workbench, 'right');
  await workbench.box(CHARLIE).focus();
  for (const [key, where] of [
    ['ArrowLeft', 'left'],
    ['ArrowUp', 'above'],
    ['ArrowDown', 'right'],
    ['ArrowDown', 'below'],
  ]) {
    await page.keyboard.press(`Control+Shift+${key}`);
    await expect.poll(() => placeOf(workbench)).toBe(where);
    await expect(workbench.box(CHARLIE)).toBeFocused();
  }
  await page.keyboard.press('Control+Shift+ArrowDown');
  await expect(workbench.part(testIds.status)).toContainText('charlie cannot move farther down.');
});

test.describe('with motion @full', () => {
  test.use({ isFresh: true, contextOptions: { reducedMotion: 'no-preference' } });

  test('after a drop, the other boxes glide to their places', async ({ workbench, page }) => {
    await restOf(workbench.box(CLUSTER));
    await page.evaluate(() => {
      const { animate } = Element.prototype;
      Element.prototype.animate = function (frames, options) {
        if (frames[0].transform) this.setAttribute('data-glided', '');
        return animate.call(this, frames, options);
      };
    });
    await dragTo(page, await restOf(workbench.palette('server')), await titleOf(workbench.box(CLUSTER)));
    await expect(workbench.box(/^bob, Server/)).toHaveAttribute('data-glided');
  });
});

test('a server leaves its cluster only when it is dragged well past the frame', async ({ workbench, page }) => {
  await page.getByRole('button', { name: 'Zoom out' }).click();
  const frame = await areaOf(workbench.box(CLUSTER));
  const bob = await restOf(workbench.box(/^bob, Server/));
  const carryAbove = async (pixels: number): Promise<void> => {
    await page.mouse.move(bob.x, bob.top + 8);
    await page.mouse.down();
    await page.mouse.move(bob.x, frame.y - pixels, { steps: 8 });
  };
  await carryAbove(30);
  await expect(workbench.part(testIds.gesture)).toContainText('Move bob within kolab');
  await page.keyboard.press('Escape');
  await page.mouse.up();
  await workbench.expectUnedited();
  await carryAbove(55);
  await expect(workbench.part(testIds.gesture)).toContainText('Remove bob from kolab and delete fence_bob');
  await page.mouse.up();
  await expect(workbench.box(/^fence_bob/)).toHaveCount(0);
});

test('a selected cluster moves as a whole when it is dragged by a server, and its buttons fit', async ({
  workbench,
  page,
}) => {
  await page.getByRole('button', { name: 'Zoom out' }).click();
  const bob = workbench.box(/^bob, Server/);
  await restOf(bob);
  await workbench.box(CLUSTER).click({ position: { x: 120, y: 8 } });
  await bob.click({ position: { x: 60, y: 8 }, modifiers: ['Shift'] });
  await expect(page.getByRole('button', { name: 'Clear selection' })).toBeInViewport({ ratio: 1 });
  const [from, frame] = [await restOf(bob), await areaOf(workbench.box(CLUSTER))];
  await page.mouse.move(from.x, from.top + 8);
  await page.mouse.down();
  await page.mouse.move(from.x, frame.y - 55, { steps: 8 });
  await expect(workbench.part(testIds.gesture)).toContainText(/Move kolab|kolab stays here/);
  await page.mouse.up();
  await expect(workbench.box(/^fence_bob/)).toHaveCount(1);
});

test('the inspector stacks the members of a cluster', async ({ workbench, page }) => {
  const [alice, bob] = [workbench.box(/^alice, Server/), workbench.box(/^bob, Server/)];
  expect((await restOf(bob)).top).toBe((await restOf(alice)).top);
  await workbench.box(CLUSTER).click({ position: { x: 120, y: 8 } });
  await page.getByLabel('Member layout').selectOption('Stacked');
  expect((await restOf(bob)).x).toBe((await restOf(alice)).x);
});

test('frames and boxes land beside their siblings against their arrows, in both styles, and the rest stays @full', async ({
  workbench,
  page,
}) => {
  const path = new URL('../tests/fixtures/released/60c77e96/drawn-tiers.quorate.json', import.meta.url);
  await workbench.openDesign(JSON.parse(readFileSync(path, 'utf8')));
  const [pool, galera, users, balancer] = [/^GlusterFS, /, /^Galera, /, /^Users, /, /^NodeBalancer, /].map((name) =>
    workbench.box(name),
  );
  const placeBeside = async (box, other) => relation(await areaOf(box), await areaOf(other));
  const drop = async (box, where, other) => {
    await page.getByRole('button', { name: 'Fit diagram' }).click();
    await page.getByRole('button', { name: 'Zoom out' }).click();
    const [{ x, y, width, height }, start] = [await areaOf(other), await restOf(box)];
    await dragTo(
      page,
      { x: start.x, y: start.top + 6 },
      { x: where === 'left' ? x - 20 : x + width + 20, y: y + height / 2 },
    );
    await expect.poll(() => placeBeside(box, other)).toBe(where);
  };
  await drop(pool, 'right', galera);
  await drop(users, 'left', balancer);
  expect(await placeBeside(pool, galera)).toBe('right');

  const address = await areaOf(workbench.box(/^Floating IP/));
  await dragTo(page, { x: address.x + 10, y: address.y + 6 }, { x: address.x - 50, y: address.y + 6 });
  await expect(workbench.part(testIds.undo)).toHaveAccessibleName('Undo: Move Users');

  await workbench.openExport();
  await page.getByRole('dialog').getByLabel('Page width').selectOption('A4 or Letter (170 mm)');
  await expect(page.getByText(/Smallest text: 4\.\d pt, too small/)).toBeVisible();
  await page.getByRole('button', { name: 'Use compact servers' }).click();
  await expect(page.getByText(/Smallest text: (5\.[5-9]|6\.\d) pt/)).toBeVisible();
  await page.keyboard.press('Escape');

  await workbench.diagramDrawn();
  await drop(galera, 'right', pool);
  expect(await placeBeside(users, balancer)).toBe('left');

  await galera.focus();
  await page.keyboard.press('Control+d');
  await expect.poll(() => placeBeside(workbench.box(/^Galera ?2, /), galera)).toBe('right');
});
