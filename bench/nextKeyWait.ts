import type { Page } from '@playwright/test';
import { testIds } from '../src/app/ui/testIds.ts';

/** Long enough for all the work that follows an edit, including the check and the save, in milliseconds. */
const DURATION = 1_000;
/** The same for a selection. */
const SELECTION_TIME = 300;

/**
 * Types a letter into a server's name, and returns how long a second key would wait for the main thread: the mean over all
 * moments in the next second, in milliseconds. This shows the work that follows the frame of an edit.
 */
export async function nextKeyWait(page: Page): Promise<number> {
  const server = page.locator(`[data-test="${testIds.diagram}"] svg[role="group"] [data-element^="server-"]`).first();
  // In one step, because a selection may move the view and change which server is the first.
  const id = await server.evaluate((card) => {
    card.dispatchEvent(new MouseEvent('click', { bubbles: true, detail: 1 }));
    return card.getAttribute('data-element');
  });
  await page.locator(`[id="${id}-name"]`).focus();
  await page.keyboard.press('End');
  await page.waitForTimeout(SELECTION_TIME);
  await page.evaluate(watch, DURATION);
  await page.keyboard.press('x');
  return page.evaluate(() => (globalThis as unknown as { wait: Promise<number> }).wait);
}

/** Runs in the page. A key that arrives during a task waits for the rest of it, which is half of the task on average. */
function watch(duration: number): void {
  (globalThis as unknown as { wait: Promise<number> }).wait = new Promise((resolve) => {
    const onKey = (): void => {
      const start = performance.now();
      let last = start;
      let total = 0;
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = () => {
        const now = performance.now();
        total += (now - last) ** 2 / 2;
        last = now;
        if (now - start < duration) port2.postMessage(null);
        else resolve(total / duration);
      };
      port2.postMessage(null);
    };
    addEventListener('keydown', onKey, { capture: true, once: true });
  });
}
