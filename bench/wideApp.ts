import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser } from '@playwright/test';
import { APP_ACTIONS, type AppAction, type Sample } from './appActions.ts';
import { AppDriver } from './appDriver.ts';
import { FACTOR, GROWTH_COLUMNS, growthCells, worstCell, type Cost } from './growth.ts';
import { SHAPES } from './shapes.ts';
import { round } from './statistics.ts';
import { table } from './table.ts';

/** The longest block of the page that is acceptable, in milliseconds. */
const MAX_BLOCK = 200;
/** For an action with its preparation, in milliseconds. */
const GIVE_UP = 60_000;
const OPEN = 'open the design';

/** The cost of an action with its longest block, or why it has none. */
type Outcome = (Cost & { readonly block: number }) | string;

/** By the name of the action. */
type Costs = ReadonlyMap<string, Outcome>;

/** Times the actions of the app at two sizes. `QUORATE_ONLY=drbd,Export` keeps the shapes and actions that have such a word in their names. */
export async function benchWideApp(browser: Browser, url: string): Promise<string[]> {
  const words = process.env['QUORATE_ONLY']?.split(',') ?? [];
  const chosen = <T>(all: readonly T[], nameOf: (one: T) => string): readonly T[] => {
    const named = all.filter((one) => words.some((word) => nameOf(one).includes(word)));
    return named.length > 0 ? named : all;
  };
  const shapes = chosen(SHAPES, ({ name }) => name);
  const names = chosen([OPEN, ...Object.keys(APP_ACTIONS)], (name) => name);
  const columns: { readonly shape: string; readonly usual: Costs; readonly large: Costs }[] = [];
  for (const shape of shapes) {
    const at = (factor: number): Promise<Costs> => {
      console.log(`  ${shape.name} ${shape.usualSize * factor}`);
      return measure(browser, url, { text: shape.text(shape.usualSize * factor), factor }, names);
    };
    columns.push({ shape: shape.name, usual: await at(1), large: await at(FACTOR) });
  }
  const rowOf = (name: string): string[] => {
    const growths = columns.map(({ shape, usual, large }) => ({
      shape,
      usual: usual.get(name) ?? 'not run',
      large: large.get(name) ?? 'not run',
    }));
    const blocks = growths.flatMap(({ shape, large }) =>
      typeof large === 'string' ? [] : { shape, value: large.block },
    );
    return [name, ...growthCells(growths), worstCell(blocks, MAX_BLOCK)];
  };
  return [
    '## The app at ten times the size',
    `Milliseconds until the page is at rest, for the same shapes, from one run. The memory is the heap of the page after garbage collection, without workers. The longest block of the page is for the large size; its limit is ${MAX_BLOCK} ms, and the browser reports none below 50.`,
    table([['action', ...GROWTH_COLUMNS, 'longest block'], ...names.map(rowOf)]),
  ];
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
  const costs = new Map<string, Outcome>();
  const left = Object.entries(APP_ACTIONS).filter(([name]) => names.includes(name));
  for (let isOpened = true; isOpened;) {
    const app = await openApp(browser, url);
    const session = await app.page.context().newCDPSession(app.page);
    const run = async (name: string, action: AppAction): Promise<boolean> => {
      const time = await Promise.race([action(app, sample), sleep(GIVE_UP, null, { ref: false })]);
      const reason = time === null ? `over ${GIVE_UP / 1_000} s` : 'refused';
      console.log(`    ${name}: ${time ? `${round(time.total)} ms, block ${round(time.block)}` : reason}`);
      if (!time) {
        costs.set(name, reason);
        return time !== null;
      }
      await session.send('HeapProfiler.collectGarbage');
      const { usedSize } = await session.send('Runtime.getHeapUsage');
      if (!costs.has(name)) costs.set(name, { milliseconds: time.total, block: time.block, bytes: usedSize });
      return true;
    };
    isOpened = await run(OPEN, () => app.open(sample.text));
    for (let next; isOpened && (next = left.shift()) && (await run(...next)););
    await app.page.context().close();
    if (left.length === 0) break;
  }
  return costs;
}
