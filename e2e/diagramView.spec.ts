import { testIds } from '../src/app/ui/testIds.ts';
import { waitForFrames } from './support/frames.ts';
import { dragTo, emptyCorner, restOf } from './support/gestures.ts';
import { expect, test } from './support/workbench.ts';

test('the pan tool moves the view from any point, and the wheel follows the preference', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  const alice = workbench.box(/^alice, Server/);
  const at = await restOf(alice);
  await page.keyboard.press('Alt+Shift+H');
  await expect(page.getByRole('button', { name: 'Pan tool: drag to move the view' })).toHaveAttribute(
    'aria-pressed',
    'true',
  );
  const before = await workbench.view();
  await dragTo(page, { x: at.x, y: at.top + 8 }, { x: at.x + 60, y: at.top + 48 });
  await expect.poll(async () => (await workbench.view()).x - before.x).toBeCloseTo(60, 0);
  await workbench.expectUnedited();
  await page.keyboard.press('Alt+Shift+V');
  await expect(page.getByRole('button', { name: 'Pan tool: drag to move the view' })).toHaveAttribute(
    'aria-pressed',
    'false',
  );

  await page.mouse.move(at.x, at.y);
  const still = await workbench.view();
  await page.mouse.wheel(0, 50);
  await expect.poll(async () => (await workbench.view()).y).toBeLessThan(still.y - 20);
  expect((await workbench.view()).zoom).toBe(still.zoom);
  for (const key of ['Alt', 'Control']) {
    const from = await restOf(alice);
    const { zoom } = await workbench.view();
    await page.mouse.move(from.x, from.y);
    await page.keyboard.down(key);
    await page.mouse.wheel(0, -100);
    await page.keyboard.up(key);
    await expect.poll(async () => (await workbench.view()).zoom).toBeGreaterThan(zoom * 1.02);
    const now = await restOf(alice);
    expect(Math.hypot(now.x - from.x, now.y - from.y), 'what is under the pointer stays there').toBeLessThan(2);
  }

  await page.getByRole('button', { name: 'Preferences' }).click();
  await page.getByRole('menuitemradio', { name: 'Zoom', exact: true }).click();
  const near = (await workbench.view()).zoom;
  await page.mouse.move(at.x, at.y);
  await page.mouse.wheel(0, 100);
  await expect.poll(async () => (await workbench.view()).zoom).toBeLessThan(near * 0.98);
  const shownAt = async (): Promise<number> =>
    Number.parseInt((await page.getByRole('status', { name: 'Zoom' }).textContent()) ?? '', 10);
  const figure = await restOf(workbench.figure());
  const first = await shownAt();
  await page.mouse.move(figure.x, figure.y);
  await page.mouse.wheel(0, -100);
  await expect.poll(shownAt).toBeGreaterThan(first);
  const dense = (await workbench.palette('server').boundingBox()).height;
  await page.getByRole('button', { name: 'Preferences' }).click();
  await page.getByRole('menuitemradio', { name: 'Comfortable' }).click();
  await workbench.reloadInFullRun();
  await page.getByRole('button', { name: 'Preferences' }).click();
  await expect(page.getByRole('menuitemradio', { name: 'Zoom', exact: true })).toBeChecked();
  await expect(page.getByRole('menuitemradio', { name: 'Comfortable' })).toBeChecked();
  await page.keyboard.press('Escape');
  const item = await workbench.palette('server').boundingBox();
  expect(item?.height).toBeGreaterThan(dense + 4);
});

test('Space or the middle button moves the view, and nothing else', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  const at = await restOf(workbench.box(/^alice, Server/));
  const grip = { x: at.x, y: at.top + 8 };
  const before = await workbench.view();
  await page.mouse.move(grip.x, grip.y);
  await page.keyboard.down('Space');
  await dragTo(page, grip, { x: grip.x + 50, y: grip.y + 30 });
  await page.keyboard.up('Space');
  await expect.poll(async () => (await workbench.view()).x - before.x).toBeCloseTo(50, 0);
  await page.mouse.move(grip.x + 50, grip.y + 30);
  await page.mouse.down({ button: 'middle' });
  await page.mouse.move(grip.x + 20, grip.y + 10, { steps: 5 });
  await page.mouse.up({ button: 'middle' });
  await expect.poll(async () => (await workbench.view()).x - before.x).toBeCloseTo(20, 0);
  await workbench.expectUnedited();
});

test('the view follows the pane until it is moved, and fits the next design', async ({ workbench, page }) => {
  await workbench.startWithAllLayers('SAN');
  const array = workbench.box(/^SAN Array, /);
  await expect(array).toBeInViewport({ ratio: 1 });
  const small = (await workbench.view()).zoom;
  await page.setViewportSize({ width: 1920, height: 1400 });
  await expect.poll(async () => (await workbench.view()).zoom).toBeGreaterThan(small * 1.1);
  await expect(array).toBeInViewport({ ratio: 1 });

  const fitted = (await workbench.view()).zoom;
  await page.getByRole('button', { name: 'Zoom out' }).first().click();
  await expect.poll(async () => (await workbench.view()).zoom).toBeLessThan(fitted);
  const chosen = (await workbench.view()).zoom;
  const pane = workbench.part(testIds.drawingArea);
  const wide = (await pane.boundingBox())?.width;
  await page.setViewportSize({ width: 1600, height: 1200 });
  await expect.poll(async () => (await pane.boundingBox())?.width).not.toBe(wide);
  await waitForFrames(page, 2);
  expect((await workbench.view()).zoom).toBe(chosen);

  await workbench.switchToTemplate('NAS');
  await expect.poll(async () => (await workbench.view()).zoom).toBeGreaterThan(chosen * 1.05);
});

test('a frame that begins at the edge does not move the view', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  await restOf(workbench.box(/^alice, Server/));
  const from = await emptyCorner(page);
  const before = await workbench.view();
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(from.x + 5, from.y + 5, { steps: 3 });
  // Auto-panning would move the view on every frame.
  await waitForFrames(page, 12);
  await page.mouse.move(from.x + 200, from.y + 200, { steps: 5 });
  expect(await workbench.view()).toEqual(before);
  await page.mouse.up();
});

test('keys zoom and fit the diagram, also in full screen', async ({ workbench, page }) => {
  await workbench.startWithAllLayers('NAS');
  const zoom = async () => (await workbench.view()).zoom;
  await workbench.box(/^Kolab Server 1, Server/).focus();
  const fitted = await zoom();
  await page.keyboard.press('+');
  await expect.poll(zoom).toBeGreaterThan(fitted * 1.1);
  await page.keyboard.press('Shift+Digit1');
  await expect.poll(zoom).toBeCloseTo(fitted, 2);
  await page.keyboard.press('Alt+Shift+F');
  await expect.poll(zoom).toBeGreaterThan(fitted * 1.05);
  const large = await zoom();
  await page.keyboard.press('-');
  await expect.poll(zoom).toBeLessThan(large * 0.9);
});
