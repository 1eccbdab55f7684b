import type { Browser, Page } from '@playwright/test';
import type { Design } from '../src/core/model/design.ts';
import { EDITS, openDesign, startEditing } from './editRound.ts';
import { nextKeyWait } from './nextKeyWait.ts';
import { timedSubjects } from './subjects.ts';
import { table } from './table.ts';
import { percentile, round } from './statistics.ts';

/** Times on one page are correlated, so the interval is computed over pairs of pages, not over rounds. */
const PAGE_PAIRS = 8;
/** Student's t for a 95 % interval with `PAGE_PAIRS - 1` degrees of freedom. */
const T_95 = 2.365;
const WARM_UP = 2;
const ROUNDS = 4;

/** The URLs of the two builds. */
interface Builds {
  readonly own: string;
  readonly other: string;
}

interface Timing {
  readonly name: string;
  readonly time: number;
}
type PagePair = Record<keyof Builds, Timing[]>;

/** Returns a function that runs one round of measurements on a page with the design. */
type Workload = (page: Page, design: Design) => () => Promise<readonly Timing[]>;

const NEXT_KEY = 'wait of the next key';

const editing: Workload = (page, design) => {
  const editRound = startEditing(page, design);
  return async () => {
    const timings: Timing[] = [];
    for await (const { name, finished } of editRound()) timings.push({ name, time: finished });
    return timings;
  };
};

const typing: Workload = (page) => async () => [{ name: NEXT_KEY, time: await nextKeyWait(page) }];

/** The edit latency of this build relative to another one, from one run in one browser. `word` selects designs by their titles. */
export async function compareBuilds(browser: Browser, builds: Builds, word = ''): Promise<string[]> {
  const rows: string[][] = [];
  const addRow = (...cells: string[]): void => {
    rows.push(cells);
    console.log(`  ${cells.join(' | ')}`);
  };
  for (const { design } of timedSubjects().filter((subject) => subject.design.title.includes(word))) {
    addRow(design.title, NEXT_KEY, ...summarize(await measure(browser, builds, design, typing), [NEXT_KEY]));
    const pairs = await measure(browser, builds, design, editing);
    for (const name of EDITS) addRow(design.title, name, ...summarize(pairs, [name]));
    addRow(design.title, 'all edits', ...summarize(pairs, EDITS));
  }
  return [
    `Both builds make the same edits in turn, on ${PAGE_PAIRS} pairs of pages with ${ROUNDS} rounds each. Times are medians to the finished picture, in milliseconds. The ratio is a geometric mean; below 1, this build is faster.`,
    `The ${NEXT_KEY} is the mean time until the main thread is free, over the second after a letter is typed into a name.`,
    table([['design', 'measured', 'other build', 'this build', 'ratio', '95 % interval'], ...rows]),
  ];
}

/** Opens the design in both builds and lets them take turns. Each build goes first on half of the pairs of pages. */
async function measure(browser: Browser, builds: Builds, design: Design, workload: Workload): Promise<PagePair[]> {
  const pairs: PagePair[] = [];
  while (pairs.length < PAGE_PAIRS) {
    const order: (keyof Builds)[] = pairs.length % 2 === 0 ? ['own', 'other'] : ['other', 'own'];
    const sessions = [];
    for (const build of order) {
      const page = await openDesign(browser, builds[build], design);
      sessions.push({ build, page, runRound: workload(page, design) });
    }
    const pair: PagePair = { own: [], other: [] };
    for (let count = 0; count < WARM_UP + ROUNDS; count += 1) {
      for (const { build, runRound } of sessions) {
        const timings = await runRound();
        if (count >= WARM_UP) pair[build].push(...timings);
      }
    }
    for (const { page } of sessions) await page.context().close();
    pairs.push(pair);
  }
  return pairs;
}

/** The median of each build, their ratio and its interval. */
function summarize(pairs: readonly PagePair[], names: readonly string[]): string[] {
  const times = (timings: readonly Timing[]): number[] =>
    timings.flatMap(({ name, time }) => (names.includes(name) ? [time] : []));
  const median = (build: keyof Builds): string => round(percentile(times(pairs.flatMap((pair) => pair[build])), 0.5));
  const logRatios = pairs.map(({ own, other }) => mean(times(own).map(Math.log)) - mean(times(other).map(Math.log)));
  const center = mean(logRatios);
  const margin = T_95 * Math.sqrt(mean(logRatios.map((value) => (value - center) ** 2)) / (PAGE_PAIRS - 1));
  const ratio = (value: number): string => Math.exp(value).toFixed(2);
  return [median('other'), median('own'), ratio(center), `${ratio(center - margin)} to ${ratio(center + margin)}`];
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}
