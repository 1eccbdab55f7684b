import type { Page } from '@playwright/test';

/** Milliseconds. */
export interface ActionTime {
  /** Until the page is at rest. */
  readonly total: number;
  /** The longest task of the main thread, or 0 if none took 50 ms. */
  readonly block: number;
}

interface WatchedWindow {
  finishAction: () => Promise<ActionTime>;
}

/** What shows that the page still waits for something. */
const BUSY = 'progress, [aria-busy="true"], .animate-pulse';

/** Times `act` and all the work that follows it. */
export async function timeAction(page: Page, act: () => Promise<unknown>): Promise<ActionTime> {
  await page.evaluate(watch, BUSY);
  await act();
  return page.evaluate(() => (globalThis as unknown as WatchedWindow).finishAction());
}

/** Runs in the page. */
function watch(busy: string): void {
  /** The page is at rest after this many milliseconds without work. That is longer than its debounce times. */
  const QUIET = 250;
  const started = performance.now();
  let [activeAt, block] = [started, 0];
  const note = (tasks: readonly PerformanceEntry[]): void => {
    for (const { duration } of tasks) block = Math.max(block, duration);
  };
  const observer = new PerformanceObserver((list) => note(list.getEntries()));
  observer.observe({ type: 'longtask' });
  (globalThis as unknown as WatchedWindow).finishAction = async () => {
    activeAt = performance.now();
    for (let now = activeAt; now - activeAt < QUIET;) {
      const asked = now;
      // A background task also waits for work that is done in slices.
      await scheduler.postTask(() => undefined, { priority: 'background', delay: 10 });
      now = performance.now();
      if (now - asked > 40 || document.querySelector(busy)) activeAt = now;
    }
    note(observer.takeRecords());
    observer.disconnect();
    return { total: activeAt - started, block };
  };
}
