import { testIds } from '../src/app/ui/testIds.ts';
import { manyPairs } from './support/examples.ts';
import { expect, test } from './support/workbench.ts';

test('an unfolded outline of 500 elements has only the rows near the view on the page, and the keys reach all', async ({
  workbench,
  page,
}) => {
  const design = manyPairs(16);
  await workbench.openDesign(design);
  const rows = workbench.part(testIds.outline).getByRole('treeitem');
  await rows.first().click();
  await page.keyboard.press('*');
  await expect(rows.first()).toHaveAttribute('aria-expanded', 'true');
  const total = Object.keys(design.elements).length;
  await expect.poll(() => rows.count()).toBeLessThan(total * 0.7);
  await page.keyboard.press('End');
  await expect(page.locator('[role="treeitem"]:focus')).toBeInViewport();
  await expect(page.locator('[role="treeitem"]:focus')).toHaveAccessibleName(/, Network/);
  await page.keyboard.press('Home');
  await expect(page.locator('[role="treeitem"]:focus')).toBeInViewport();
  // Names that are not on the page are found all the same.
  await page.keyboard.press('r');
  await expect(page.locator('[role="treeitem"]:focus')).toHaveAccessibleName(/^r/);
});

test('type-ahead jumps to the matching name, even if its letters are shortcuts @fresh @full', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('NAS');
  const rows = workbench.part(testIds.outline).getByRole('treeitem');
  await rows.first().focus();
  // The clock stands still between the letters, because a pause would end the word.
  await page.clock.install({ time: 0 });
  await page.clock.pauseAt(120_000);
  await page.keyboard.type('sm');
  await page.clock.resume();
  await expect(rows.filter({ hasText: 'SMTP' })).toBeFocused();
  await expect(workbench.part(testIds.menu)).toHaveCount(0);
  // Past the pause that ends a typed word.
  await page.clock.runFor(800);
  await page.keyboard.press('Alt+m');
  await expect(workbench.part(testIds.menu)).toHaveAccessibleName('Actions for SMTP');
});
