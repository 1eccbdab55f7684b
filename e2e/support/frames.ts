import type { Page } from '@playwright/test';

/** Waits until the page has rendered this many frames. Unlike a sleep, the wait grows with the load on the machine. */
export async function waitForFrames(page: Page, count: number): Promise<void> {
  await page.evaluate(async (frames) => {
    for (let frame = 0; frame < frames; frame += 1) await new Promise(requestAnimationFrame);
  }, count);
}
