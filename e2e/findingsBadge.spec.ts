import type { Locator } from '@playwright/test';
import { outlineTestId, testIds } from '../src/app/ui/testIds.ts';
import { example } from './support/examples.ts';
import { BROKEN, dialog, openFindings, PROTOCOL, rows } from './support/findings.ts';
import { expect, test } from './support/workbench.ts';

/** How many findings a badge stands for: "2+3" are five. */
async function inBadge(badge: Locator): Promise<number> {
  return ((await badge.textContent()) ?? '').split('+').reduce((sum, part) => sum + Number(part), 0);
}

test('a badge leads to the findings of its element', async ({ workbench, page }) => {
  await openFindings(workbench, BROKEN);
  const total = await workbench.countFindings();
  const places = [page.locator(`[data-test="${outlineTestId('drbd-data')}"]`), workbench.part(testIds.diagram)];
  for (const place of places) {
    await page.getByRole('button', { name: 'Close panel' }).click();
    await place.locator(`[data-test="${testIds.findingsBadge}"]`).first().click();
    await expect(page.getByRole('tab', { name: 'Findings' })).toHaveAttribute('aria-selected', 'true');
    await expect(workbench.finding(PROTOCOL)).toBeVisible();
    expect(await rows(workbench).count()).toBeLessThan(total);
    await expect(rows(workbench).first().getByRole('button').first()).toBeFocused();
  }
  await page.getByRole('button', { name: /Remove the filter for/ }).click();
  await expect(workbench.part(testIds.findingsShown)).toHaveText(`${total} of ${total} shown`);
});

test('a folded row of the outline counts what is in it', async ({ workbench, page }) => {
  await openFindings(
    workbench,
    example('drbd-dual-primary', {
      'drbd-data': { protocol: 'A' },
      'filesystem-drbd-data-volume-0': { fsType: 'ext4' },
    }),
  );
  const row = page.locator(`[data-test="${outlineTestId('drbd-data')}"]`);
  const badge = row.locator(`[data-test="${testIds.findingsBadge}"]`);
  const open = await inBadge(badge);
  await row.focus();
  await page.keyboard.press('ArrowLeft');
  await expect(row).toHaveAttribute('aria-expanded', 'false');
  const folded = await inBadge(badge);
  expect(folded).toBeGreaterThan(open);
  await badge.click();
  // The list also has the infos, which the badge leaves out and the name of the row counts.
  const [, all] = /(\d+) findings$/.exec((await row.getAttribute('aria-label')) ?? '') ?? [];
  await expect(workbench.part(testIds.findingsShown)).toHaveText(new RegExp(`^${all} of `));
  await expect(rows(workbench).getByRole('img', { name: /^(error|warning)$/ })).toHaveCount(folded);
});

test('a badge distinguishes errors from warnings, and infos have none', async ({ workbench, page }) => {
  await openFindings(workbench, BROKEN);
  const inOutline = page.locator(`[data-test="${outlineTestId('drbd-data')}"] [data-test="${testIds.findingsBadge}"]`);
  const inFigure = workbench.part(testIds.diagram).locator(`[data-test="${testIds.findingsBadge}"]`).first();
  const expectBadges = async (outline: readonly [string, string], figure: readonly [string, string]): Promise<void> => {
    await expect(inOutline).toHaveText(outline[0]);
    await expect(inOutline).toHaveAttribute('title', `${outline[1]}; click for details`);
    await expect(inFigure.locator('text')).toHaveText(figure[0]);
    await expect(inFigure.locator('title')).toHaveText(`${figure[1]}; click for details`);
  };
  await expectBadges(['2+1', '2 errors, 1 warning'], ['× 2 +1', '2 errors, 1 warning']);
  await workbench
    .finding(PROTOCOL)
    .getByRole('button', { name: /to protocol C/ })
    .click();
  await dialog(page).getByRole('button', { name: 'Apply' }).click();
  await expectBadges(['1', '1 warning'], ['! 1', '1 warning']);
  await workbench.finding('drbd/dual-primary-single-path').getByRole('button', { name: 'Waive…' }).click();
  await dialog(page).getByRole('textbox').fill('A lab without data.');
  await dialog(page).getByRole('button', { name: 'Waive', exact: true }).click();
  await expect(inOutline).toHaveCount(0);
  await expect(inFigure).toHaveCount(0);
});
