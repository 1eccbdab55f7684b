import { testIds } from '../src/app/ui/testIds.ts';
import { everyNth, sample } from '../tests/support/full.ts';
import { at, expect, test } from './support/workbench.ts';

const TABS = ['Findings', 'DOT', 'Files'] as const;
const TEMPLATES = ['Kolab on all of them', 'DRBD, single-primary', 'DRBD, dual-primary', 'SAN', 'NAS', 'GlusterFS'];

test.describe('axe reports no violation in any theme', () => {
  test('on the start page and the empty diagram', async ({ workbench }) => {
    await workbench.expectAccessibleInAllLooks('html');
    await workbench.startEmpty();
    await workbench.expectAccessibleInAllLooks('[data-test="diagram"]');
  });

  test('on the tabs, with a selection and with a failure @full', async ({ workbench }) => {
    await workbench.startFrom('DRBD, cross-link');
    await workbench.expectAccessibleInAllLooks('html');
    await workbench.drawn(/^Data Disk, 50 GiB, .*Secondary/).click();
    await workbench.expectAccessibleInAllLooks(at(testIds.inspector));
    for (const tab of sample(TABS, everyNth(3, 1))) {
      await workbench.openTab(tab);
      await workbench.expectAccessibleInAllLooks('[role="tabpanel"]');
    }
    await workbench.openTab('Simulation');
    await workbench.part(testIds.failure).getByRole('button', { name: 'Simulate failure', exact: true }).click();
    await expect(workbench.failureSteps().first()).toBeVisible();
    await workbench.expectAccessibleInAllLooks('html');
  });

  for (const title of TEMPLATES) {
    test(`with the elements of ${title} @full`, async ({ workbench }) => {
      await workbench.startFrom(title);
      await workbench.expectAccessibleInAllLooks('html');
    });
  }
});

test('the editor is accessible on a narrow screen', async ({ workbench, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await workbench
    .part(testIds.start)
    .getByRole('button', { name: /^DRBD, cross-link/ })
    .click();
  for (const name of ['Diagram', 'Details']) {
    await page.getByRole('tab', { name }).first().click();
    await workbench.expectAccessibleInAllLooks();
  }
});

test('the narrow layout, as at 400% zoom, works by keyboard alone', async ({ workbench, page }) => {
  await page.setViewportSize({ width: 360, height: 500 });
  await workbench.preferWorkbench();
  await workbench
    .part(testIds.start)
    .getByRole('button', { name: /^DRBD, cross-link/ })
    .press('Enter');
  const tabs = page.getByRole('tablist', { name: 'Panels' });
  await tabs.getByRole('tab', { name: 'Diagram' }).press('ArrowRight');
  await expect(workbench.part(testIds.inspector)).toBeVisible();
  await page.keyboard.press('ArrowLeft');
  const disk = workbench.drawn(/^Data Disk, 50 GiB, .*Primary/);
  await workbench.editorLoaded();
  await disk.focus();
  await page.keyboard.press('Alt+m');
  await expect(workbench.part(testIds.menu)).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(disk).toBeFocused();
  await page.keyboard.press('Alt+l');
  await expect(workbench.part(testIds.targets)).toBeVisible();
  await page.keyboard.press('Escape');
  await page.keyboard.press('F8');
  await expect(workbench.currentFinding().locator(':focus')).toBeVisible();
  await page.keyboard.press('Enter');
  // The element of this finding is in a hidden layer, so the outline unfolds.
  await expect(workbench.part(testIds.outline).locator(':focus')).toBeInViewport();
});
