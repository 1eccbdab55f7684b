import type { Page } from '@playwright/test';

/** How a page shows that an edit happened: the number of elements that match a selector changes by `change`. */
export interface Evidence {
  readonly selector: string;
  readonly change: 1 | -1;
}

/** Presses a key, and returns the milliseconds from the key event to the end of the frame that shows the evidence. */
export async function timeKey(page: Page, key: string, evidence: Evidence): Promise<number> {
  await page.evaluate(watch, evidence);
  await page.keyboard.press(key);
  return page.evaluate(() => (globalThis as unknown as { shown: Promise<number> }).shown);
}

/** Runs in the page. Waits until earlier work is done, and then observes. */
async function watch({ selector, change }: Evidence): Promise<void> {
  await new Promise((resolve) => requestAnimationFrame(() => requestIdleCallback(resolve, { timeout: 1000 })));
  const count = (): number => document.querySelectorAll(selector).length;
  const expected = count() + change;
  let pressed = 0;
  const onKey = (event: KeyboardEvent): void => {
    if (event.key !== 'Control') pressed ||= event.timeStamp;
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
        // A message posted in an animation frame is handled after that frame's layout and paint.
        const { port1, port2 } = new MessageChannel();
        port1.onmessage = () => resolve(performance.now() - pressed);
        port2.postMessage(undefined);
      });
    });
    observer.observe(document.body, { childList: true, subtree: true, attributes: true });
  });
}
