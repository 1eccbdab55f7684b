import { Disk } from '#kinds/common/index.ts';
import type { Browser, Page } from '@playwright/test';
import { testIds } from '../src/app/ui/testIds.ts';
import type { Design } from '../src/core/model/design.ts';
import { printDesign } from '../src/core/model/printDesign.ts';
import type { ScenarioEvent } from '../src/core/model/simulationState.ts';
import { engine } from '../src/engine/engine.ts';
import type { DomChange } from './floor.ts';
import { takeSnapshot } from './snapshot.ts';
import { timeKey, type Evidence } from './timeKey.ts';

export const EDITS = ['rename', 'add disk', 'undo', 'fail server'] as const;

interface TimedChange extends DomChange {
  readonly time: number;
}

/** One timed edit, and its result. */
export interface TimedEdit extends TimedChange {
  readonly name: (typeof EDITS)[number];
  readonly design: Design;
  readonly events?: readonly ScenarioEvent[];
}

const PANE = `[data-test="${testIds.diagram}"]`;
const DIAGRAM = `${PANE} svg[role="group"]`;
/** Longer than the delay before the app saves an edit, in milliseconds. */
const SAVE_TIME = 400;

export async function openDesign(browser: Browser, url: string, design: Design): Promise<Page> {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });
  const page = await context.newPage();
  // Opening 1,000 servers takes long on a busy machine.
  page.setDefaultTimeout(120_000);
  await page.goto(url);
  const file = { name: 'bench.json', mimeType: 'application/json', buffer: Buffer.from(printDesign(design)) };
  await page.locator(`[data-test="${testIds.fileInput}"]`).setInputFiles(file);
  await page.locator(`${DIAGRAM} [data-element^="server-"]`).first().waitFor();
  return page;
}

/**
 * Makes each edit once with the keyboard, on a server that is in view, and the same edit to `start`. One added disk stays, so
 * the next round cannot find its layout in the cache. `addedIds` collects the ids of the added disks.
 */
export async function editRound(page: Page, start: Design, round: number, addedIds: string[]): Promise<TimedEdit[]> {
  const id = await serverInView(page, start, round);
  const server = `${DIAGRAM} [data-element="${id}"]`;
  const name = `${start.elements[id]?.name ?? ''}x`;
  const select = async (): Promise<void> => {
    await page.locator(server).dispatchEvent('click', { detail: 1 });
    await page.locator(`[id="${id}-name"]`).waitFor();
  };
  const addDisk = async (): Promise<TimedChange> => {
    await select();
    await page.locator(server).focus();
    // Other disks may come into view, so the new one is recognized by its unknown id.
    const known = [
      '[data-element$="-vdb"]',
      ...[...dataDisksOf(start).flatMap((disk) => (disk.id.endsWith('-vdb') ? [] : disk.id)), ...addedIds].map(
        (one) => `[data-element="${one}"]`,
      ),
    ];
    const selector = `${DIAGRAM} [aria-label^="Data Disk"]:not(${known.join(', ')})`;
    // Builds whose lines have no owners are older than the shortcuts with Alt.
    const isOlder = (await page.locator(`${DIAGRAM} [data-kind=arrow]:not([data-owners])`).count()) > 0;
    const timed = await timeEdit(page, isOlder ? 'd' : 'Alt+k', { selector, change: 1 });
    addedIds.push((await page.locator(selector).getAttribute('data-element')) ?? '');
    return timed;
  };

  await select();
  await page.locator(`[id="${id}-name"]`).focus();
  await page.keyboard.press('End');
  const rename = await timeEdit(page, 'x', { selector: `${server}[aria-label^="${name},"]`, change: 1 });
  await addDisk();
  const add = await addDisk();
  const undo = await timeEdit(page, 'Control+z', {
    selector: `${DIAGRAM} [data-element="${addedIds.at(-1)}"]`,
    change: -1,
  });
  await select();
  const down = `${server}:is([aria-label*=", failed"], [aria-label*=", fenced"])`;
  await page.locator(`[data-test="${testIds.inspector}"]`).getByRole('button', { name: 'Simulate failure' }).focus();
  const fail = await timeEdit(page, 'Enter', { selector: down, change: 1 });
  await findCommand(page, 'Reset simulation');
  await timeKey(page, 'Enter', { selector: down, change: -1 });
  await page.waitForTimeout(SAVE_TIME);

  const renamed = engine.rename(id, name)(start, (type) => `${type}-${round}`);
  const design = withDisk(renamed, id, `disk-kept-${round}`);
  return [
    { name: 'rename', ...rename, design: renamed },
    { name: 'add disk', ...add, design: withDisk(design, id, 'disk-undone') },
    { name: 'undo', ...undo, design },
    { name: 'fail server', ...fail, design, events: [{ type: 'fail', elementId: id }] },
  ];
}

async function timeEdit(page: Page, key: string, evidence: Evidence): Promise<TimedChange> {
  await page.locator(`${PANE} [aria-busy="false"]`).waitFor();
  const before = await takeSnapshot(page, DIAGRAM);
  const time = await timeKey(page, key, evidence);
  return { time, before, after: await takeSnapshot(page, DIAGRAM) };
}

function withDisk(design: Design, serverId: string, diskId: string): Design {
  const verdict = engine.dropVerdict(design, { new: 'disk-data' }, serverId);
  if (!verdict.ok) throw new Error(verdict.why);
  return verdict.edit(design, () => diskId);
}

/** The id of a server with data disks that is in view. Separate pairs take turns. */
async function serverInView(page: Page, design: Design, round: number): Promise<string> {
  const inView = await page.locator(DIAGRAM).evaluate((svg) => {
    const pane = svg.getBoundingClientRect();
    return [...svg.querySelectorAll<SVGGElement>('[data-element^="server-"]')]
      .filter((card) => {
        const { left, right, top, bottom } = card.getBoundingClientRect();
        return left >= pane.left && right <= pane.right && bottom > pane.top + 40 && top < pane.bottom - 40;
      })
      .map((card) => card.dataset['element'] ?? '');
  });
  const ids = inView.filter((id) => /^server-(alice|node)/.test(id));
  // The cards of one cluster have the same height, so only more disks on the same server change its layout.
  const edited = ids.find((id) => id.startsWith('server-node') && design.elements[id]?.name.endsWith('x'));
  const id = edited ?? ids[round % ids.length] ?? inView[0];
  if (id === undefined) throw new Error('No server is in view.');
  return id;
}

/** Searches the command palette; Enter then runs the command. */
async function findCommand(page: Page, words: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.locator('dialog[open] input').fill(words);
  await page.locator('dialog[open] [role="option"][aria-selected="true"]', { hasText: words }).waitFor();
}

function dataDisksOf(design: Design): Disk[] {
  return engine
    .analyze(design)
    .index.all(Disk)
    .filter(({ purpose }) => purpose !== 'os');
}

/** Moves the selection from a server to the next item with the arrow key. */
export async function timeSelection(page: Page, design: Design, round: number): Promise<number> {
  const id = await serverInView(page, design, round);
  const server = `${DIAGRAM} [data-element="${id}"]`;
  await page.locator(server).dispatchEvent('click', { detail: 1 });
  await page.locator(`[id="${id}-name"]`).waitFor();
  await page.locator(server).focus();
  return timeKey(page, 'ArrowDown', { selector: `${server}[aria-pressed="true"]`, change: -1 });
}
