import type { Browser, Page } from '@playwright/test';
import { paletteTestId, testIds } from '../src/app/ui/testIds.ts';
import type { Verdict } from '../src/core/edits/verdict.ts';
import type { Design } from '../src/core/model/design.ts';
import { printDesign } from '../src/core/model/printDesign.ts';
import type { ScenarioEvent } from '../src/core/model/simulationState.ts';
import { engine } from '../src/engine/engine.ts';
import { Disk, Server } from '../src/kinds/common/index.ts';
import { timeClick, timeKey, type Evidence, type Wait } from './timeKey.ts';

export const EDITS = ['add disk', 'delete server', 'fail server', 'rename', 'undo', 'select'] as const;

export type Device = 'keyboard' | 'mouse';

/** One timed edit, and its result. */
export interface TimedEdit extends Wait {
  readonly name: (typeof EDITS)[number];
  /** Undefined if the edit changes no design. */
  readonly design?: Design;
  readonly events?: readonly ScenarioEvent[];
}

const DIAGRAM = `[data-test="${testIds.diagram}"] svg[role="group"]`;

export async function openDesign(browser: Browser, url: string, design: Design): Promise<Page> {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });
  const page = await context.newPage();
  // Opening 1,000 servers takes long on a busy machine.
  page.setDefaultTimeout(120_000);
  await page.goto(url);
  const file = { name: 'bench.json', mimeType: 'application/json', buffer: Buffer.from(printDesign(design)) };
  await page.locator(`[data-test="${testIds.fileInput}"]`).setInputFiles(file);
  await page.locator(`${DIAGRAM} [data-element]`).first().waitFor();
  await page.locator(`[data-test="${paletteTestId('disk-data')}"]`).waitFor();
  return page;
}

/**
 * Returns a function that makes each edit once, and the same edit to the design. The servers in view take turns. The added disk
 * stays, so that no round repeats the layouts of another. A name is typed with either device.
 */
export function startEditing(page: Page, start: Design, device: Device = 'keyboard'): () => AsyncGenerator<TimedEdit> {
  const isMouse = device === 'mouse';
  const press = isMouse ? click : pressEnter;
  const knownIds = new Set(
    engine
      .analyze(start)
      .index.all(Disk)
      .map((disk) => disk.id),
  );
  let [design, count] = [start, 0];
  // An edit can move the servers of a large design out of view.
  const selectServer = async (turn: number): Promise<string> => {
    const ids = await serversInView(page, start);
    const id = ids[turn % ids.length] ?? '';
    await select(page, id);
    return id;
  };
  return async function* () {
    const hostId = await selectServer(count);
    // Other disks may come into view, so the new one is recognized by its id, which is random.
    const added = `${DIAGRAM} [aria-label^="Data Disk"]:not([data-kind="arrow"], ${[...knownIds].map((one) => `[data-element="${one}"]`).join(', ')})`;
    const add = await press(page, `[data-test="${paletteTestId('disk-data')}"]`, { selector: added, change: 1 });
    const diskId = (await page.locator(added).getAttribute('data-element')) ?? '';
    knownIds.add(diskId);
    const withDisk = apply(design, engine.dropVerdict(design, { new: 'disk-data' }, hostId), diskId);
    yield { name: 'add disk', ...add, design: withDisk };

    const otherId = await selectServer(count + 1);
    const other = boxOf(otherId);
    await page.locator(other).focus();
    const gone: Evidence = { selector: other, change: -1 };
    const remove = await (isMouse ? click(page, inspectorButton('Delete'), gone) : timeKey(page, 'Delete', gone));
    yield { name: 'delete server', ...remove, design: apply(withDisk, engine.removeVerdict(withDisk, [otherId]), '') };
    const back: Evidence = { selector: other, change: 1 };
    const undo = await (isMouse
      ? click(page, `[data-test="${testIds.undo}"]`, back)
      : timeKey(page, 'Control+z', back));
    yield { name: 'undo', ...undo, design: withDisk };

    const id = await selectServer(count);
    const server = boxOf(id);
    const down = `${server}:is([aria-label*=", failed"], [aria-label*=", fenced"])`;
    const fail = await press(page, inspectorButton('Simulate failure'), { selector: down, change: 1 });
    yield { name: 'fail server', ...fail, design: withDisk, events: [{ type: 'fail', elementId: id }] };
    await findCommand(page, 'Reset simulation');
    await timeKey(page, 'Enter', { selector: down, change: -1 });

    const name = `${design.elements[id]?.name ?? ''}x`;
    await page.locator(`[id="${id}-name"]`).focus();
    await page.keyboard.press('End');
    const rename = await timeKey(page, 'x', { selector: `${server}[aria-label^="${name},"]`, change: 1 });
    design = engine.rename(id, name)(withDisk, () => '');
    yield { name: 'rename', ...rename, design };

    await page.locator(server).focus();
    const left: Evidence = { selector: `${server}[aria-pressed="true"]`, change: -1 };
    yield { name: 'select', ...(await (isMouse ? clickOtherBox(page, left) : timeKey(page, 'ArrowDown', left))) };
    count += 1;
  };
}

function inspectorButton(text: string): string {
  return `[data-test="${testIds.inspector}"] button:text-is("${text}")`;
}

async function click(page: Page, button: string, evidence: Evidence): Promise<Wait> {
  await page.locator(button).hover();
  return timeClick(page, evidence);
}

/** Clicks the first box in view that is not selected. */
async function clickOtherBox(page: Page, evidence: Evidence): Promise<Wait> {
  const point = await page.locator(`${DIAGRAM} [data-element][aria-pressed="false"]`).evaluateAll((boxes) =>
    boxes
      .map((box) => {
        const { left, top, width, height } = box.getBoundingClientRect();
        return { box, x: left + width / 2, y: top + height / 2 };
      })
      .flatMap(({ box, x, y }) => (box.contains(document.elementFromPoint(x, y)) ? { x, y } : []))
      .at(0),
  );
  if (!point) throw new Error('No other box is in view.');
  await page.mouse.move(point.x, point.y);
  return timeClick(page, evidence);
}

async function pressEnter(page: Page, button: string, evidence: Evidence): Promise<Wait> {
  await page.locator(button).focus();
  return timeKey(page, 'Enter', evidence);
}

function boxOf(id: string): string {
  return `${DIAGRAM} [data-element="${id}"]:not([data-kind="arrow"])`;
}

async function select(page: Page, id: string): Promise<void> {
  await page.locator(boxOf(id)).dispatchEvent('click', { detail: 1 });
  await page.locator(`[id="${id}-name"]`).waitFor();
  // A user takes longer than this to reach the next control, and the suggestions are checked meanwhile.
  await page.waitForTimeout(250);
}

function apply(design: Design, verdict: Verdict, newId: string): Design {
  if (!verdict.ok) throw new Error(verdict.why);
  return verdict.edit(design, () => newId);
}

/** The servers in view, by name. */
async function serversInView(page: Page, design: Design): Promise<string[]> {
  const inView = await page.locator(DIAGRAM).evaluate((svg) => {
    const pane = svg.getBoundingClientRect();
    return [...svg.querySelectorAll<SVGGElement>('[data-element]')]
      .filter((card) => {
        const { left, right, top, bottom } = card.getBoundingClientRect();
        return left >= pane.left && right <= pane.right && bottom > pane.top + 40 && top < pane.bottom - 40;
      })
      .map((card) => card.dataset['element']);
  });
  const servers = engine
    .analyze(design)
    .index.all(Server)
    .filter(({ id }) => inView.includes(id));
  return servers.toSorted((a, b) => a.name.localeCompare(b.name)).map(({ id }) => id);
}

/** Searches the command palette; Enter then runs the command. */
async function findCommand(page: Page, words: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.locator('dialog[open] input').fill(words);
  await page.locator('dialog[open] [role="option"][aria-selected="true"]', { hasText: words }).waitFor();
}
