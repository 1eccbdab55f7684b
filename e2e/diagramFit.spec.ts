import { testIds } from '../src/app/ui/testIds.ts';
import { dragTo, restOf, titleOf } from './support/gestures.ts';
import { expect, test, type Workbench } from './support/workbench.ts';

/** The empty canvas between the drawing and the nearest edge of its pane, in pixels. Negative if the drawing is cut off. */
function marginOf(workbench: Workbench): Promise<number> {
  return workbench.figure().evaluate((svg) => {
    const [pane, drawn] = [svg.getBoundingClientRect(), svg.querySelector('g')!.getBoundingClientRect()];
    return Math.min(drawn.left - pane.left, drawn.top - pane.top, pane.right - drawn.right, pane.bottom - drawn.bottom);
  });
}

/** The view is the one that the Fit button gives. That button is not pressed, because it would resume fitting. */
async function expectFitted(workbench: Workbench): Promise<void> {
  await workbench.diagramDrawn();
  await restOf(workbench.figure().locator('> g'));
  const [margin, { zoom }] = [await marginOf(workbench), await workbench.view()];
  expect(margin).toBeGreaterThan(16);
  if (zoom < 1.5) expect(margin).toBeLessThan(90);
}

async function dropAtBottom(workbench: Workbench, item: string): Promise<void> {
  const { x, y, width, height } = (await workbench.part(testIds.drawingArea).boundingBox())!;
  await dragTo(workbench.page, await restOf(workbench.palette(item)), { x: x + width / 2, y: y + height - 14 });
}

test('the diagram keeps fitting after drops, panels, styles and a smaller window @full', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  const bob = workbench.box(/^bob, Server/);
  await dragTo(page, await restOf(workbench.palette('disk-data')), await titleOf(bob));
  await expectFitted(workbench);
  await dropAtBottom(workbench, 'server');
  await expect(workbench.box(/^charlie, Server$/)).toBeVisible();
  await expectFitted(workbench);
  await workbench.openTab('Findings');
  await expectFitted(workbench);
  await workbench.showLayers();
  await expectFitted(workbench);
  await workbench.chooseStyle('Graphviz');
  await expectFitted(workbench);
  await workbench.chooseStyle('Workbench');
  await page.setViewportSize({ width: 1100, height: 800 });
  await expectFitted(workbench);
});

test('a panel does not cover a diagram that was moved, and Fit resumes fitting', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  const at = await restOf(workbench.box(/^bob, Server/));
  for (let step = 0; step < 3; step += 1) await page.getByRole('button', { name: 'Zoom out' }).click();
  await page.mouse.move(at.x, at.y);
  await page.mouse.wheel(0, -150);
  await restOf(workbench.box(/^bob, Server/));
  const { zoom } = await workbench.view();
  await workbench.openTab('Findings');
  await restOf(workbench.box(/^bob, Server/));
  expect(await marginOf(workbench)).toBeGreaterThan(0);
  expect((await workbench.view()).zoom).toBe(zoom);

  await page.getByRole('button', { name: 'Fit diagram' }).click();
  await dropAtBottom(workbench, 'server');
  await expect(workbench.box(/^charlie, Server$/)).toBeVisible();
  await expectFitted(workbench);
});
