import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from '@playwright/test';

/** How a page shows that an edit happened: the number of elements that match a selector changes by `change`. */
export interface Evidence {
  readonly selector: string;
  readonly change: 1 | -1;
}

/** Milliseconds from a key or a click to the end of a frame. */
export interface Wait {
  /** The first frame that shows the evidence. */
  readonly first: number;
  /** The last frame in which a shape of the picture changes. */
  readonly finished: number;
}

interface WatchedWindow {
  shown: Promise<void>;
  settled: Promise<Wait>;
}

/** Milliseconds at 60 Hz. */
const FRAME = 1000 / 60;

/** Times a key, such as `Control+z`. */
export async function timeKey(page: Page, key: string, evidence: Evidence): Promise<Wait> {
  await watchAtRest(page, evidence);
  // The keys are released afterwards, because the browser handles input before the task that ends the measurement.
  const keys = key.split('+');
  for (const one of keys) await page.keyboard.down(one);
  await page.evaluate(() => (globalThis as unknown as WatchedWindow).shown);
  for (const one of keys.reverse()) await page.keyboard.up(one);
  return page.evaluate(() => (globalThis as unknown as WatchedWindow).settled);
}

/** Times a click where the mouse is, from the release of its button. */
export async function timeClick(page: Page, evidence: Evidence): Promise<Wait> {
  await page.mouse.down();
  await watchAtRest(page, evidence);
  await page.mouse.up();
  return page.evaluate(() => (globalThis as unknown as WatchedWindow).settled);
}

async function watchAtRest(page: Page, evidence: Evidence): Promise<void> {
  await page.evaluate(watch, evidence);
  // The browser goes on with frames for a while, and input that comes among them waits for the next. A user's input finds the page at rest.
  await sleep(FRAME * (6 + Math.random()));
}

/** Runs in the page. Waits until earlier work is done, and then observes. */
async function watch({ selector, change }: Evidence): Promise<void> {
  /** The picture is finished when the page is not busy, and no shape has changed for this many milliseconds. */
  const QUIET = 300;
  await new Promise((resolve) => requestAnimationFrame(() => requestIdleCallback(resolve, { timeout: 1000 })));
  // The control that has just got the focus is still fading to its new colors.
  const transitions = document.getAnimations().filter((animation) => animation instanceof CSSTransition);
  await Promise.allSettled(transitions.map(({ finished }) => finished));
  const count = (): number => document.querySelectorAll(selector).length;
  const expected = count() + change;
  const listening = new AbortController();
  let started = 0;
  const onInput = (event: Event): void => {
    if (!(event instanceof KeyboardEvent && event.key === 'Control')) started ||= event.timeStamp;
  };
  for (const type of ['keydown', 'pointerup'])
    addEventListener(type, onInput, { capture: true, signal: listening.signal });

  // The badges of findings and the selection frame are not shapes of the picture.
  const changesShape = ({ target, attributeName, addedNodes, removedNodes }: MutationRecord): boolean =>
    !/^(aria-|data-|class|tabindex)/.test(attributeName ?? '') &&
    [target instanceof Element ? target : target.parentElement].some(
      (element) => element?.closest('svg[role="group"]') && !element.closest('desc, [data-badge]'),
    ) &&
    ![...addedNodes, ...removedNodes].some((node) => node instanceof Element && node.hasAttribute('data-badge'));
  // The task runs after the frame's layout and paint, and before the work that the page has put off. Only another frame can precede it.
  const endOfFrame = (): Promise<number> =>
    new Promise((resolve) => {
      const end = (): void => resolve(performance.now() - started);
      requestAnimationFrame(() => {
        void scheduler.postTask(end, { priority: 'user-blocking' });
        requestAnimationFrame(end);
      });
    });
  const frames: Promise<number>[] = [];
  let changedAt = 0;
  const window = globalThis as unknown as WatchedWindow;
  window.shown = new Promise((resolve, reject) => {
    setTimeout(() => reject(new Error(`The edit did not happen: expected ${expected} of ${selector}.`)), 30_000);
    const observer = new MutationObserver((records) => {
      if (started === 0 || !(frames.length === 0 ? count() === expected : records.some(changesShape))) return;
      observer.observe(document.body, { childList: true, subtree: true, attributes: true, characterData: true });
      changedAt = performance.now();
      const frame = endOfFrame();
      frames.push(frame);
      void frame.then(() => resolve());
    });
    // Recording every attribute would slow down the edit.
    observer.observe(document.body, {
      childList: true,
      subtree: true,
      attributeFilter: ['aria-label', 'aria-pressed'],
    });
    listening.signal.addEventListener('abort', () => observer.disconnect());
  });
  window.settled = window.shown.then(async () => {
    while (performance.now() - changedAt < QUIET || document.querySelector('[aria-busy="true"]'))
      await new Promise((resolve) => setTimeout(resolve, QUIET / 4));
    listening.abort();
    const times = await Promise.all(frames);
    return { first: Math.min(...times), finished: Math.max(...times) };
  });
}
