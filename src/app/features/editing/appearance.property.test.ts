import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { renderDesign } from '#api/renderDesign.ts';
import { setNote } from '#core/edits/setNote.ts';
import { calloutIdOf, ICON_LABELS, ownerOf } from '#core/model/appearance.ts';
import { idsIn } from '#core/model/grid.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { siblingsOf } from '#diagram/placement/siblings.ts';
import { boxesOf, nodeIdOf } from '#diagram/tiles/boxes.ts';
import { engine } from '#engine/engine.ts';
import { generator } from '#engine/generator.ts';
import { drawingOf, TEMPLATES } from '../../../../tests/diagrams/drawingOf.ts';
import { pageOf } from '../../../../tests/diagrams/tiledDrawingOf.ts';
import { TRIAL_NAMES, trialDesign } from '../../../../tests/support/caseDesigns.ts';
import { everyNth, sample, sampleRuns } from '../../../../tests/support/full.ts';
import { appearanceTarget, appearanceVerdict } from '../../state/appearance.ts';
import { lineOf, selectLine } from '../../state/selectedLine.ts';
import { setShownDrawing } from '../../state/shownDrawing.ts';
import { applyVerdict, currentDesign, openDesign, select, undoStep, useEditor } from '../../state/store.ts';
import { planMove } from './planGesture.ts';
import { planSlide } from './planSlide.ts';
import { generate } from '#tests/support/generate.ts';

const SEED = Number(process.env['QUORATE_DIAGRAM_SEED'] ?? 105);

const itemsOf = (drawing) => drawing.tiles.flatMap((tile) => tile.items()).filter(({ key }) => key !== 'paper');
const textOf = (items) => items.flatMap(({ shapes }) => shapes.flatMap((shape) => shape.text ?? [])).join(' ');

/** What a design does to the hosts, and what the checks say about it. */
function effectsOf(design) {
  const analysis = engine.analyze(design);
  const bundle = generator.bundle(analysis, { images: 'later' });
  const files = bundle.value.texts.filter(({ path }) => /^(?:hosts|clusters)\//.test(path));
  expect(files.length).toBeGreaterThan(0);
  return { findings: analysis.findings.map((finding) => JSON.stringify(finding)), files };
}

/** Makes one random change to the appearance or the placement of what is drawn, and checks that the drawing follows. */
async function changeOnce(style, { pick, random }, serial) {
  const [design, drawing] = [currentDesign(), await pageOf(currentDesign(), style)];
  setShownDrawing(drawing);
  const items = itemsOf(drawing).filter(({ isCaption }) => !isCaption);
  const item = pick(items);
  if (!item) return;
  const line = lineOf(item);
  const others = items.filter((one) => !lineOf(one) && random() < 2 / items.length).map(({ elementId }) => elementId);
  if (line) selectLine(line);
  else select([...new Set([item.elementId, ...others])]);
  const { keys } = appearanceTarget();
  const isNote = keys[0] === calloutIdOf(ownerOf(keys[0]));
  const change = async (patch, chosen = keys) => {
    applyVerdict(appearanceVerdict('Change', chosen, patch));
    return itemsOf(await pageOf(currentDesign(), style));
  };
  const point = { x: random() * drawing.view.width, y: random() * drawing.view.height };
  const what = `${item.key} in ${JSON.stringify(design.view)}`;
  const changes = {
    label: async () => isNote || expect(textOf(await change({ label: `L${serial}` })), what).toContain(`L${serial}`),
    color: async () => {
      const color = `#0000${(32 + serial).toString(16)}`;
      expect(JSON.stringify(await change({ color })), what).toContain(color);
    },
    icon: () => change({ icon: pick(Object.keys(ICON_LABELS)) }),
    hide: async () =>
      expect(
        (await change({ hidden: true })).map(({ key }) => key),
        what,
      ).not.toContain(item.key),
    callout: () =>
      change({ callout: true }, [calloutIdOf(pick(Object.values(design.elements).filter(({ note }) => note)).id)]),
    slide: () =>
      line && drawing.layout() && applyVerdict(planSlide({ drawing, point }, { line, isLabel: true }).verdict),
    place: () => {
      const layout = drawing.layout();
      if (!layout) return;
      const box = pick(boxesOf(drawing).filter((one) => idsIn(siblingsOf(layout, nodeIdOf(one))?.grid).length > 1));
      if (!box) return;
      const siblings = idsIn(siblingsOf(layout, nodeIdOf(box)).grid);
      const along = siblings.filter((id) => id !== box.id && design.elements[id] && random() < 0.3);
      const { x, y, height } = layout.rects.get(pick(siblings));
      const plan = planMove({ design, drawing, point: { x: x - 5, y: y + height / 2 }, scale: 1 }, box, along);
      if (plan.landing && plan.targetId === box.parent?.id) applyVerdict(plan.verdict);
    },
  };
  await pick([...Object.values(changes), changes.place])();
}

async function expectTidyingToChangeNoHost(plain, style, seed) {
  const numbers = generate(fc.noBias(fc.nat(9_999)), 20_000, seed);
  const random = () => numbers.pop() / 10_000;
  const pick = (list) => list[Math.floor(random() * list.length)];
  const ids = Object.keys(plain.elements);
  const start = [1, 2, 3].reduce((design, at) => setNote(pick(ids), `Note ${at}`)(design), plain);
  openDesign(start, 'design');
  for (let serial = 0; serial < sampleRuns(40, 8); serial += 1) await changeOnce(style, { pick, random }, serial);
  const design = currentDesign();
  expect(design.view.appearance).toBeDefined();
  expect(effectsOf(design)).toEqual(effectsOf(start));

  // The export draws what the pane does.
  const [shown, exported] = [itemsOf(await pageOf(design, style)), (await drawingOf(design, [], style)).items];
  expect(new Set(exported.map(({ key }) => key))).toEqual(new Set(shown.map(({ key }) => key)));
  const dot = await renderDesign(design, { style, format: 'dot' });
  for (const label of textOf(shown).match(/\bL\d+\b/g) ?? []) expect(dot).toContain(label);

  const reloaded = engine.load(printDesign(design));
  expect(reloaded.error ?? reloaded.value.view).toEqual(design.view);

  let count = 0;
  const newId = (type) => `${type}-new-${(count += 1)}`;
  const ownerId = ownerOf(pick(Object.keys(design.view.appearance)));
  const part = engine.copy(design, [ownerId]);
  const after = engine.removeVerdict(design, [ownerId]).edit(design, newId);
  const isGone = (id) => id in design.elements && !(id in after.elements);
  const named = [...Object.keys(after.view.appearance ?? {}), ...idsIn(after.view.grid)];
  expect(
    named.filter((key) =>
      Object.keys(design.elements).some((id) => isGone(id) && new RegExp(`(?:^|~|s-|r-)${id}(?:~|$)`).test(key)),
    ),
  ).toEqual([]);
  const back = engine.pasteVerdict(after, part, 'beside', { before: design, after });
  if (back.ok) expect(back.edit(after, newId).view.appearance).toEqual(design.view.appearance);
  const copy = engine.duplicateVerdict(design, [ownerId], 'beside');
  if (copy.ok) {
    const { elements, view } = copy.edit(design, newId);
    expect(view.appearance).toMatchObject(design.view.appearance);
    const isCopy = ({ id, type }) => !design.elements[id] && type === design.elements[ownerId].type;
    const look = design.view.appearance[ownerId];
    const looks = Object.values(elements)
      .filter(isCopy)
      .map(({ id, name }) => ({ look: view.appearance[id], isRenamed: name !== design.elements[ownerId].name }));
    // A renamed copy gets a label of its own.
    const label = look?.label && expect.toSatisfy((text) => text !== look.label && text.startsWith(look.label[0]));
    expect(looks).toContainEqual(
      expect.toBeOneOf([
        { look, isRenamed: false },
        { look: label ? { ...look, label } : look, isRenamed: true },
      ]),
    );
    expect(Object.keys(view.appearance).filter((key) => !elements[ownerOf(key)])).toEqual([]);
  }

  while (useEditor.getState().history.past.length > 0) undoStep();
  expect(currentDesign()).toBe(start);
}

describe.each(['workbench', 'docs'])('in the %s style, appearance and placement change no host', (style) => {
  const seed = SEED + style.length * 100;
  test.each(
    sample(
      TEMPLATES.map((entry, at) => [...entry, at]),
      everyNth(3, style.length),
    ),
  )('%s', (_id, design, at) => expectTidyingToChangeNoHost(design, style, seed + at));

  describe('trial designs', () => {
    test.each(TRIAL_NAMES)('%s', (name) =>
      expectTidyingToChangeNoHost(trialDesign(name), style, seed + TRIAL_NAMES.indexOf(name)),
    );
  });
});
