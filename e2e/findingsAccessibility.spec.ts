import { outlineTestId, testIds } from '../src/app/ui/testIds.ts';
import { manyServers } from './support/examples.ts';
import { BROKEN, dialog, group, groupBy, openFindings, PROTOCOL, SAME_PORT } from './support/findings.ts';
import { at, expect, test } from './support/workbench.ts';

test.describe('axe reports no violation in any theme', () => {
  test('without design, without findings @full', async ({ workbench }) => {
    await workbench.startEmpty();
    await workbench.openTab('Findings');
    await expect(workbench.part(testIds.findings)).toContainText('The design is empty');
    await workbench.expectAccessibleInAllLooks(at(testIds.findings));
    await workbench.palette('site').click();
    await expect(workbench.part(testIds.findings)).toContainText('No findings.');
    await workbench.expectAccessibleInAllLooks(at(testIds.findings));
  });

  test('with findings: explained, previewed, waived @full', async ({ workbench, page }) => {
    await openFindings(workbench, SAME_PORT);
    await page.keyboard.press('F8');
    await page.keyboard.press('e');
    await expect(page.getByRole('heading', { name: 'Impact' })).toBeVisible();
    await workbench.expectAccessibleInAllLooks(at(testIds.findings));
    await page.keyboard.press('f');
    await workbench.expectAccessibleInAllLooks(at(testIds.fixPreview));
    await page.keyboard.press('Escape');
    await page.keyboard.press('w');
    await expect(dialog(page)).toBeVisible();
    await page.keyboard.type('because');
    await page.keyboard.press('Control+Enter');
    await group(workbench, 'Waived').getByRole('button').click();
    await workbench.expectAccessibleInAllLooks(at(testIds.findings));
  });

  test('with findings: grouped, filtered, hidden @full', async ({ workbench, page }) => {
    await openFindings(workbench, SAME_PORT);
    for (const order of ['By rule', 'By element'] as const) {
      await groupBy(page, order);
      await workbench.expectAccessibleInAllLooks(at(testIds.findings));
    }
    await page.locator(`[data-test="${outlineTestId('drbd-imap')}"] [data-test="${testIds.findingsBadge}"]`).click();
    await workbench.expectAccessibleInAllLooks(at(testIds.findings));
    await page.getByRole('searchbox', { name: 'Search findings' }).fill('nothing of the sort');
    await expect(workbench.part(testIds.findings)).toContainText('The filter hides all');
    await workbench.expectAccessibleInAllLooks(at(testIds.findings));
  });

  test('with hundreds @full', async ({ workbench }) => {
    await openFindings(workbench, manyServers(100));
    await workbench.expectAccessibleInAllLooks(at(testIds.findings));
  });

  test('on a narrow screen, where tapping is enough @full', async ({ workbench, page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await workbench.openDesign(BROKEN);
    await page.getByRole('tab', { name: 'Details' }).click();
    await page.getByRole('tab', { name: 'Findings' }).click();
    const finding = workbench.finding(PROTOCOL);
    await finding.getByRole('button', { name: 'Explain' }).click();
    await expect(finding.getByRole('heading', { name: 'Impact' })).toBeVisible();
    await workbench.expectAccessibleInAllLooks(at(testIds.findings));
    for (const order of ['By rule', 'By severity'] as const) {
      await groupBy(page, order);
      const width = await workbench.part(testIds.findings).evaluate((panel) => panel.getBoundingClientRect().width);
      expect(width, 'nothing makes the page wider than the screen').toBeLessThanOrEqual(390);
    }
    await finding.getByRole('button', { name: /to protocol C/ }).click();
    await workbench.expectAccessibleInAllLooks(at(testIds.findings));
    await dialog(page).getByRole('button', { name: 'Cancel' }).click();
    await finding.getByRole('button', { name: 'Go to element' }).click();
    await expect(page.getByRole('tab', { name: 'Diagram' })).toHaveAttribute('aria-selected', 'true');
    await expect(workbench.figure().locator(':focus')).toHaveAttribute('data-element', /^drbd-data/);
  });
});
