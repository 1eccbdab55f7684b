import { testIds } from '../src/app/ui/testIds.ts';
import { at, expect, test } from './support/workbench.ts';

const TITLES = ['Build', 'Draw', 'Connect', 'Edit', 'Check', 'Simulate', 'Generate'];

test('a newcomer takes the tour by keyboard; it is offered once', async ({ workbench, page }) => {
  await workbench.forgetStyle();
  await page.getByRole('region', { name: 'Tour' }).getByRole('button', { name: 'Take the tour' }).focus();
  await page.keyboard.press('Enter');
  const card = workbench.part(testIds.tour);
  for (const [step, title] of TITLES.entries()) {
    await expect(card.getByRole('heading')).toHaveText(title);
    await expect(card).toBeFocused();
    await expect(workbench.style('Graphviz')).toBeChecked();
    if (step === 0) await workbench.expectAccessibleInAllLooks(at(testIds.tour));
    await card.getByRole('button', { name: step === TITLES.length - 1 ? 'Get started' : 'Next' }).focus();
    await page.keyboard.press('Enter');
  }
  await expect(card).toHaveCount(0);
  await expect(workbench.part(testIds.files)).toBeVisible();
  await page.getByRole('button', { name: 'Designs' }).click();
  await expect(workbench.part(testIds.start)).toBeVisible();
  await expect(page.getByRole('region', { name: 'Tour' })).toHaveCount(0);
});

test('the tour can be skipped at any stop, and taken again on the design that is open', async ({ workbench, page }) => {
  await page.getByRole('region', { name: 'Tour' }).getByRole('button', { name: 'Not now' }).click();
  await workbench.reloadInFullRun();
  await expect(workbench.part(testIds.start)).toBeVisible();
  await expect(page.getByRole('region', { name: 'Tour' })).toHaveCount(0);
  await workbench.startFrom('NAS');
  await page.keyboard.press('Control+k');
  await page.keyboard.type('take the tour');
  await page.keyboard.press('Enter');
  const card = workbench.part(testIds.tour);
  await card.getByRole('button', { name: 'Next' }).click();
  await expect(card.getByRole('heading')).toHaveText('Draw');
  await page.keyboard.press('Escape');
  await expect(card).toHaveCount(0);
  await expect(workbench.part(testIds.palette)).toBeFocused();
  await expect(page.getByLabel('Design name')).toHaveValue('NAS');
});
