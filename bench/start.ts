import { brotliCompressSync } from 'node:zlib';
import type { Browser, Page, Response } from '@playwright/test';
import { testIds } from '../src/app/ui/testIds.ts';
import { percentile, round } from './statistics.ts';
import { table } from './table.ts';

const RUNS = 7;
const WORKER = /worker|graphviz/i;

interface Loaded {
  readonly path: string;
  readonly body: Buffer;
}

/** Times are in milliseconds. */
interface Run {
  readonly firstPaint: number;
  /** Until the start page takes a click. */
  readonly usable: number;
  /** From the click on a template to its diagram. */
  readonly template: number;
  /** From opening the page again to the diagram of the stored design. */
  readonly reopened: number;
  readonly files: readonly Loaded[];
  /** Paths of those that were asked for before the start page could be used. */
  readonly early: ReadonlySet<string>;
  /** The same before the first diagram. */
  readonly beforeDiagram: ReadonlySet<string>;
}

/** Opens the app in new profiles, takes a template, and opens the page again. */
export async function benchStart(browser: Browser, url: string): Promise<string[]> {
  const runs: Run[] = [];
  for (let run = 0; run < RUNS; run += 1) runs.push(await startOnce(browser, url));
  const files = runs[0]?.files ?? [];
  const median = (pick: (run: Run) => number): string => round(percentile(runs.map(pick), 0.5));
  const size = (isCounted: (path: string) => unknown): string =>
    round(
      files.reduce((sum, { path, body }) => sum + (isCounted(path) ? brotliCompressSync(body).length : 0), 0) / 1000,
    );
  const beforeDiagram = size((path) => !WORKER.test(path) && runs[0]?.beforeDiagram.has(path));
  return [
    '## Start',
    table([
      ['from', 'to', 'ms', 'downloaded so far, kB with Brotli'],
      ['opening the page in a new profile', 'the first paint', median((run) => run.firstPaint), ''],
      ['the same', 'a usable start page', median((run) => run.usable), size((path) => runs[0]?.early.has(path))],
      ['a click on a template, after 0.3 s of hovering', 'its diagram', median((run) => run.template), beforeDiagram],
      ['opening the page again', 'the diagram of the stored design', median((run) => run.reopened), ''],
    ]),
    `The server is local. The download does not count Graphviz, which is another ${size((path) => WORKER.test(path))} kB. It is loaded ahead. Both diagrams are in the Graphviz style, the default, and wait for it. In Workbench, a template appears without it, because its ranks are stored.`,
  ];
}

async function startOnce(browser: Browser, url: string): Promise<Run> {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
  const page = await context.newPage();
  await page.addInitScript(watchFor, {
    selector: `[data-test="${testIds.diagram}"] svg [data-element]`,
    note: 'firstDiagram',
  } satisfies Sight);
  await page.addInitScript(watchFor, {
    selector: `[data-test="${testIds.start}"] button`,
    note: 'startUsable',
  } satisfies Sight);
  const files: Promise<Loaded>[] = [];
  const collect = (response: Response): void => {
    files.push(response.body().then((body) => ({ path: new URL(response.url()).pathname, body })));
  };
  page.on('response', collect);
  await page.goto(url);
  const start = page.locator(`[data-test="${testIds.start}"]`);
  await start.waitFor();
  const usable = await page.evaluate(
    () => (globalThis as unknown as { startUsable?: number }).startUsable ?? Number.NaN,
  );
  const early = await requestedBefore(page, usable);
  await page.waitForLoadState('networkidle');
  const firstPaint = await page.evaluate(
    () => performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? Number.NaN,
  );
  await page.locator(`[data-test="${testIds.start}"] li button`).first().hover();
  await page.waitForTimeout(300);
  const clicked = await page.evaluate((mark) => {
    const started = performance.now();
    document.querySelector<HTMLElement>(`[data-test="${mark}"] li button`)?.click();
    return started;
  }, testIds.start);
  const shown = await firstDiagram(page);
  // A request has a timing entry only when it has ended.
  await page.locator(`[data-test="${testIds.findingsCount}"]`).waitFor();
  const beforeDiagram = await requestedBefore(page, shown);
  page.off('response', collect);
  // A second worker comes out of the cache.
  const loaded = [...new Map((await Promise.all(files)).map((file) => [file.path, file])).values()];
  await page.waitForTimeout(1_500);
  await page.reload();
  const reopened = await firstDiagram(page);
  await context.close();
  return { files: loaded, early, beforeDiagram, firstPaint, usable, template: shown - clicked, reopened };
}

/** The paths that the page requested before a time. */
async function requestedBefore(page: Page, time: number): Promise<ReadonlySet<string>> {
  const paths = await page.evaluate(
    (until) =>
      performance
        .getEntries()
        .filter(({ entryType, startTime }) => /^(navigation|resource)$/.test(entryType) && startTime < until)
        .map(({ name }) => new URL(name).pathname),
    time,
  );
  return new Set(paths);
}

/** What is waited for, and the name under which the page notes when it was first seen. */
interface Sight {
  readonly selector: string;
  readonly note: 'startUsable' | 'firstDiagram';
}

/** Runs in the page before anything else: notes when the frame in which something is first seen has been made. */
function watchFor({ selector, note }: Sight): void {
  const page = globalThis as unknown as Record<Sight['note'], number>;
  new MutationObserver((_records, observer) => {
    if (!document.querySelector(selector)) return;
    observer.disconnect();
    requestAnimationFrame(() => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = () => (page[note] = performance.now());
      port2.postMessage(undefined);
    });
  }).observe(document, { childList: true, subtree: true });
}

async function firstDiagram(page: Page): Promise<number> {
  const seen = await page.waitForFunction(() => (globalThis as unknown as { firstDiagram?: number }).firstDiagram);
  return (await seen.jsonValue()) ?? Number.NaN;
}
