import { testIds } from '../src/app/ui/testIds.ts';
import { isFull } from '../tests/support/full.ts';
import { corruptSavedDesign } from './support/browserStore.ts';
import { example } from './support/examples.ts';
import { BROKEN, openFindings } from './support/findings.ts';
import { at, expect, test, Workbench } from './support/workbench.ts';

test('axe reports no violation on any screen, in any theme @fresh @full', async ({ workbench, page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const dialog = page.getByRole('dialog');
  await page.getByRole('region', { name: 'Tour' }).getByRole('button', { name: 'Take the tour' }).click();
  await expect(workbench.part(testIds.tour)).toBeVisible();
  await workbench.expectAccessibleInAllLooks(at(testIds.tour));
  await workbench.part(testIds.tour).press('Escape');

  await openFindings(workbench, BROKEN);
  await page.keyboard.press('F8');
  await page.keyboard.press('f');
  await expect(workbench.part(testIds.fixPreview)).toBeVisible();
  await workbench.expectAccessibleInAllLooks(at(testIds.fixPreview));
  await page.keyboard.press('Escape');
  await workbench.openDesign(example('drbd-cross-link'));
  await workbench.box(/^alice, Server/).press('Control+g');
  await expect(workbench.part(testIds.targets)).toBeVisible();
  await workbench.expectAccessibleInAllLooks(at(testIds.targets));
  await page.keyboard.press('Escape');
  await workbench.openTab('Simulation');
  await workbench.part(testIds.failure).getByRole('button', { name: 'Simulate failure', exact: true }).click();
  await expect(workbench.failureSteps().first()).toBeVisible();
  await page.getByRole('button', { name: 'Legend' }).click();
  await workbench.expectAccessibleInAllLooks();
  await page.getByRole('button', { name: 'Describe' }).click();
  await expect(dialog.getByRole('listitem').first()).toBeVisible();
  await workbench.expectAccessibleInAllLooks();
  await page.keyboard.press('Escape');
  await workbench.openTab('DOT');
  await workbench.expectAccessibleInAllLooks(at(testIds.dotText));
  await workbench.openTab('Files');
  await workbench.openBundleFile('README.md');
  await expect(workbench.part(testIds.fileText)).toContainText('#');
  await workbench.expectAccessibleInAllLooks(at(testIds.files));

  await workbench.openExport();
  await dialog.getByLabel('Open read-only').check();
  await dialog.getByRole('button', { name: 'Copy link' }).click();
  await expect(dialog.getByRole('status')).toContainText('to the clipboard');
  await page.keyboard.press('Escape');
  const viewer = await page.evaluate(() => navigator.clipboard.readText());
  await page.evaluate((hash) => location.assign(hash), new URL(viewer).hash);
  await expect(dialog).toHaveAccessibleName('Open a shared design');
  await workbench.expectAccessibleInAllLooks();
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Designs' }).click();
  await expect(workbench.part(testIds.keptDesigns)).toBeVisible();
  await workbench.expectAccessibleInAllLooks(at(testIds.keptDesigns));
  await workbench.waitUntilSaved();

  const second = new Workbench(await context.newPage());
  await second.open();
  await expect(second.part(testIds.banners)).toContainText('another tab');
  await second.expectAccessibleInAllLooks(at(testIds.banners));
  await second.page.goto(viewer);
  await expect(second.figure()).toBeVisible();
  await second.expectAccessibleInAllLooks();
  await second.page.close();

  await corruptSavedDesign(page);
  await page.reload();
  await expect(dialog).toHaveAccessibleName('Cannot open the saved design');
  await expect(dialog).toContainText('is intact');
  await workbench.expectAccessibleInAllLooks();
});

test('dragging a file over the page shows the drop zone, and lines are labeled by their ends', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  await expect(workbench.drawn('DRBD kolab, protocol C, alice to bob')).toHaveCount(1);
  await workbench.part(testIds.diagram).evaluate((diagram) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([''], 'x.json'));
    diagram.dispatchEvent(new DragEvent('dragover', { dataTransfer, bubbles: true, cancelable: true }));
  });
  await expect(page.getByText('Drop a design, configuration files, a list of hosts or a DOT graph')).toBeVisible();
  if (isFull) await workbench.expectAccessibleInAllLooks();
});
