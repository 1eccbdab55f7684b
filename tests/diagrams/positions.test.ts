import { expect, test } from 'vitest';
import { patchView } from '../../src/core/edits/patchView.ts';
import type { Design } from '../../src/core/model/design.ts';
import type { Rect } from '../../src/diagram/layout/layout.ts';
import { engine } from '../../src/engine/engine.ts';
import { sideBySide } from '../support/sideBySide.ts';
import { drawingOf, templateNamed } from './drawingOf.ts';
import { exportDot, hiding, importedDot, topologyOf } from './importedDot.ts';
import { tiledDrawingOf } from './tiledDrawingOf.ts';

type Places = Readonly<Record<string, readonly [number, number]>>;

function placing(design: Design, places: Places): Design {
  const positions = Object.fromEntries(Object.entries(places).map(([id, [x, y]]) => [id, { x, y }]));
  return patchView(design, { positions, pageWidth: undefined });
}

function idsOf(design: Design, type: string): string[] {
  return engine.analyze(design).index.elements.flatMap((one) => (one.type === type ? [one.id] : []));
}

const PAIR = templateNamed('drbd-single-primary');
const PAIRS = hiding(sideBySide([PAIR, PAIR, PAIR, PAIR], false), ['networks', 'sites', 'failure-domains']);
const [A = '', B = '', C = '', D = ''] = idsOf(PAIRS, 'cluster');

/** The frames in an export, after checking that the page has them in the same places. */
async function framesOf(design: Design, ids: readonly string[]): Promise<Rect[]> {
  const { items } = await drawingOf(design);
  const page = await tiledDrawingOf(engine.drawSections(engine.analyze(design)));
  return ids.map((id) => {
    const { tile, item } = page.locate(id)!;
    const frame = items.find(({ key }) => key === item.key)!.frame!;
    expect(tile.x + item.frame!.x).toBeCloseTo(frame.x, 1);
    expect(tile.y + item.frame!.y).toBeCloseTo(frame.y, 1);
    return frame;
  });
}

async function rowsOf(design: Design, ids: readonly string[]): Promise<string[][]> {
  const frames = (await framesOf(design, ids)).map((frame, at) => ({ ...frame, id: ids[at]! }));
  const tops = [...new Set(frames.map(({ y }) => Math.round(y)))].sort((a, b) => a - b);
  const sorted = frames.toSorted((a, b) => a.x - b.x);
  return tops.map((top) => sorted.filter(({ y }) => Math.round(y) === top).map(({ id }) => id));
}

test.each<[string, Places, string[][]]>([
  ['one row', { [A]: [1200, 0], [B]: [0, 0], [C]: [800, 0], [D]: [400, 0] }, [[B, D, C, A]]],
  ['one column', { [A]: [0, 1200], [B]: [0, 0], [C]: [0, 800], [D]: [0, 400] }, [[B], [D], [C], [A]]],
  ['free positions', { [A]: [-35, 512], [B]: [610, -20], [C]: [3, 64], [D]: [700, 130] }, [[C, B], [D], [A]]],
  ['a row and a part without a position', { [B]: [800, 0], [C]: [400, 0], [D]: [0, 0] }, [[D, C, B], [A]]],
])('connected parts follow %s', async (_what, places, rows) => {
  expect(await rowsOf(placing(PAIRS, places), [A, B, C, D])).toEqual(rows);
});

test.each(['LR', 'TB'] as const)('x orders the sites of a stretched cluster, direction %s', async (direction) => {
  const design = patchView(templateNamed('drbd-two-sites'), { direction });
  const [first = '', second = ''] = idsOf(design, 'site');
  const [cluster = ''] = idsOf(design, 'cluster');
  const [left, right] = await framesOf(placing(design, { [cluster]: [0, 0], [second]: [400, 0], [first]: [800, 0] }), [
    second,
    first,
  ]);
  expect(left!.x).toBeLessThan(right!.x);
});

test('x orders the servers of a connected part, and the export can be imported', async () => {
  const design = engine.remove(PAIR, idsOf(PAIR, 'cluster'));
  const swapped = placing(design, { 'server-alice': [400, 0], 'server-bob': [0, 0] });
  const [alice, bob] = await framesOf(swapped, ['server-alice', 'server-bob']);
  expect(bob!.x).toBeLessThan(alice!.x);
  const shown = patchView(swapped, { titles: 'names' });
  expect(topologyOf((await importedDot(exportDot(shown))).design).drbd).toEqual(topologyOf(design).drbd);
});

test('x orders the users of a filer', async () => {
  const design = templateNamed('nas');
  const [filer = ''] = idsOf(design, 'filer');
  const servers = idsOf(design, 'server');
  const loose = engine.remove(design, idsOf(design, 'cluster'));
  const places = Object.fromEntries([...servers.toReversed(), filer].map((id, at) => [id, [400 * at, 0] as const]));
  const [first, second] = await framesOf(placing(loose, places), servers);
  expect(second!.x).toBeLessThan(first!.x);
});
