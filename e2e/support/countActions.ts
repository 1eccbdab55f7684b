import type { Page } from '@playwright/test';

/** Counts the clicks, dropped files and key presses that reach the page. A shortcut counts once. */
export async function countActions(page: Page): Promise<() => Promise<number>> {
  const counter = await page.evaluateHandle(() => {
    const seen = { actions: 0 };
    const count = (): number => (seen.actions += 1);
    addEventListener('pointerdown', count, true);
    addEventListener('drop', count, true);
    addEventListener('keydown', ({ key }) => ['Control', 'Meta'].includes(key) || count(), true);
    return seen;
  });
  return () => counter.evaluate(({ actions }) => actions);
}
