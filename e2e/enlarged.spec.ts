import type { Page } from '@playwright/test';
import { testIds } from '../src/app/ui/testIds.ts';
import { expect, test } from './support/workbench.ts';

test('every width has a top bar of one or two rows, with room for the name of the design', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, cross-link');
  const bar = page.getByRole('banner');
  const name = bar.getByLabel('Design name');
  const help = bar.getByRole('button', { name: 'Help and shortcuts' });
  for (const [width, height] of [
    [1440, 50],
    [1024, 50],
    [1023, 50],
    [768, 50],
    [640, 50],
    [600, 100],
    [320, 100],
  ] as const) {
    await page.setViewportSize({ width, height: 800 });
    await expect.poll(async () => (await bar.boundingBox())?.height, `at ${width}`).toBeLessThan(height);
    await expect.poll(async () => (await name.boundingBox())?.width, `at ${width}`).toBeGreaterThan(80);
    const { x, width: size } = (await help.boundingBox()) ?? { x: Number.NaN, width: 0 };
    expect(x + size, `at ${width}`).toBeLessThanOrEqual(width);
  }
});

test('at 400% zoom the page scrolls vertically but not horizontally', async ({ workbench, page }) => {
  await page.setViewportSize({ width: 320, height: 256 });
  await workbench
    .part(testIds.start)
    .getByRole('button', { name: /^DRBD, cross-link/ })
    .click();
  await page.getByRole('tab', { name: /^Details/ }).click();
  await workbench.openTab('Findings');
  const list = workbench.part(testIds.details).getByRole('tabpanel');
  const height = (await list.boundingBox())?.height ?? 0;
  expect(height).toBeGreaterThan(140);
  await page.mouse.move(160, 40);
  await page.mouse.wheel(0, 400);
  await expect(page.locator('footer')).toBeInViewport({ ratio: 1 });
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
});

test('with doubled text size, boxes contain their text, and the diagram and icons grow too @fresh @full', async ({
  workbench,
  page,
}) => {
  await page.setViewportSize({ width: 2600, height: 1800 });
  await workbench.startFrom('NAS');
  const before = await sizes(page);
  const session = await page.context().newCDPSession(page);
  await session.send('Page.enable');
  await session.send('Page.setFontSizes', { fontSizes: { standard: 32 } });
  await page.reload();
  await expect(workbench.box(/^Kolab Server 1, Server/)).toBeVisible();
  const after = await sizes(page);
  expect(after.text).toBe(2 * before.text);
  expect(after.icon).toBeCloseTo(2 * before.icon, 0);
  await expect.poll(async () => (await sizes(page)).box).toBeGreaterThan(1.3 * before.box);
  expect(await overfull(page), 'boxes with text beyond their edge').toEqual([]);
});

/** Heights in pixels of ordinary text, an icon of the top bar, and a row of the diagram. */
function sizes(page: Page): Promise<{ text: number; icon: number; box: number }> {
  return page.evaluate(() => {
    const heightOf = (selector: string): number =>
      document.querySelector(selector)?.getBoundingClientRect().height ?? Number.NaN;
    return {
      text: Number.parseFloat(getComputedStyle(document.body).fontSize),
      icon: heightOf('header button[aria-label="Help and shortcuts"] svg'),
      box: heightOf('[data-test="diagram"] [data-kind="box"]'),
    };
  });
}

/** The texts of the diagram's rows that reach beyond the upper or lower edge of their row. */
function overfull(page: Page): Promise<string[]> {
  return page.evaluate(() =>
    [...document.querySelectorAll('[data-test="diagram"] [data-kind="box"] text')]
      .filter((text) => {
        const row = text.closest('[data-element]')?.querySelector('rect')?.getBoundingClientRect();
        const { top, bottom } = text.getBoundingClientRect();
        return !row || top < row.top || bottom > row.bottom;
      })
      .map((text) => text.textContent),
  );
}
