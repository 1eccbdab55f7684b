import { testIds } from '../src/app/ui/testIds.ts';
import { expect, test } from './support/workbench.ts';

test('inaccessible storage is more prominent in high contrast', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, cross-link');
  await workbench.openTab('Simulation');
  await page.getByLabel('Element to fail').selectOption({ label: 'alice' });
  await page.getByRole('button', { name: 'Simulate failure', exact: true }).click();
  const state = workbench
    .drawn(/offline/)
    .first()
    .getByText('offline', { exact: true });
  for (const [colorScheme, strong] of [
    ['light', '#7d0d0d'],
    ['dark', '#ffc7c7'],
  ] as const) {
    await page.emulateMedia({ colorScheme, contrast: 'more' });
    await expect(state).toHaveAttribute('fill', strong);
  }
});

test('a reader asks for more contrast in the menu or by a command', async ({ workbench, page }) => {
  await workbench.startFrom('NAS');
  const html = page.locator('html');
  const frame = workbench.figure().locator('rect[stroke]').first();
  const before = (await frame.getAttribute('stroke')) ?? '';
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('high contrast');
  await page.keyboard.press('Enter');
  await expect(html).toHaveAttribute('data-contrast', 'more');
  await expect(frame).not.toHaveAttribute('stroke', before);

  await page.getByRole('button', { name: 'Preferences' }).click();
  await expect(page.getByRole('menuitemradio', { name: 'High contrast' })).toBeChecked();
  await workbench.expectAccessible();
  await page.getByRole('menuitemradio', { name: 'Normal contrast' }).click();
  await expect(frame).toHaveAttribute('stroke', before);
  await page.getByRole('button', { name: 'Preferences' }).press('Enter');
  await page.getByRole('menuitemradio', { name: 'Dark' }).press('Enter');
  await expect(html).toHaveAttribute('data-theme', 'dark');
  await workbench.waitUntilSaved();
  await workbench.reloadInFullRun();
  await expect(html).toHaveAttribute('data-theme', 'dark');
  await expect(html).toHaveAttribute('data-contrast', 'normal');
});

test('with forced colors, the selection has a frame and the diagram keeps its colors', async ({ workbench, page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  await workbench.startFrom('NAS');
  const widthOf = (mark: string, selector: string): Promise<string> =>
    workbench
      .part(mark)
      .locator(selector)
      .first()
      .evaluate((element) => getComputedStyle(element).outlineWidth);
  await workbench.part(testIds.outline).getByRole('treeitem').first().click();
  expect(await widthOf(testIds.outline, '[aria-selected="true"]')).toBe('2px');
  const paper = await workbench.part(testIds.diagram).evaluate((pane) => {
    const text = pane.querySelector('text');
    return { ink: text?.getAttribute('fill'), shown: text && getComputedStyle(text).fill };
  });
  expect(paper.ink).toBe('#17202b');
  expect(paper.shown).toBe('rgb(23, 32, 43)');
});
