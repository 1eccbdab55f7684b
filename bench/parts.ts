import { resolve } from 'node:path';
import type { Browser } from '@playwright/test';
import { benchCommands } from './commands.ts';
import { benchConfigImport } from './configImport.ts';
import { benchDocument } from './document.ts';
import { benchEdits } from './edits.ts';
import { benchGestures } from './gestures.ts';
import { benchGraphviz } from './graphviz.ts';
import { benchHeap } from './heap.ts';
import { table, type Report } from './report.ts';
import { benchResilience } from './resilience.ts';
import { benchStart, type Bytes } from './start.ts';
import { round } from './statistics.ts';
import { benchViews } from './views.ts';
import { benchAgainstRelease } from './release.ts';

/** `url` is that of the built app. */
export type Part = (browser: Browser, url: string) => Promise<Report>;

const PROGRAM = resolve('dist/cli/quorate.js');

/** The parts of a full run, which make up the page of results. */
export const PAGE_PARTS: Readonly<Record<string, Part>> = {
  edits: benchEdits,
  graphviz: benchGraphviz,
  release: () => Promise.resolve(benchAgainstRelease(PROGRAM)),
  start: reportStart,
};

/** All parts of the benchmark, by the name that selects them on the command line. */
export const PARTS: Readonly<Record<string, Part>> = {
  ...PAGE_PARTS,
  views: (browser, url) => benchViews(browser, url, PROGRAM),
  gestures: reportGestures,
  commands: () => Promise.resolve(reportCommands()),
  resilience: () => Promise.resolve(benchResilience(PROGRAM)),
  document: () => Promise.resolve(benchDocument(PROGRAM)),
  heap: benchHeap,
  import: () => Promise.resolve(benchConfigImport(PROGRAM)),
};

async function reportStart(browser: Browser, url: string): Promise<Report> {
  const start = await benchStart(browser, url);
  const what = 'download before the first diagram, with Brotli and without Graphviz';
  return {
    title: 'Start',
    targets: [{ what, value: start.app.brotli / 1000, bound: 'at most', limit: 300, unit: 'kB' }],
    blocks: [
      table([
        ['loaded', 'plain', 'gzip', 'brotli'],
        ['until the start page can be used', ...kilobytes(start.startPage)],
        ['until the first diagram, without Graphviz', ...kilobytes(start.app)],
        ['the worker with Graphviz', ...kilobytes(start.graphviz)],
      ]),
      table([
        ['from', 'to', 'ms'],
        ['opening the page in a new profile', 'first paint', round(start.firstPaint)],
        ['opening the page in a new profile', 'the start page accepts input', round(start.usable)],
        ['click on a template, 0.3 s after hovering over it', 'its diagram', round(start.template)],
        ['opening the page again', 'diagram of the stored design', round(start.reopened)],
      ]),
    ],
  };
}

function kilobytes({ plain, gzip, brotli }: Bytes): string[] {
  return [plain, gzip, brotli].map((bytes) => `${round(bytes / 1000)} kB`);
}

async function reportGestures(browser: Browser, url: string): Promise<Report> {
  const { elements, gestures } = await benchGestures(browser, url);
  return {
    title: 'Gestures on the diagram',
    targets: [],
    blocks: [
      `Main-thread time for each step of a gesture with ${elements} elements, from one frame to the next, as Chromium counts it.`,
      table([
        ['gesture', 'p50', 'p95', 'longest'],
        ...gestures.map(({ name, p50, p95, longest }) => [name, round(p50), round(p95), round(longest)]),
      ]),
    ],
  };
}

function reportCommands(): Report {
  const results = benchCommands(PROGRAM);
  return {
    title: 'Commands',
    targets: [],
    blocks: [
      'The built CLI on DRBD pairs, including its start-up. At 100 servers the median of three runs, at 1,000 servers one run.',
      table([
        ['command', '100 servers', '1,000 servers', 'peak memory at 1,000'],
        ...results.map(({ command, small, large }) => [
          `\`${command}\``,
          round(small.milliseconds),
          round(large.milliseconds),
          `${round(large.bytes / 1e6)} MB`,
        ]),
      ]),
    ],
  };
}
