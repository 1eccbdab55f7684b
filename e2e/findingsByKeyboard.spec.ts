import { outlineTestId, testIds } from '../src/app/ui/testIds.ts';
import { example, manyServers } from './support/examples.ts';
import { BROKEN, dialog, group, groupBy, openFindings, PROTOCOL, rows } from './support/findings.ts';
import { tabTo } from './support/gestures.ts';
import { expect, test } from './support/workbench.ts';

test('F on a finding without an automatic fix shows a message', async ({ workbench, page }) => {
  await openFindings(workbench, BROKEN);
  const stubborn = rows(workbench)
    .filter({ hasNot: page.getByTitle('Preview the fix before applying it (F)') })
    .first();
  await stubborn.getByRole('button').first().focus();
  await page.keyboard.press('f');
  await expect(workbench.part(testIds.status)).toContainText('No automatic fix is available.');
  await expect(dialog(page)).toHaveCount(0);
});

test('F8 finds, E explains, F fixes with a preview, W waives and takes back', async ({ workbench, page }) => {
  await workbench.openDesign(BROKEN);
  await expect(workbench.part(testIds.findingsCount)).toContainText('error');
  await page.keyboard.press('F8');
  const current = workbench.currentFinding();
  for (let step = 0; step < 20; step += 1) {
    if ((await current.getAttribute('data-rule')) === PROTOCOL) break;
    await page.keyboard.press('F8');
  }
  const finding = workbench.finding(PROTOCOL);
  await expect(finding.getByRole('button').first()).toBeFocused();
  await page.keyboard.press('e');
  await expect(finding.getByRole('heading', { name: 'Impact' })).toBeVisible();
  await page.keyboard.press('f');
  await expect(dialog(page)).toContainText('Preview changes');
  await page.keyboard.press('Escape');
  await expect(finding.getByRole('button').first()).toBeFocused();
  await page.keyboard.press('f');
  await expect(dialog(page).getByRole('button', { name: 'Apply' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(finding).toHaveCount(0);
  await expect(current.getByRole('button').first(), 'the next one has the focus').toBeFocused();
  await page.keyboard.press('Control+z');
  await expect(finding).toHaveCount(1);

  await page.keyboard.press('Home');
  for (let step = 0; step < 20; step += 1) {
    if ((await current.getAttribute('data-rule')) === PROTOCOL) break;
    await page.keyboard.press('ArrowDown');
  }
  await page.keyboard.press('w');
  await page.keyboard.type('A lab without data.');
  await page.keyboard.press('Control+Enter');
  await expect(finding).toHaveCount(0);
  await expect(current.getByRole('button').first()).toBeFocused();
  await page.keyboard.press('End');
  await expect(group(workbench, 'Waived').getByRole('button')).toBeFocused();
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowDown');
  await expect(finding.getByRole('button').first()).toBeFocused();
  await page.keyboard.press('w');
  await expect(finding.getByRole('button', { name: 'Waive…' })).toHaveCount(1);
});

test('an unused waiver appears when its cause has gone, and F removes it', async ({ workbench, page }) => {
  await openFindings(workbench, {
    ...example('drbd-dual-primary'),
    waivers: { [`${PROTOCOL} drbd-data`]: { ruleId: PROTOCOL, elementId: 'drbd-data', reason: 'once' } },
  });
  const unused = workbench.finding('common/waiver-unused');
  await expect(unused).toHaveCount(1);
  await tabTo(page.getByRole('searchbox', { name: 'Search findings' }));
  await page.keyboard.type('waiver');
  await expect(rows(workbench)).toHaveCount(1);
  await page.keyboard.press('F8');
  await expect(unused.getByRole('button').first()).toBeFocused();
  await page.keyboard.press('f');
  await page.keyboard.press('Enter');
  await expect(unused).toHaveCount(0);
  await expect(workbench.part(testIds.findings), 'the focus is not lost').toBeFocused();
});

test('F8 cycles through the visible findings, expands groups and announces the position @full', async ({
  workbench,
  page,
}) => {
  await openFindings(workbench, BROKEN);
  await groupBy(page, 'By element');
  const total = await workbench.countFindings();
  const open = workbench.part(testIds.findingGroup).getByRole('button', { expanded: true });
  while ((await open.count()) > 0) await open.first().click();
  await expect(rows(workbench)).toHaveCount(0);
  const key = (): Promise<string | null> => workbench.currentFinding().getAttribute('data-row');
  const seen: (string | null)[] = [];
  for (let step = 1; step <= total; step += 1) {
    await page.keyboard.press('F8');
    await expect(page.locator('[aria-live="polite"]')).toContainText(new RegExp(`^Finding \\d+ of ${total}, `));
    seen.push(await key());
  }
  expect(new Set(seen).size).toBe(total);
  await page.keyboard.press('F8');
  expect(await key()).toBe(seen[0]);
  await page.keyboard.press('Shift+F8');
  expect(await key()).toBe(seen.at(-1));
});

test('Enter goes to the element, F8 comes back to the next finding', async ({ workbench, page }) => {
  await openFindings(workbench, BROKEN);
  await page.getByRole('searchbox', { name: 'Search findings' }).fill(PROTOCOL);
  await page.keyboard.press('F8');
  await page.keyboard.press('Enter');
  await expect(workbench.figure().locator(':focus')).toHaveAttribute('data-element', /^drbd-data/);
  await expect(page.locator(`[data-test="${outlineTestId('drbd-data')}"]`)).toHaveAttribute('aria-selected', 'true');
  await page.keyboard.press('F8');
  await expect(workbench.finding(PROTOCOL).getByRole('button').first()).toBeFocused();
  const row = page.locator(`[data-test="${outlineTestId('drbd-data')}"]`);
  await row.focus();
  await page.keyboard.press('Control+.');
  await expect(rows(workbench).first().getByRole('button').first()).toBeFocused();
});

test('typing is not interrupted by F8', async ({ workbench, page }) => {
  await openFindings(workbench, BROKEN);
  const name = page.getByLabel('Design name');
  await name.focus();
  await page.keyboard.press('F8');
  await expect(name).toBeFocused();
  await expect(workbench.currentFinding()).toHaveCount(1);
});

test('the panel is a handful of tab stops, however long the list', async ({ workbench, page }) => {
  await openFindings(workbench, manyServers(20));
  const stops = await workbench
    .part(testIds.findings)
    .evaluate(
      (panel) =>
        [...panel.querySelectorAll('a[href], button, input, select, [tabindex]')].filter(
          (element) => (element as HTMLElement).tabIndex >= 0,
        ).length,
    );
  expect(stops).toBeLessThan(11);
  expect(await rows(workbench).count()).toBeGreaterThan(20);
  expect(await page.locator(`[data-test="${testIds.palette}"] [tabindex="0"]`).count()).toBe(1);
});

test('after Start empty, the focus is in the editor', async ({ workbench, page }) => {
  await tabTo(workbench.part(testIds.start).getByRole('button', { name: 'Start with an empty design' }));
  await page.keyboard.press('Enter');
  await expect(workbench.part(testIds.palette)).toBeFocused();
  // The palette's items are loaded on demand.
  const first = workbench.part(testIds.palette).getByRole('button').first();
  await expect(first).toBeVisible();
  await page.keyboard.press('Tab');
  await expect(first).toBeFocused();
});

test('with hundreds of findings, only rows near the view are rendered, and the keys reach all', async ({
  workbench,
  page,
}) => {
  await openFindings(workbench, manyServers(140));
  const total = await workbench.countFindings();
  expect(total).toBeGreaterThan(500);
  expect(await rows(workbench).count()).toBeLessThan(150);
  await page.keyboard.press('Shift+F8');
  await expect(workbench.currentFinding()).toHaveAttribute('aria-posinset', String(total));
  await expect(workbench.currentFinding()).toBeInViewport();
  await page.keyboard.press('Home');
  await expect(workbench.currentFinding()).toBeInViewport();
});

test('F8 shows the finding over the full-screen diagram', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  await workbench.box(/^bob, Server/).click({ position: { x: 40, y: 10 } });
  await page.keyboard.press('Alt+Shift+F');
  await expect.poll(() => page.evaluate(() => document.fullscreenElement !== null)).toBe(true);
  const strip = workbench.part(testIds.findingStrip);
  await expect(strip).toHaveCount(0);
  await page.keyboard.press('F8');
  await expect(strip).toBeInViewport();
  const first = await strip.textContent();
  await expect(workbench.figure().locator(':focus'), 'keys go on through the figure').toHaveCount(1);
  await workbench.expectAccessible(testIds.diagram);
  await page.keyboard.press('F8');
  await expect(strip).not.toHaveText(first ?? '');
  await page.keyboard.press('Control+c');
  const notice = workbench.part(testIds.diagram).getByRole('status').filter({ hasText: 'Copied' });
  await expect(notice, 'what the page says is seen there, too').toBeInViewport();
  await page.keyboard.press('Alt+Shift+F');
  await expect(strip).toHaveCount(0);
});

test('F8 shows the finding also in the moment when full screen begins, and not on the next time', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  await workbench.box(/^bob, Server/).click({ position: { x: 40, y: 10 } });
  // The key arrives when the browser is in full screen, but before the app hears of it.
  await page.evaluate(() => {
    const press = () => document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'F8', bubbles: true }));
    window.addEventListener('fullscreenchange', press, { capture: true, once: true });
  });
  const strip = workbench.part(testIds.findingStrip);
  const leave = workbench.part(testIds.diagram).getByRole('button', { name: 'Exit full screen' });
  await page.keyboard.press('Alt+Shift+F');
  await expect(strip).toBeInViewport();
  await leave.click();
  await expect(leave).toHaveCount(0);
  await page.keyboard.press('Alt+Shift+F');
  await expect(leave).toBeVisible();
  await expect(strip).toHaveCount(0);
});

test('the menu and the rename box of an element open over the full-screen diagram', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  const isFull = (): Promise<boolean> => page.evaluate(() => document.fullscreenElement !== null);
  await workbench.box(/^bob, Server/).click({ position: { x: 40, y: 10 } });
  await page.keyboard.press('Alt+Shift+F');
  await expect.poll(isFull).toBe(true);
  await workbench.figure().locator(':focus').press('Alt+m');
  await workbench.part(testIds.menu).getByRole('menuitem', { name: 'Simulate failure' }).click();
  await expect(workbench.drawn(/^bob, failed/)).toBeVisible();
  expect(await isFull()).toBe(true);
  await workbench.figure().locator(':focus').press('F2');
  await expect(page.getByRole('textbox', { name: 'New name for bob' })).toBeFocused();
  await page.keyboard.type('mail2');
  await page.keyboard.press('Enter');
  await expect(workbench.box(/^mail2, Server/)).toBeFocused();
});
