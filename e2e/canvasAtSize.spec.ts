import { testIds } from '../src/app/ui/testIds.ts';
import { example, manyPairs } from './examples.ts';
import { dragTo, restOf } from './gestures.ts';
import { at, expect, test } from './workbench.ts';

test('among 500 elements one server is dragged to another cluster, and a frame selects four clusters @full', async ({
  workbench,
  page,
}) => {
  const design = manyPairs(16);
  expect(Object.keys(design.elements).length).toBeGreaterThan(500);
  await workbench.openDesign(design);
  await workbench.part(testIds.diagram).getByRole('button', { name: 'Fit diagram' }).click();
  await expect(workbench.drawn(/^DRBD \w+, protocol/)).toHaveCount(16);
  const server = workbench.box(/^alice7, Server/);
  const from = await restOf(server);
  await dragTo(page, { x: from.x, y: from.top + 3 }, await restOf(workbench.box(/^kolab9, Cluster/)));
  await expect(workbench.part(testIds.undo)).toHaveAccessibleName('Undo: Move alice7 from kolab7 to kolab9');
  await expect(server).toHaveAccessibleName(/^alice7, Server in kolab9/);
  await page.keyboard.press('Control+z');
  await expect(server).toHaveAccessibleName(/^alice7, Server in kolab7/);

  const column = [12, 13, 14, 15].map((pair) => workbench.box(new RegExp(`^kolab${pair}, Cluster`)));
  await restOf(column[0]!);
  const [first, last] = [await column[0]!.boundingBox(), await column[3]!.boundingBox()];
  if (!first || !last) throw new Error('The clusters are not shown.');
  const corner = { x: first.x + first.width + 4, y: first.y - 4 };
  await dragTo(page, corner, { x: last.x - 4, y: last.y + last.height + 2 });
  for (const cluster of column) await expect(cluster).toHaveAttribute('aria-pressed', 'true');
  await expect(workbench.box(/^kolab11, Cluster/)).toHaveAttribute('aria-pressed', 'false');
  await expect(workbench.part(testIds.inspector)).toContainText(/\d+ elements selected/);
});

test('a large canvas renders only what is in view, and keeps the focused box and reaches the others', async ({
  workbench,
  page,
}) => {
  await workbench.openDesign(manyPairs(16));
  const clusters = workbench.box(/^kolab\d+, Cluster/);
  await expect(clusters).toHaveCount(16);
  const first = workbench.box(/^kolab0, Cluster/);
  await first.focus();
  const canvas = workbench.part(testIds.canvas);
  for (let step = 0; step < 8; step += 1) await canvas.getByRole('button', { name: 'Zoom in' }).dispatchEvent('click');
  await expect.poll(() => clusters.count()).toBeLessThan(8);
  await expect(first).not.toBeInViewport();
  await expect(first).toBeFocused();
  await page.keyboard.press('End');
  const focused = canvas.locator('[data-element]:focus');
  await expect(focused).toHaveAccessibleName(/, Network/);
  await expect(focused).toBeInViewport();
  await canvas.getByRole('button', { name: 'Zoom to fit' }).click();
  await expect(clusters).toHaveCount(16);
});

test('findings are marked on a small canvas, and a 4K screen is used @full', async ({ workbench, page }) => {
  await page.setViewportSize({ width: 1180, height: 820 });
  await workbench.openDesign(example('san', { 'service-imap': { dataPath: '/elsewhere' } }));
  await expect(workbench.box(/^IMAP/).getByText('/elsewhere')).toBeHidden();
  await expect(workbench.box(/^IMAP/).locator(at(testIds.findingsBadge))).toBeVisible();
  await page.setViewportSize({ width: 3840, height: 2160 });
  await expect(workbench.box(/^IMAP/).getByText('/elsewhere')).toBeInViewport();
  await expect(workbench.drawn(/^LUN 0/).first()).toBeInViewport();
});
