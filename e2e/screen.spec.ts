import { testIds } from '../src/app/ui/testIds.ts';
import { expect, test } from './support/workbench.ts';

const WINDOW = { width: 1280, height: 720 };

test.use({ viewport: WINDOW });

test('the diagram has half of a small window, and the drawer opens on demand', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  const area = async (): Promise<number> => {
    const box = await workbench.part(testIds.drawingArea).boundingBox();
    return ((box?.width ?? 0) * (box?.height ?? 0)) / (WINDOW.width * WINDOW.height);
  };
  await expect.poll(area).toBeGreaterThanOrEqual(0.5);
  expect((await page.getByRole('region', { name: 'Inspector' }).boundingBox())?.height).toBeGreaterThan(640);

  const panel = page.getByRole('tabpanel');
  await page.getByRole('tab', { name: 'Findings' }).focus();
  await page.keyboard.press('ArrowRight');
  await expect(page.getByRole('tab', { name: 'Simulation' })).toBeFocused();
  await expect(panel).toHaveCount(0);
  await page.keyboard.press('Enter');
  await expect(workbench.part(testIds.failure)).toBeInViewport();
  await expect.poll(area).toBeLessThan(0.4);
  await page.getByRole('button', { name: 'Close panel' }).press('Enter');
  await expect(panel).toHaveCount(0);
  await expect(page.getByRole('tab', { name: 'Simulation' })).toBeFocused();
  await expect.poll(area).toBeGreaterThanOrEqual(0.5);

  await workbench.part(testIds.findingsCount).click();
  await expect(workbench.part(testIds.finding).first()).toBeInViewport();
  await page.getByRole('separator', { name: 'Diagram height' }).press('End');
  await expect(panel).toHaveCount(0);
});

test('the search of the palette finds items in folded groups', async ({ workbench, page }) => {
  await workbench.forgetPreferences();
  await workbench.startEmpty();
  const items = workbench.part(testIds.palette).getByRole('button');
  const total = await items.count();
  await workbench.palette('server').press('ArrowUp');
  const search = page.getByRole('searchbox', { name: 'Search the palette' });
  await expect(search).toBeFocused();
  await page.keyboard.type('gluster');
  await expect(items).toHaveText(['GlusterFS volume']);
  await search.fill('xyzzy');
  await expect(workbench.part(testIds.palette)).toContainText('No matching elements.');
  await workbench.expectAccessible(testIds.palette);
  await search.fill('rack');
  await page.keyboard.press('Enter');
  await expect(workbench.part(testIds.undo)).toHaveAccessibleName(/rack/);
  await page.keyboard.press('Escape');
  await expect(items).toHaveCount(total);
});

test('the focus never moves by itself to a control that deletes', async ({ workbench, page }) => {
  await workbench.startEmpty();
  await workbench.palette('server').click();
  await workbench.palette('server').click();
  const inspector = workbench.part(testIds.inspector);
  const expectHarmlessFocus = async (): Promise<void> => {
    await expect(page.locator(':focus')).toHaveCount(1);
    await expect(page.locator(':focus')).not.toHaveAccessibleName(/^(Delete|Remove)/);
  };
  for (const name of [/^Add a data disk to bob/, /^Replicate .* on alice$/, /^Mount r0 on bob/]) {
    const step = inspector.getByRole('region', { name: 'Next steps' }).getByRole('button', { name });
    await step.first().press('Enter');
    await expect(step).toHaveCount(0);
    await expectHarmlessFocus();
  }

  const rows = inspector.getByRole('group', { name: 'Extra meta attributes', includeHidden: true });
  await inspector
    .locator('details', { has: page.getByText('Extra meta attributes') })
    .locator('summary')
    .click();
  await rows.getByRole('button', { name: 'Add row' }).click();
  await rows.getByRole('button', { name: 'Add row' }).click();
  await rows.getByRole('button', { name: 'Remove row 1' }).press('Enter');
  await expect(rows.getByRole('button', { name: /^Remove row/ })).toHaveCount(1);
  await expectHarmlessFocus();

  // Elements of different types share no field.
  await workbench.part(testIds.outline).getByRole('treeitem').first().press('ControlOrMeta+a');
  await page.keyboard.press('Alt+Enter');
  await expect(inspector.locator(':focus')).toHaveCount(1);
  await expectHarmlessFocus();
});

test('the next steps of the inspector build a mounted DRBD pair', async ({ workbench, page }) => {
  await workbench.startEmpty();
  await workbench.palette('server').click();
  await workbench.palette('server').click();
  const steps = page.getByRole('region', { name: 'Next steps' });
  await steps.getByRole('button', { name: 'Add a data disk to bob' }).click();
  await steps.getByRole('button', { name: /^Replicate .* on alice$/ }).click();
  await steps
    .getByRole('button', { name: /^Mount r0 on bob/ })
    .first()
    .click();
  await steps.getByRole('button', { name: 'More actions' }).click();
  await page.getByRole('menuitem', { name: 'Add element…' }).click();
  await workbench
    .part(testIds.targets)
    .getByRole('button', { name: /^PostgreSQL/ })
    .click();
  await expect(workbench.drawn(/^PostgreSQL/).first()).toBeInViewport();
  await expect(workbench.drawn(/^Data Disk, .*(Primary|Secondary)/)).toHaveCount(2);
});

test('the outline uses the role names of the Kolab look', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  const outline = workbench.part(testIds.outline);
  await expect(outline.getByRole('treeitem', { name: /^bob, passive, Server/ })).toBeVisible();
  await expect(outline).toContainText('Secondary');
  await expect(page.getByRole('main')).not.toContainText(/Master|Slave/);
  await workbench.chooseKolabLook();
  await expect(workbench.figure()).toContainText('Slave');
  await expect(outline.getByRole('treeitem', { name: /^bob, Slave, Server/ })).toBeVisible();
  await expect(outline).not.toContainText(/active|passive|Primary|Secondary/);
});
