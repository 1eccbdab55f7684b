import type { Browser, Page } from '@playwright/test';
import { testIds } from '../src/app/ui/testIds.ts';
import type { Cost } from './growth.ts';
import { serveBuild } from './serveBuild.ts';
import { openSlowLink } from './slowLink.ts';
import { percentile, round } from './statistics.ts';
import { table } from './table.ts';

const RUNS = 5;
const MEGABITS = 10;

const STAGES = {
  start: 'a usable start page',
  picture: 'the Graphviz picture of a template',
  offline: 'a full offline cache',
  reopened: 'the stored design, on the next visit',
} as const;

type Stage = keyof typeof STAGES;

/** The costs since the page was asked for. */
type Visit = Readonly<Record<Stage, Cost>>;

/** The page notes these times, as those of `Date.now()`. */
type Notes = Partial<Record<Stage, number>>;

/** Times first visits over a slow link. */
export async function benchStart(browser: Browser, program: string): Promise<string[]> {
  const visits: Visit[] = [];
  await serveBuild(program, async (url) => {
    while (visits.length < RUNS) visits.push(await visit(browser, url));
  });
  const median = (stage: Stage, unit: keyof Cost): number =>
    percentile(
      visits.map((one) => one[stage][unit]),
      0.5,
    );
  return [
    '## First visit',
    table([
      ['from opening the page to', 'ms', 'kB'],
      ...(Object.keys(STAGES) as Stage[]).map((stage) => [
        STAGES[stage],
        round(median(stage, 'milliseconds')),
        round(median(stage, 'bytes') / 1_000),
      ]),
    ]),
    `A proxy in front of \`quorate serve\` limits the download to ${MEGABITS} Mbit/s, adds no latency, and counts all bytes for the page, its workers and the service worker, with headers. The first template is clicked as soon as it is shown. Figures are medians of ${RUNS} visits in new profiles.`,
  ];
}

async function visit(browser: Browser, server: string): Promise<Visit> {
  const link = await openSlowLink(server, MEGABITS * 1e6);
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
  try {
    const page = await context.newPage();
    page.setDefaultTimeout(120_000);
    await page.addInitScript(watch, {
      template: `[data-test="${testIds.start}"] [aria-label="Templates"] button`,
      picture: `[data-test="${testIds.diagram}"] svg [data-element]`,
    });
    const costOf = async (stage: Stage): Promise<Cost> => {
      const [opened, time] = [await page.evaluate(() => performance.timeOrigin), await noted(page, stage)];
      return { milliseconds: time - opened, bytes: link.bytesAt(time) - link.bytesAt(opened) };
    };
    await page.goto(link.url);
    const first = { start: await costOf('start'), picture: await costOf('picture'), offline: await costOf('offline') };
    await page.reload();
    return { ...first, reopened: await costOf('picture') };
  } finally {
    await context.close();
    link.close();
  }
}

async function noted(page: Page, stage: Stage): Promise<number> {
  const note = await page.waitForFunction((name) => (globalThis as Notes)[name], stage, { polling: 200 });
  return (await note.jsonValue()) ?? Number.NaN;
}

/** Runs in the page before anything else. Clicks the template, and notes when each stage is reached. */
function watch({ template, picture }: Readonly<Record<'template' | 'picture', string>>): void {
  const notes = globalThis as Notes;
  const afterFrameWith = (selector: string, run: () => void): void =>
    new MutationObserver((_records, observer) => {
      if (!document.querySelector(selector)) return;
      observer.disconnect();
      requestAnimationFrame(() => void scheduler.postTask(run, { priority: 'user-blocking' }));
    }).observe(document, { childList: true, subtree: true });
  afterFrameWith(template, () => {
    notes.start = Date.now();
    document.querySelector<HTMLElement>(template)?.click();
  });
  afterFrameWith(picture, () => (notes.picture = Date.now()));
  navigator.serviceWorker.addEventListener('controllerchange', () => (notes.offline = Date.now()));
}
