import { testIds } from '../src/app/ui/testIds.ts';
import { waitForFrames } from './frames.ts';
import { dragTo, emptyCorner, restOf } from './gestures.ts';
import { expect, test, type Workbench } from './workbench.ts';

/** Where the view of the canvas stands: its shift and zoom. */
async function viewOf({ page }: Workbench): Promise<{ readonly x: number; readonly y: number; readonly zoom: number }> {
  const style = await page.locator('.react-flow__viewport').evaluate((element) => getComputedStyle(element).transform);
  const [zoom = Number.NaN, , , , x = Number.NaN, y = Number.NaN] = style
    .replace(/^matrix\(|\)$/g, '')
    .split(',')
    .map(Number);
  return { x, y, zoom };
}

test('the hand moves the view wherever it is laid; the wheel does what its user wants @full', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  const alice = workbench.box(/^alice, Server/);
  const at = await restOf(alice);
  await page.keyboard.press('h');
  await expect(page.getByRole('button', { name: 'Pan tool: drag to move the view' })).toHaveAttribute(
    'aria-pressed',
    'true',
  );
  const before = await viewOf(workbench);
  await dragTo(page, { x: at.x, y: at.top + 8 }, { x: at.x + 60, y: at.top + 48 });
  await expect.poll(async () => (await viewOf(workbench)).x - before.x).toBeCloseTo(60, 0);
  await expect(workbench.part(testIds.undo)).toHaveAccessibleName(/Start from/);
  await page.keyboard.press('v');
  await expect(page.getByRole('button', { name: 'Pan tool: drag to move the view' })).toHaveAttribute(
    'aria-pressed',
    'false',
  );

  await page.mouse.move(at.x, at.y);
  const still = await viewOf(workbench);
  await page.mouse.wheel(0, 50);
  await expect.poll(async () => (await viewOf(workbench)).y).toBeLessThan(still.y - 20);
  expect((await viewOf(workbench)).zoom).toBe(still.zoom);
  for (const key of ['Alt', 'Control']) {
    const from = await restOf(alice);
    const { zoom } = await viewOf(workbench);
    await page.mouse.move(from.x, from.y);
    await page.keyboard.down(key);
    await page.mouse.wheel(0, -100);
    await page.keyboard.up(key);
    await expect.poll(async () => (await viewOf(workbench)).zoom).toBeGreaterThan(zoom * 1.02);
    const now = await restOf(alice);
    expect(Math.hypot(now.x - from.x, now.y - from.y), 'what is under the pointer stays there').toBeLessThan(2);
  }

  await page.getByRole('button', { name: 'Preferences' }).click();
  await page.getByRole('menuitemradio', { name: 'Zoom', exact: true }).click();
  const near = (await viewOf(workbench)).zoom;
  await page.mouse.move(at.x, at.y);
  await page.mouse.wheel(0, 100);
  await expect.poll(async () => (await viewOf(workbench)).zoom).toBeLessThan(near * 0.98);
  const shownAt = async (): Promise<number> =>
    Number.parseInt((await page.getByRole('status', { name: 'Zoom' }).textContent()) ?? '', 10);
  const figure = await restOf(workbench.figure());
  const first = await shownAt();
  await page.mouse.move(figure.x, figure.y);
  await page.mouse.wheel(0, -100);
  await expect.poll(shownAt).toBeGreaterThan(first);
  const master = await restOf(workbench.drawn(/^alice,/).first());
  await dragTo(page, figure, { x: figure.x + 50, y: figure.y - 30 });
  const moved = await restOf(workbench.drawn(/^alice,/).first());
  expect([Math.round(moved.x - master.x), Math.round(moved.y - master.y)]).toEqual([50, -30]);
  await page.getByRole('button', { name: 'Preferences' }).click();
  await page.getByRole('menuitemradio', { name: 'Comfortable' }).click();
  await page.reload();
  await page.getByRole('button', { name: 'Preferences' }).click();
  await expect(page.getByRole('menuitemradio', { name: 'Zoom', exact: true })).toBeChecked();
  await expect(page.getByRole('menuitemradio', { name: 'Comfortable' })).toBeChecked();
  await page.keyboard.press('Escape');
  const item = await workbench.palette('server').boundingBox();
  expect(item?.height).toBeGreaterThan(36);
});

test('Space or the middle button moves the view, and nothing else @full', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  const at = await restOf(workbench.box(/^alice, Server/));
  const grip = { x: at.x, y: at.top + 8 };
  const before = await viewOf(workbench);
  await page.mouse.move(grip.x, grip.y);
  await page.keyboard.down('Space');
  await dragTo(page, grip, { x: grip.x + 50, y: grip.y + 30 });
  await page.keyboard.up('Space');
  await expect.poll(async () => (await viewOf(workbench)).x - before.x).toBeCloseTo(50, 0);
  await page.mouse.move(grip.x + 50, grip.y + 30);
  await page.mouse.down({ button: 'middle' });
  await page.mouse.move(grip.x + 20, grip.y + 10, { steps: 5 });
  await page.mouse.up({ button: 'middle' });
  await expect.poll(async () => (await viewOf(workbench)).x - before.x).toBeCloseTo(20, 0);
  await expect(workbench.part(testIds.undo)).toHaveAccessibleName(/Start from/);
});

test('the view follows the pane and the design, and shows all beside its tools', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  const network = workbench.box(/^ring, Network/);
  const tools = page.getByRole('toolbar', { name: 'Canvas controls' });
  const isFree = async (): Promise<boolean> => {
    const [box, bar] = [await network.boundingBox(), await tools.boundingBox()];
    return box !== null && bar !== null && box.y + box.height <= bar.y;
  };
  await expect.poll(isFree).toBe(true);
  const small = (await viewOf(workbench)).zoom;
  await page.setViewportSize({ width: 1920, height: 1400 });
  await expect.poll(async () => (await viewOf(workbench)).zoom).toBeGreaterThan(small * 1.1);
  await expect.poll(isFree).toBe(true);

  await page.getByRole('button', { name: 'Zoom out' }).first().click();
  await expect.poll(async () => (await viewOf(workbench)).zoom).toBeLessThan(1);
  const chosen = (await viewOf(workbench)).zoom;
  await page.clock.install();
  const pane = page.locator('.react-flow__pane');
  const wide = (await pane.boundingBox())?.width;
  await page.setViewportSize({ width: 1600, height: 1200 });
  await expect.poll(async () => (await pane.boundingBox())?.width).not.toBe(wide);
  await waitForFrames(page, 2);
  // Past the delay after which a resized view would be fitted.
  await page.clock.runFor(300);
  expect((await viewOf(workbench)).zoom).toBe(chosen);

  await page.getByRole('button', { name: 'Templates' }).click();
  await page.getByRole('menuitem', { name: /^NAS/ }).first().click();
  await expect.poll(async () => (await viewOf(workbench)).zoom).toBeGreaterThan(chosen * 1.05);
});

test('a frame that begins at the edge does not move the view @full', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  await restOf(workbench.box(/^alice, Server/));
  const from = await emptyCorner(page);
  const before = await viewOf(workbench);
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(from.x + 5, from.y + 5, { steps: 3 });
  // Auto-panning would move the view on every frame.
  await waitForFrames(page, 12);
  await page.mouse.move(from.x + 200, from.y + 200, { steps: 5 });
  expect(await viewOf(workbench)).toEqual(before);
  await page.mouse.up();
});

test('keys zoom and fit what has the focus: the canvas, or the figure, which may have the full screen @full', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('NAS');
  const server = workbench.drawn(/^Kolab Server 1/).first();
  const width = async (): Promise<number> => (await server.boundingBox())?.width ?? 0;
  await workbench.box(/^Kolab Server 1, Server/).focus();
  const [figure, canvas] = [await width(), (await viewOf(workbench)).zoom];
  await page.keyboard.press('+');
  await expect.poll(async () => (await viewOf(workbench)).zoom).toBeGreaterThan(canvas * 1.1);
  expect(await width()).toBe(figure);
  const shown = (await viewOf(workbench)).zoom;
  await server.focus();
  await page.keyboard.press('+');
  await expect.poll(width).toBeGreaterThan(figure * 1.1);
  await page.keyboard.press('1');
  await expect.poll(width).toBeCloseTo(figure, 0);
  await page.keyboard.press('f');
  await expect.poll(width).toBeGreaterThan(figure * 1.1);
  const large = await width();
  await page.keyboard.press('-');
  await expect.poll(width).toBeLessThan(large * 0.9);
  await page.keyboard.press('f');
  expect((await viewOf(workbench)).zoom).toBe(shown);
});
