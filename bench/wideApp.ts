import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser } from '@playwright/test';
import { APP_ACTIONS, fixAll, type AppAction, type Sample } from './appActions.ts';
import { AppDriver } from './appDriver.ts';
import { buildRelease, RELEASE } from './buildRelease.ts';
import { serveBuild } from './serveBuild.ts';
import { SHAPES } from './shapes.ts';
import { percentile, round } from './statistics.ts';
import { table } from './table.ts';
import type { ActionTime } from './timeAction.ts';

const FACTOR = 10;
const LIMITS = { growth: 12, block: 200 };
/** For an action with its preparation, in milliseconds. */
const GIVE_UP = 60_000;
const FIX_ALL = { shape: 'gluster', size: 60, target: 8, runs: 3 };
const OPEN = 'open the design';

interface Cost extends ActionTime {
  /** The bytes of the page's heap after the action. */
  readonly heap: number;
}

/** By the name of the action. One that gave no result is missing. */
type Costs = ReadonlyMap<string, Cost>;

/** Times the actions of the app at two sizes. `QUORATE_ONLY=drbd,Export` keeps the shapes and actions that have such a word in their names. */
export async function benchWideApp(browser: Browser, url: string): Promise<string[]> {
  const words = process.env['QUORATE_ONLY']?.split(',') ?? [];
  const chosen = <T>(all: readonly T[], nameOf: (one: T) => string): readonly T[] => {
    const named = all.filter((one) => words.some((word) => nameOf(one).includes(word)));
    return named.length > 0 ? named : all;
  };
  const shapes = chosen(SHAPES, ({ name }) => name);
  const names = chosen([OPEN, ...Object.keys(APP_ACTIONS)], (name) => name);
  const columns: { readonly usual: Costs; readonly large: Costs }[] = [];
  for (const shape of shapes) {
    const at = (factor: number): Promise<Costs> => {
      console.log(`  ${shape.name} ${shape.usualSize * factor}`);
      return measure(browser, url, { text: shape.text(shape.usualSize * factor), factor }, names);
    };
    columns.push({ usual: await at(1), large: await at(FACTOR) });
  }
  const growths = (name: string, key: keyof Cost): number[] =>
    columns.map(({ usual, large }) => (large.get(name)?.[key] ?? NaN) / (usual.get(name)?.[key] ?? NaN));
  const worst = (name: string, key: keyof Cost): string =>
    against(Math.max(...growths(name, key).filter(Number.isFinite)), LIMITS.growth, ' ×');
  const head = ['action', ...shapes.map(({ name }) => name)];
  return [
    '## The app at ten times the size',
    `Milliseconds until the page is at rest, at the usual size and at ${FACTOR} times that, from one run. The limit for the growth is ${LIMITS.growth} ×. The heap is that of the page after garbage collection, without workers. A dash means that the app refused, or had no result within ${GIVE_UP / 1_000} s.`,
    table([
      [...head, 'largest growth', 'of the heap'],
      ...names.map((name) => [
        name,
        ...columns.map((sizes) =>
          [sizes.usual, sizes.large].map((one) => round(one.get(name)?.total ?? NaN)).join(' → '),
        ),
        worst(name, 'total'),
        worst(name, 'heap'),
      ]),
    ]),
    `The longest block of the page at ${FACTOR} times the size, in milliseconds. The limit is ${LIMITS.block}. The browser reports none below 50.`,
    table([
      head,
      ...names.map((name) => [
        name,
        ...columns
          .map(({ large }) => large.get(name)?.block ?? NaN)
          .map((block) => (block === 0 ? '< 50' : against(block, LIMITS.block))),
      ]),
    ]),
    ...(words.length === 0 || words.includes(RELEASE.version) ? await benchFixAll(browser, url) : []),
  ];
}

/** Compares Fix all with that of the release. */
async function benchFixAll(browser: Browser, url: string): Promise<string[]> {
  const text = SHAPES.find(({ name }) => name === FIX_ALL.shape)?.text(FIX_ALL.size);
  if (text === undefined) return [];
  const time = async (address: string): Promise<number> => {
    const app = await openApp(browser, address);
    const { total } = await fixAll(app, { text });
    await app.page.context().close();
    return total;
  };
  const times = { base: [] as number[], own: [] as number[] };
  await serveBuild(join(buildRelease(), 'cli/quorate.js'), async (released) => {
    while (times.own.length < FIX_ALL.runs) {
      times.base.push(await time(released));
      times.own.push(await time(url));
    }
  });
  const [base, own] = [percentile(times.base, 0.5), percentile(times.own, 0.5)];
  return [
    `**Fix all** of \`${FIX_ALL.shape} ${FIX_ALL.size}\`, with a slash after each mount path, shows its preview after ${round(own)} ms, and in ${RELEASE.version} after ${round(base)} ms. That is ${(base / own).toFixed(1)} times as fast; the target of ${FIX_ALL.target} is ${base / own >= FIX_ALL.target ? 'met' : '**missed**'}. These are medians of ${FIX_ALL.runs} runs in turn.`,
  ];
}

function against(value: number, limit: number, unit = ''): string {
  if (!Number.isFinite(value)) return round(value);
  return value > limit ? `**${round(value)}${unit}**` : `${round(value)}${unit}`;
}

async function openApp(browser: Browser, url: string): Promise<AppDriver> {
  const context = await browser.newContext({
    viewport: { width: 1440, height: 900 },
    serviceWorkers: 'block',
    permissions: ['clipboard-read', 'clipboard-write'],
  });
  const page = await context.newPage();
  page.setDefaultTimeout(GIVE_UP * 2);
  await page.goto(url);
  return new AppDriver(page);
}

/** Runs the actions on one page. After one that takes too long, the rest get a new page. */
async function measure(browser: Browser, url: string, sample: Sample, names: readonly string[]): Promise<Costs> {
  const costs = new Map<string, Cost>();
  const left = Object.entries(APP_ACTIONS).filter(([name]) => names.includes(name));
  for (let isOpened = true; isOpened;) {
    const app = await openApp(browser, url);
    const session = await app.page.context().newCDPSession(app.page);
    const run = async (name: string, action: AppAction): Promise<boolean> => {
      const time = await Promise.race([action(app, sample), sleep(GIVE_UP, null, { ref: false })]);
      console.log(
        `    ${name}: ${time ? `${round(time.total)} ms, block ${round(time.block)}` : time === null ? 'no result' : 'refused'}`,
      );
      if (!time) return time !== null;
      await session.send('HeapProfiler.collectGarbage');
      if (!costs.has(name)) costs.set(name, { ...time, heap: (await session.send('Runtime.getHeapUsage')).usedSize });
      return true;
    };
    isOpened = await run(OPEN, () => app.open(sample.text));
    for (let next; isOpened && (next = left.shift()) && (await run(...next)););
    await app.page.context().close();
    if (left.length === 0) break;
  }
  return costs;
}
