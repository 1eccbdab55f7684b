import { testIds } from '../src/app/ui/testIds.ts';
import { example, manyPairs } from './support/examples.ts';
import { expect, test, Workbench } from './support/workbench.ts';

test('a large diagram has DOM only for what is in view, and the keyboard reaches all of it', async ({
  workbench,
  page,
}) => {
  await workbench.openDesign(manyPairs(100));
  const primaries = workbench.drawn(/^alice\d+,/);
  const last = workbench.drawn(/^DRBD kolab99, protocol/);
  await expect(workbench.drawn(/^alice4,/)).toBeAttached();
  expect(await primaries.count()).toBeLessThan(80);
  await expect(last).toHaveCount(0);

  await workbench.figure().locator('[tabindex="0"]').focus();
  await page.keyboard.press('ArrowLeft');
  await expect(last).toBeFocused();
  await expect(workbench.drawn(/^alice99,/)).toBeInViewport();
  await expect(workbench.drawn(/^alice0,/)).toHaveCount(0);

  // The focused item stays when it is moved out of view.
  await workbench.figure().hover();
  await page.mouse.wheel(-2000, 0);
  await expect(workbench.drawn(/^alice99,/)).toHaveCount(0);
  await expect(last).toBeFocused();
  await page.keyboard.press('ArrowRight');
  await expect(workbench.drawn(/^alice0,/)).toBeFocused();

  await page.getByRole('button', { name: 'Fit diagram' }).click();
  await expect(primaries).toHaveCount(100);
});

test('printing shows its progress, and reaches what is out of view @full', async ({ workbench, page }) => {
  await workbench.openDesign(manyPairs(6));
  await workbench.figure().hover();
  await page.mouse.wheel(0, 20_000);
  await expect(workbench.drawn(/^DRBD kolab0, protocol/)).not.toBeInViewport();
  await workbench.expectPrint(async () => {
    await page.keyboard.press('Control+p');
    await page.getByRole('progressbar').waitFor();
  });
  const printed = (await workbench.documentFigures()).join().match(/>DRBD kolab\d+</g);
  expect(new Set(printed).size).toBe(6);
});

test('in Workbench, a template and the last open design are drawn without Graphviz @fresh @full', async ({
  context,
}) => {
  // A tab of its own, because the blocked worker causes errors in the console.
  const tab = new Workbench(await context.newPage());
  const { page } = tab;
  await page.route(/layoutWorker/, (route) => route.abort());
  await tab.open();
  await tab.startFrom('SAN');
  await expect(tab.drawn(/^LUN 0/).first()).toBeVisible();
  await tab.waitUntilSaved();

  await page.unroute(/layoutWorker/);
  await page.reload();
  const saved = () => page.evaluate(() => localStorage.getItem('quorate-layouts'));
  await expect.poll(saved).toContain('digraph');
  const ofTemplate = await saved();
  await tab.openDesign({ ...example('nas'), view: { hiddenLayers: [], direction: 'LR', titles: 'names' } });
  const mount = tab.drawn(/^NFS Mount,/).first();
  await expect(mount).toBeVisible();
  const frame = await mount.locator('rect').first().getAttribute('x');
  await tab.waitUntilSaved();
  await expect.poll(saved).not.toBe(ofTemplate);

  await page.route(/layoutWorker/, (route) => route.abort());
  await page.reload();
  await expect(mount.locator('rect').first()).toHaveAttribute('x', frame ?? '');
  await expect(tab.part(testIds.diagram).getByRole('alert')).toHaveCount(0);
});
