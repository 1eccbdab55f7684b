import type { Page } from '@playwright/test';
import { testIds } from '../src/app/ui/testIds.ts';
import { example, inWorkbench } from './support/examples.ts';
import { restOf } from './support/gestures.ts';
import { expect, test } from './support/workbench.ts';

/** The ground of the figure in light colours. */
const PAPER = '#ffffff';

/** Notes how long each movement of the figure takes, in milliseconds. */
async function watchMovements(page: Page): Promise<() => Promise<number[]>> {
  await page.evaluate(() => {
    const page = window as unknown as { movements: number[] };
    page.movements = [];
    const { animate } = Element.prototype;
    Element.prototype.animate = function (frames, options) {
      if (typeof options === 'object') page.movements.push(Number(options.duration));
      return animate.call(this, frames, options);
    };
  });
  return () => page.evaluate(() => (window as unknown as { movements: number[] }).movements.splice(0));
}

test('the line and frame styles are saved with the design and apply to exports', async ({ workbench, page }) => {
  await workbench.openDesign(inWorkbench('drbd-two-sites'));
  const frame = workbench
    .drawn(/^Groupware/)
    .locator('rect')
    .last();
  // With the networks, some lines have corners.
  await workbench.part(testIds.inspector).getByLabel('Preset', { exact: true }).selectOption('Everything');
  await expect(frame).not.toHaveAttribute('fill', PAPER);
  await expect.poll(() => workbench.bow()).toBeGreaterThan(2);
  await workbench.part(testIds.inspector).getByLabel('Line style').selectOption('Straight');
  await expect.poll(() => workbench.bow()).toBeLessThan(0.1);
  await workbench.part(testIds.inspector).getByLabel('Frame style').selectOption('Outlined');
  await expect(frame).toHaveAttribute('fill', PAPER);
  await workbench.openExport();
  await page.getByRole('dialog').getByLabel('Diagram style').selectOption('Graphviz');
  const { bytes } = await workbench.exportAs('DOT');
  expect(bytes.toString()).toContain('splines=line');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Control+z');
  await page.keyboard.press('Control+z');
  await expect(frame).not.toHaveAttribute('fill', PAPER);
  await expect.poll(() => workbench.bow()).toBeGreaterThan(2);
  await workbench.part(testIds.inspector).getByLabel('Line style').focus();
  await page.keyboard.press('s');
  await expect.poll(() => workbench.bow()).toBeLessThan(0.1);
});

test('a new layout is animated briefly, unless reduced motion is preferred', async ({ workbench, page }) => {
  await workbench.startFrom('SAN');
  const movements = await watchMovements(page);
  const show = async (view: string): Promise<void> => {
    const before = await workbench.drawn(/^LUN 0,/).boundingBox();
    await workbench.part(testIds.inspector).getByLabel('Preset', { exact: true }).selectOption(view);
    await expect.poll(() => workbench.drawn(/^LUN 0,/).boundingBox()).not.toEqual(before);
  };
  await show('everything');
  await restOf(workbench.drawn(/^LUN 0,/));
  expect(await movements()).toEqual([]);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await show('storage');
  // The movements start in the next frame.
  const glides = [];
  await expect.poll(async () => glides.push(...(await movements()))).toBeGreaterThan(3);
  expect(Math.max(...glides)).toBeLessThanOrEqual(300);
});

test('an element of the diagram has a menu, by pointer and by key @full', async ({ workbench, page }) => {
  await workbench.startFrom('NAS');
  const menu = page.getByRole('menu', { name: 'Actions for NFS Mount' });
  await workbench
    .drawn(/^NFS Mount,/)
    .first()
    .click({ button: 'right' });
  await expect(menu).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(menu).toHaveCount(0);
  await workbench
    .drawn(/^NFS Mount,/)
    .first()
    .press('Shift+F10');
  await expect(menu).toBeVisible();
});

test('a layout that failed can be tried again @fresh @full', async ({ workbench, page }) => {
  await page.route(/layoutWorker/, (route) => route.abort());
  await page.reload();
  // No template has these links, so Graphviz has to rank them.
  const design = example('nas');
  const boxes = [...'abcde'].map((id, order, ids) => [
    id,
    { id, type: 'box', name: id, icon: 'none', order, callsIds: ids.slice(order + 1) },
  ]);
  await workbench.openDesign({
    ...design,
    elements: { ...design.elements, ...Object.fromEntries(boxes) },
    view: { ...design.view, hiddenLayers: [] },
  });
  const again = workbench.part(testIds.diagram).getByRole('button', { name: 'Try again' });
  await expect(again).toBeVisible();
  await page.unroute(/layoutWorker/);
  // The worker that stands by was started while none could be, so that one more try may fail.
  await expect(async () => {
    if (await again.isVisible()) await again.click();
    await expect(workbench.drawn(/^NFS Mount,/).first()).toBeVisible({ timeout: 1_000 });
  }).toPass();
  await expect(again).toHaveCount(0);
});

test('the wheel pans the diagram, and with Ctrl it zooms at the pointer', async ({ workbench, page }) => {
  await workbench.startFrom('NAS');
  const server = workbench.drawn(/^Kolab Server 1/).first();
  const before = await restOf(server);
  const { width } = (await server.boundingBox())!;
  await page.mouse.move(before.x, before.y);
  await page.mouse.wheel(0, 40);
  await expect.poll(async () => Math.round((await restOf(server)).y - before.y)).toBe(-40);
  expect((await server.boundingBox())?.width).toBeCloseTo(width, 0);
  const from = await restOf(server);
  await page.mouse.move(from.x, from.y);
  await page.keyboard.down('Control');
  await page.mouse.wheel(0, -100);
  await page.keyboard.up('Control');
  await expect.poll(async () => (await server.boundingBox())?.width).toBeGreaterThan(width * 1.05);
  const now = await restOf(server);
  expect(Math.hypot(now.x - from.x, now.y - from.y), 'what is under the pointer stays there').toBeLessThan(2);

  await page.mouse.wheel(0, 2_000);
  await expect(server).not.toBeInViewport();
  await workbench
    .part(testIds.outline)
    .getByRole('treeitem', { name: /^Kolab Server 1,.* Server/ })
    .click();
  await expect(server, 'what is selected elsewhere is brought back').toBeInViewport();
});
