import type { Browser } from '@playwright/test';
import type { Design } from '../src/core/model/design.ts';
import { designOfPairs } from './designs.ts';
import { editRound, EDITS, openDesign, type TimedEdit } from './editRound.ts';
import { table, type Report } from './report.ts';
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

type Timing = Pick<TimedEdit, 'name' | 'time'>;
type PagePair = Record<keyof Builds, Timing[]>;

/** The edit latency of this build relative to another one, from one run in one browser. */
export async function compareBuilds(browser: Browser, builds: Builds): Promise<Report> {
  const rows: string[][] = [];
  for (const design of [10, 100, 1_000].map((servers) => designOfPairs(servers))) {
    const pairs: PagePair[] = [];
    for (let count = 0; count < PAGE_PAIRS; count += 1) {
      pairs.push(await measure(browser, builds, design, count % 2 === 0 ? ['own', 'other'] : ['other', 'own']));
    }
    for (const name of EDITS) rows.push([design.title, name, ...summarize(pairs, [name])]);
    rows.push([design.title, 'all four', ...summarize(pairs, EDITS)]);
  }
  return {
    title: 'Edits relative to another build',
    targets: [],
    blocks: [
      `Both builds make the same edits in turn, on ${PAGE_PAIRS} pairs of pages with ${ROUNDS} rounds each. Times are medians. The ratio is a geometric mean; below 1, this build is faster.`,
      table([['design', 'edit', 'other build', 'this build', 'ratio', '95 % interval'], ...rows]),
    ],
  };
}

/** Opens the design in both builds, in the given order, and lets them take turns. */
async function measure(
  browser: Browser,
  builds: Builds,
  design: Design,
  order: readonly (keyof Builds)[],
): Promise<PagePair> {
  const sessions = [];
  for (const build of order) {
    sessions.push({ build, design, addedIds: [] as string[], page: await openDesign(browser, builds[build], design) });
  }
  const timings: PagePair = { own: [], other: [] };
  for (let count = 0; count < WARM_UP + ROUNDS; count += 1) {
    for (const session of sessions) {
      const edits = await editRound(session.page, session.design, count, session.addedIds);
      session.design = edits.at(-1)?.design ?? session.design;
      if (count >= WARM_UP) timings[session.build].push(...edits.map(({ name, time }) => ({ name, time })));
    }
  }
  for (const { page } of sessions) await page.context().close();
  return timings;
}

/** The median of each build, their ratio and its interval. */
function summarize(pairs: readonly PagePair[], names: readonly Timing['name'][]): string[] {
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
