import type { Page } from '@playwright/test';

/** How a page shows that an edit happened: the number of elements that match a selector changes by `change`. */
export interface Evidence {
  readonly selector: string;
  readonly change: 1 | -1;
}

/** Presses a key, and returns the milliseconds from the key event to the end of the frame that shows the evidence. */
export async function timeKey(page: Page, key: string, evidence: Evidence): Promise<number> {
  await page.evaluate(watch, evidence);
  // The keys are released afterwards, because the browser handles input before the task that ends the measurement.
  const keys = key.split('+');
  for (const one of keys) await page.keyboard.down(one);
  const time = await page.evaluate(() => (globalThis as unknown as { shown: Promise<number> }).shown);
  for (const one of keys.reverse()) await page.keyboard.up(one);
  return time;
}

/** Runs in the page. Waits until earlier work is done, and then observes. */
async function watch({ selector, change }: Evidence): Promise<void> {
  await new Promise((resolve) => requestAnimationFrame(() => requestIdleCallback(resolve, { timeout: 1000 })));
  const count = (): number => document.querySelectorAll(selector).length;
  const expected = count() + change;
  let pressed = 0;
  const onKey = (event: KeyboardEvent): void => {
    if (!['Control', 'Alt'].includes(event.key)) pressed ||= event.timeStamp;
  };
  addEventListener('keydown', onKey, { capture: true });
  (globalThis as unknown as { shown: Promise<number> }).shown = new Promise((resolve, reject) => {
    const timer = setTimeout(
      () => reject(new Error(`The edit did not happen: expected ${expected} of ${selector}.`)),
      30_000,
    );
    const observer = new MutationObserver(() => {
      if (pressed === 0 || count() !== expected) return;
      observer.disconnect();
      clearTimeout(timer);
      removeEventListener('keydown', onKey, { capture: true });
      requestAnimationFrame(() => {
        // This task runs after the frame's layout and paint, and before the work that the page has put off.
        void scheduler.postTask(() => resolve(performance.now() - pressed), { priority: 'user-blocking' });
      });
    });
    observer.observe(document.body, { childList: true, subtree: true, attributes: true });
  });
}
