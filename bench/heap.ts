import type { Browser, CDPSession, Page } from '@playwright/test';
import { outlineTestId, paletteTestId, testIds } from '../src/app/ui/testIds.ts';
import { designOfPairs } from './designs.ts';
import { openDesign } from './editRound.ts';
import { table } from './table.ts';
import { round } from './statistics.ts';

const SERVERS = 100;
const [FEW, MANY] = [10, 1_000];
/** After this many edits the page gets time to check and save the design. */
const BURST = 10;

/** The used JavaScript heap in bytes, after garbage collection. */
interface Heap {
  readonly withHistory: number;
  readonly withoutHistory: number;
}

/** Compares the heap of one page after a few edits and after many. */
export async function benchHeap(browser: Browser, url: string): Promise<string[]> {
  const page = await openDesign(browser, url, designOfPairs(SERVERS));
  try {
    const session = await page.context().newCDPSession(page);
    const few = await heapAfter(page, session, [0, FEW]);
    const many = await heapAfter(page, session, [FEW, MANY]);
    const row = (edits: number, { withoutHistory, withHistory }: Heap): string[] => [
      String(edits),
      ...[withoutHistory, withHistory].map((bytes) => `${round(bytes / 1e6)} MB`),
    ];
    return [
      '## Memory of the page',
      table([['edits', 'without undo history', 'with it'], row(FEW, few), row(MANY, many)]),
      `This is the JavaScript heap after garbage collection, at ${SERVERS} servers. The edits rename a server, add a disk and delete it.`,
    ];
  } finally {
    await page.context().close();
  }
}

async function heapAfter(page: Page, session: CDPSession, [from, to]: readonly [number, number]): Promise<Heap> {
  for (let count = from; count < to; count += 1) {
    await edit(page, count);
    if (count % BURST === 0) await waitUntilSaved(page);
  }
  const withHistory = await usedHeap(page, session);
  const undo = page.locator(`[data-test="${testIds.undo}"]`);
  const nextUndo = async (): Promise<string> => (await undo.getAttribute('aria-label')) ?? '';
  // One step further would close the design.
  for (let label = await nextUndo(); /^Undo: (?!Open)/.test(label); label = await nextUndo()) {
    await undo.dispatchEvent('click');
    // The label follows the diagram. No two steps in a row have the same one.
    await undo.and(page.locator(`:not([aria-label=${JSON.stringify(label)}])`)).waitFor();
  }
  await rename(page, 0, `after${to}`);
  // That text box keeps the earlier history, so that Esc can restore it. Go on to another server.
  await rename(page, 1, `last${to}`);
  return { withHistory, withoutHistory: await usedHeap(page, session) };
}

/** Each wait fails unless the edit has happened. */
async function edit(page: Page, count: number): Promise<void> {
  const pair = Math.floor(count / 3) % 5;
  const inspector = page.locator(`[data-test="${testIds.inspector}"]`);
  if (count % 3 === 0) return rename(page, pair, `host${count}`);
  if (count % 3 === 1) {
    await page.locator(`[data-test="${paletteTestId('disk-data')}"]`).dispatchEvent('click');
    await inspector.locator('h2:text-is("Disk")').waitFor();
  } else {
    await inspector.locator('button:text-is("Delete")').dispatchEvent('click');
    await inspector.locator('h2:text-is("Disk")').waitFor({ state: 'detached' });
  }
}

async function rename(page: Page, pair: number, name: string): Promise<void> {
  const id = `server-alice${pair}`;
  const row = `[data-test="${outlineTestId(id)}"]`;
  await page.locator(row).dispatchEvent('click');
  await page.locator(`[id="${id}-name"]`).fill(name);
  await page.locator(`${row}[aria-label^="${name},"]`).waitFor();
}

async function waitUntilSaved(page: Page): Promise<void> {
  await page.locator(`[data-test="${testIds.saveState}"][data-phase="saved"]`).waitFor();
}

async function usedHeap(page: Page, session: CDPSession): Promise<number> {
  await waitUntilSaved(page);
  await page.waitForTimeout(1_000);
  await session.send('HeapProfiler.collectGarbage');
  return (await session.send('Runtime.getHeapUsage')).usedSize;
}
