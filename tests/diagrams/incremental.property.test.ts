import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { addRules } from '#engine/addRules.ts';
import { patchElement, putElements } from '../../src/core/edits/edit.ts';
import type { Design, ViewSettings } from '../../src/core/model/design.ts';
import type { ScenarioEvent } from '../../src/core/model/simulationState.ts';
import { makeDrawing } from '../../src/diagram/drawing/makeDrawing.ts';
import { partsOf } from '../../src/diagram/drawing/parts.ts';
import { legendOf } from '../../src/diagram/legend/legendOf.ts';
import type { CardDiagram } from '../../src/diagram/model/cardDiagram.ts';
import { asOneSection } from '../../src/diagram/model/sections.ts';
import type { TiledDrawing } from '../../src/diagram/tiles/tiledDrawing.ts';
import { tilesOf } from '../../src/diagram/tiles/tilesOf.ts';
import { createEngine } from '../../src/engine/createEngine.ts';
import { drawDiagram } from '../../src/engine/drawDiagram.ts';
import { engine } from '../../src/engine/engine.ts';
import { layoutDiagram } from '../../src/platform/layout/layoutDiagram.ts';
import { sampleRuns } from '../support/full.ts';
import { sideBySide } from '../support/sideBySide.ts';
import { smallerDesign } from '../support/smallerDesign.ts';
import { templateNamed, TEMPLATES } from './drawingOf.ts';
import { tiledDrawingOf } from './tiledDrawingOf.ts';

const LAYERS = engine.kinds.flatMap((kind) => kind.layers.map(({ id }) => id));
/** While these are hidden, each group is a section. */
const SHARED_LAYERS = ['networks', 'sites', 'failure-domains'];

interface State {
  readonly design: Design;
  readonly events: readonly ScenarioEvent[];
}

function withView(design: Design, view: Partial<ViewSettings>): Design {
  return { ...design, view: { ...design.view, ...view } };
}

function pick<T>(list: readonly T[], at: number): T {
  return list[at % list.length]!;
}

/** `id` is an element, and `at` is a random number. */
const EDITS: Readonly<Record<string, (design: Design, id: string, at: number) => Design>> = {
  rename: (design, id, at) => patchElement(design, id, { name: `name${'x'.repeat(at % 30)}` }),
  remove: (design, id) => engine.remove(design, [id]),
  annotate: (design, id, at) => patchElement(design, id, { note: `Note ${at}` }),
  reorder: (design, id, at) => patchElement(design, id, { order: at % 40 }),
  add: (design, id, at) => {
    const item = pick(engine.palette, at).id;
    const verdict = [id, undefined]
      .map((target) => engine.dropVerdict(design, { new: item }, target))
      .find(({ ok }) => ok);
    let count = 0;
    return verdict?.ok ? verdict.edit(design, (type) => `${type}-new-${at}-${(count += 1)}`) : design;
  },
  place: (design, _id, at) => {
    const { id } = pick(engine.analyze(design).index.children(), at);
    return withView(design, { positions: { ...design.view.positions, [id]: { x: at % 500, y: at % 300 } } });
  },
  arrange: (design, _id, at) => {
    const items = engine
      .nesting(design)
      .roots.map(({ id }) => id)
      .reverse();
    return withView(design, { grid: { direction: pick(['row', 'column'], at), items }, pageWidth: 170 });
  },
  toggleLayer: (design, _id, at) => {
    const [layer, hidden] = [pick(LAYERS, at), design.view.hiddenLayers];
    return withView(design, {
      hiddenLayers: hidden.includes(layer) ? hidden.filter((one) => one !== layer) : [...hidden, layer],
    });
  },
  restyle: (design, _id, at) =>
    withView(
      design,
      pick<Partial<ViewSettings>>(
        [{ direction: 'TB' }, { titles: 'roles' }, { lines: 'straight' }, { clients: 'collapsed' }],
        at,
      ),
    ),
};

function applyStep(history: readonly State[], [name, which, at]: readonly [string, number, number]): State {
  const { design, events } = history.at(-1)!;
  const id = pick(Object.keys(design.elements), which);
  if (name === 'undo') return pick(history, at);
  if (name === 'fail') return { design, events: [...events, { type: 'fail', elementId: id }] };
  if (name === 'recover')
    return { design, events: [...events, { type: 'recover', elementId: events[0]?.elementId ?? id }] };
  const edited = EDITS[name]!(design, id, at);
  return { design: edited, events: events.filter(({ elementId }) => Object.hasOwn(edited.elements, elementId)) };
}

/** Everything that the page reads from a drawing. */
function contentOf(drawing: TiledDrawing, design: Design): unknown {
  const { title, view, centerX, boxCount } = drawing;
  return {
    title,
    view,
    centerX,
    boxCount,
    tiles: drawing.tiles.map((tile) => ({
      ...tile,
      items: tile.items(),
      findings: tile.findings().map(({ ruleId, elementId }) => `${ruleId} ${elementId}`),
    })),
    places: Object.keys(design.elements).map((id) => drawing.locate(id)?.item.key),
    legend: drawing.legend(),
  };
}

/** The cards without what follows the order of the groups: that of frames and links, and which row of a shared element is first. */
function unordered({ cards, frames, links }: CardDiagram): unknown {
  const sorted = (items: readonly unknown[]): string[] => items.map((item) => JSON.stringify(item)).sort();
  const rowIds = cards.flatMap((card) => card.rows.map((row) => row.id));
  expect(new Set(rowIds).size).toBe(rowIds.length);
  return {
    cards: cards.map((card) => ({ ...card, rows: card.rows.map((row) => ({ ...row, id: row.slotKey })) })),
    frames: sorted(frames),
    links: sorted(links),
  };
}

const template = fc.constantFrom(...TEMPLATES.map(([id]) => id));
const step = fc.tuple(
  fc.constantFrom(...Object.keys(EDITS), 'fail', 'fail', 'recover', 'undo'),
  fc.nat(9999),
  fc.nat(9999),
);

test('after any edits and failures, the incremental diagram equals that of the whole design from scratch', async () => {
  let sectioned = 0;
  await fc.assert(
    fc.property(
      fc.tuple(template, template, template),
      fc.boolean(),
      fc.array(step, { minLength: 4, maxLength: 8 }),
      fc.constantFrom('TB', 'TB', 'LR'),
      fc.oneof(fc.constant(SHARED_LAYERS), fc.subarray(SHARED_LAYERS)),
      async ([first, ...others], share, steps, workbenchDirection, hiddenLayers) => {
        const start = sideBySide([templateNamed(first), ...others.map(templateNamed).map(smallerDesign)], share);
        const history: State[] = [{ design: withView(start, { hiddenLayers, workbenchDirection }), events: [] }];
        for (const next of [undefined, ...steps]) {
          if (next) history.push(applyStep(history, next));
          const { design, events } = history.at(-1)!;
          const analysis = engine.analyze(design, events);
          const incremental = engine.drawSections(analysis);
          if (incremental.sections.length > 2) sectioned += 1;
          const tiles = tilesOf(incremental);

          const fresh = addRules(createEngine(engine.kinds, []), []);
          const copy = fresh.analyze(structuredClone(design), structuredClone(events));
          const whole = fresh.draw(copy, []);
          const unsplit = drawDiagram(fresh.kinds, copy.view, copy.design, []);
          expect(unordered(whole.cards)).toEqual(unordered(unsplit.cards));
          // Exports and printing find the page's layouts in the cache.
          expect(tiles.map(({ graph }) => graph)).toEqual(partsOf(whole).map(({ graph }) => graph));
          const actual = await tiledDrawingOf(incremental, analysis.findings);
          const expected = await tiledDrawingOf(asOneSection(whole, copy.index), analysis.findings);
          expect(JSON.stringify(contentOf(actual, design), null, 1)).toBe(
            JSON.stringify(contentOf(expected, design), null, 1),
          );
        }
      },
    ),
    { numRuns: sampleRuns(60, 3), endOnFailure: true },
  );
  expect(sectioned).toBeGreaterThan(sampleRuns(40, 2));
});

const MIXED = withView(
  sideBySide([templateNamed('nas'), templateNamed('san'), templateNamed('drbd-single-primary')], true),
  {
    hiddenLayers: SHARED_LAYERS,
  },
);

test.each([
  ['independent groups', { ...patchElement(MIXED, 'lun-0-copy0', { note: 'Thin' }), note: 'Draft' }],
  ['a design with everything shown', withView(templateNamed('drbd-two-sites'), { hiddenLayers: [] })],
])('the page shows the same as an export of %s', async (_what, design) => {
  const analysis = engine.analyze(design, [{ type: 'fail', elementId: 'server-kolab1-copy0' }]);
  const whole = engine.draw(analysis);
  const layout = await layoutDiagram(whole);
  if (!layout.ok) throw new Error(layout.error);
  const exported = makeDrawing(layout.value, whole, { style: 'workbench', theme: 'light' });
  const page = await tiledDrawingOf(engine.drawSections(analysis), analysis.findings);
  const near = (value: number | undefined) => (value === undefined ? undefined : expect.closeTo(value, 1));
  const shown = page.tiles.flatMap(({ x, y, items }) =>
    items().map(({ key, label, frame, connector }) => {
      const [left, top] = frame ? [frame.x, frame.y] : (connector?.points[0] ?? []);
      return [key, { label, x: left === undefined ? left : x + left, y: top === undefined ? top : y + top }] as const;
    }),
  );
  expect(shown).toHaveLength(exported.items.length);
  expect(Object.fromEntries(shown)).toEqual(
    Object.fromEntries(
      exported.items.map(({ key, label, frame, connector }) => {
        const [x, y] = frame ? [frame.x, frame.y] : (connector?.points[0] ?? []);
        return [key, { label, x: near(x), y: near(y) }];
      }),
    ),
  );
  expect(page.view).toEqual({
    ...exported.view,
    width: near(exported.view.width),
    height: near(exported.view.height),
  });
  expect(page.legend()).toEqual(legendOf(whole, 'workbench'));
});

test('an edit, a failure and a new finding redraw only the tile that they affect', async () => {
  const itemsOf = async (design: Design, events: readonly ScenarioEvent[] = [], withFindings = false) => {
    const analysis = engine.analyze(design, events);
    const findings = withFindings ? [{ ...analysis.findings[0]!, elementId: 'server-alice-copy1' }] : [];
    return (await tiledDrawingOf(engine.drawSections(analysis), findings)).tiles.map((tile) => tile.items());
  };
  const start = structuredClone(MIXED);
  const before = await itemsOf(start);
  const redrawn = (after: typeof before) => after.filter((items) => !before.includes(items)).length;
  expect(before.length).toBeGreaterThanOrEqual(3);
  expect(redrawn(await itemsOf(patchElement(start, 'server-alice-copy1', { name: 'carol' })))).toBe(1);
  expect(redrawn(await itemsOf(start, [{ type: 'fail', elementId: 'server-alice-copy1' }]))).toBe(1);
  expect(redrawn(await itemsOf(start, [], true))).toBe(1);
});

test.each(['networks', 'sites'])('with %s shown, a rename typesets no card of another group again', (layer) => {
  const pair = templateNamed('drbd-two-sites');
  const start = withView(sideBySide([pair, pair, pair], true), {
    hiddenLayers: SHARED_LAYERS.filter((one) => one !== layer),
  });
  const cardsOf = (design: Design) =>
    tilesOf(engine.drawSections(engine.analyze(design)))
      .flatMap(({ cards }) => cards)
      .filter(({ card }) => card.role === 'server');
  const before = cardsOf(start);
  const after = cardsOf(patchElement(start, 'server-alice-copy1', { name: 'ALICE' }));
  expect(after).toHaveLength(9);
  const typeset = after.filter((one) => !before.includes(one)).map(({ card }) => card.elementId);
  expect(typeset).toContain('server-alice-copy1');
  expect(typeset.filter((id) => !id.endsWith('-copy1'))).toEqual([]);
});

test('a power feed of two groups has a row in each, and no card; an unused rack and feed are cards', () => {
  const pair = templateNamed('drbd-single-primary');
  const feed = { type: 'failure-domain', name: 'Feed', order: 0, sort: 'power-feed' };
  const rack = { id: 'rack', type: 'site', name: 'Rack', order: 0, scale: 'rack' };
  const added = [{ ...feed, id: 'feed', siteId: 'rack' }, { ...feed, id: 'spare' }, rack];
  const design = ['server-alice', 'server-bob-copy0'].reduce(
    (before, id) => patchElement(before, id, { domainIds: ['feed'] }),
    putElements(withView(sideBySide([pair, pair], true), { hiddenLayers: [] }), added),
  );
  const analysis = engine.analyze(design);
  const { cards } = engine.draw(analysis, []);
  expect(unordered(cards)).toEqual(unordered(drawDiagram(engine.kinds, analysis.view, design, []).cards));
  expect(cards.cards.filter(({ role }) => role === 'other').map(({ elementId }) => elementId)).toEqual([
    'rack',
    'spare',
  ]);
  expect(cards.cards.flatMap(({ rows }) => rows).filter(({ elementId }) => elementId === 'feed')).toHaveLength(2);
});
