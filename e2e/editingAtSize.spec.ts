import { testIds } from '../src/app/ui/testIds.ts';
import { example, manyPairs } from './support/examples.ts';
import { dragTo, restOf } from './support/gestures.ts';
import { at, expect, test } from './support/workbench.ts';

function withClusters(design) {
  const hiddenLayers = design.view.hiddenLayers.filter((layer) => layer !== 'clusters');
  return { ...design, view: { ...design.view, hiddenLayers } };
}

test('among 500 elements one server is dragged to another cluster and renamed, and a frame selects two clusters', async ({
  workbench,
  page,
}) => {
  const design = withClusters(manyPairs(16));
  expect(Object.keys(design.elements).length).toBeGreaterThan(500);
  await workbench.openDesign(design);
  await workbench.part(testIds.diagram).getByRole('button', { name: 'Fit diagram' }).click();
  await expect(workbench.drawn(/^DRBD \w+, protocol/)).toHaveCount(16);
  const server = workbench.box(/^alice7, Server/);
  const from = await restOf(server);
  await dragTo(page, { x: from.x, y: from.top + 3 }, await restOf(workbench.box(/^kolab9, Cluster/)));
  await expect(workbench.part(testIds.undo)).toHaveAccessibleName('Undo: Move alice7 from kolab7 to kolab9');
  await expect(server).toHaveAccessibleName(/in kolab9/);
  await page.keyboard.press('Control+z');
  await expect(server).toHaveAccessibleName(/in kolab7/);

  const pair = [0, 1].map((nth) => workbench.box(new RegExp(`^kolab${nth}, Cluster`)));
  await page.getByRole('button', { name: 'Fit diagram' }).click();
  await restOf(pair[0]!);
  const [first, last] = [await pair[0]!.boundingBox(), await pair[1]!.boundingBox()];
  if (!first || !last) throw new Error('The clusters are not shown.');
  const corner = { x: first.x - 4, y: first.y - 4 };
  await dragTo(page, corner, { x: last.x + last.width + 4, y: last.y + last.height + 2 });
  for (const cluster of pair) await expect(cluster).toHaveAttribute('aria-pressed', 'true');
  await expect(workbench.box(/^kolab2, Cluster/)).toHaveAttribute('aria-pressed', 'false');
  await expect(workbench.part(testIds.inspector)).toContainText(/\d+ elements selected/);

  await page.keyboard.press('Escape');
  const header = await restOf(server);
  await page.mouse.click(header.x, header.top + 3);
  const name = workbench.part(testIds.inspector).getByRole('textbox', { name: 'Name', exact: true });
  await name.press('End');
  await name.pressSequentially('-east');
  await expect(workbench.figure()).toContainText('alice7-east');
  await workbench.part(testIds.undo).click();
  await expect(workbench.figure()).not.toContainText('alice7-east');
});

test('a large diagram renders only what is in view, and keeps the focused box and reaches the others @full', async ({
  workbench,
  page,
}) => {
  await workbench.openDesign(withClusters(manyPairs(30)));
  await page.getByRole('button', { name: 'Fit diagram' }).click();
  const clusters = workbench.box(/^kolab\d+, Cluster/);
  await expect(clusters).toHaveCount(30);
  const first = workbench.box(/^kolab0, Cluster/);
  await first.focus();
  const diagram = workbench.part(testIds.diagram);
  for (let step = 0; step < 8; step += 1) await diagram.getByRole('button', { name: 'Zoom in' }).dispatchEvent('click');
  await expect.poll(() => clusters.count()).toBeLessThan(15);
  await expect(first).not.toBeInViewport();
  await expect(first).toBeFocused();
  await page.keyboard.press('End');
  const focused = diagram.locator('[data-element]:focus');
  await expect(focused).toHaveAccessibleName(/^DRBD kolab29/);
  await expect(focused).toBeInViewport();
  await diagram.getByRole('button', { name: 'Fit diagram' }).click();
  await expect(clusters).toHaveCount(30);
});

test('findings are marked on a small screen, and a 4K screen is used @full', async ({ workbench, page }) => {
  await page.setViewportSize({ width: 1180, height: 820 });
  await workbench.openDesign(example('san', { 'service-imap': { dataPath: '/elsewhere' } }));
  await workbench.showLayers();
  await expect(
    workbench.figure().locator(`${at(testIds.findingsBadge)}[data-badge="box service-imap"]`),
  ).toBeInViewport();
  const small = (await workbench.view()).zoom;
  await page.setViewportSize({ width: 3840, height: 2300 });
  await expect.poll(async () => (await workbench.view()).zoom).toBeGreaterThan(1.5 * small);
  await expect(workbench.drawn(/^LUN 0/).first()).toBeInViewport();
});
