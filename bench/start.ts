import { join } from 'node:path';
import type { Browser, Page } from '@playwright/test';
import { testIds } from '../src/app/ui/testIds.ts';
import { buildRelease, RELEASE } from './buildRelease.ts';
import { serveBuild } from './serveBuild.ts';
import { openSlowLink } from './slowLink.ts';
import { percentile, round } from './statistics.ts';
import { table } from './table.ts';

const RUNS = 5;
const MEGABITS = 10;
const TARGET = 2;

const STAGES = {
  start: 'a usable start page',
  picture: 'the Graphviz picture of a template',
  offline: 'a full offline cache',
  reopened: 'the stored design, on the next visit',
} as const;

type Stage = keyof typeof STAGES;

/** Since the page was asked for. */
interface Cost {
  readonly milliseconds: number;
  readonly bytes: number;
}

type Visit = Readonly<Record<Stage, Cost>>;

/** The page notes these times, as those of `Date.now()`. */
type Notes = Partial<Record<Stage, number>>;

/** Compares first visits over a slow link with those of the release. Each build is served by its own command. */
export async function benchStart(browser: Browser, program: string): Promise<string[]> {
  const runs: Record<'own' | 'base', Visit>[] = [];
  await serveBuild(program, (own) =>
    serveBuild(join(buildRelease(), 'cli/quorate.js'), async (base) => {
      while (runs.length < RUNS) runs.push({ base: await visit(browser, base), own: await visit(browser, own) });
    }),
  );
  const median = (build: 'own' | 'base', stage: Stage, unit: keyof Cost): number =>
    percentile(
      runs.map((run) => run[build][stage][unit]),
      0.5,
    );
  const cells = (build: 'own' | 'base', stage: Stage): string[] => [
    round(median(build, stage, 'milliseconds')),
    round(median(build, stage, 'bytes') / 1_000),
  ];
  const speed = median('base', 'picture', 'milliseconds') / median('own', 'picture', 'milliseconds');
  return [
    '## First visit',
    table([
      ['from opening the page to', 'ms', 'kB', `${RELEASE.version}: ms`, `${RELEASE.version}: kB`],
      ...(Object.keys(STAGES) as Stage[]).map((stage) => [
        STAGES[stage],
        ...cells('own', stage),
        ...cells('base', stage),
      ]),
    ]),
    `The picture comes ${speed.toFixed(2)} times as fast as in ${RELEASE.version}. The target of ${TARGET} is ${speed >= TARGET ? 'met' : '**missed**'}.`,
    `A proxy in front of \`quorate serve\` limits the download to ${MEGABITS} Mbit/s, adds no latency, and counts all bytes for the page, its workers and the service worker, with headers. The first template is clicked as soon as it is shown. Figures are medians of ${RUNS} visits in new profiles, in turn with the release.`,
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
