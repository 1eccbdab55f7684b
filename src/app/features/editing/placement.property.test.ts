import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { patchView } from '#core/edits/patchView.ts';
import { idsIn, splitsAround } from '#core/model/grid.ts';
import { siblingsIn, siblingsOf } from '#diagram/placement/siblings.ts';
import { boxesOf, nodeIdOf } from '#diagram/tiles/boxes.ts';
import { engine } from '#engine/engine.ts';
import { defectsOf } from '../../../../tests/diagrams/defectsOf.ts';
import { TEMPLATES } from '../../../../tests/diagrams/drawingOf.ts';
import { pageOf } from '../../../../tests/diagrams/tiledDrawingOf.ts';
import { DRAWING_NAMES, drawnDesign } from '../../../../tests/support/caseDesigns.ts';
import { sampleRuns } from '../../../../tests/support/full.ts';
import { planMove } from './planGesture.ts';
import { generate } from '#tests/support/generate.ts';

const SEED = Number(process.env['QUORATE_DIAGRAM_SEED'] ?? 79);
const AXES = { row: ['x', 'width'], column: ['y', 'height'] };

const isBefore = (a, b, [start, size]) => a[start] + a[size] <= b[start];

/** The pairs of siblings in `before` that are no longer on the same sides of each other in the geometry of `after`. */
function changedPairs(before, after, exceptIds) {
  return [...siblingsIn(before).values()].flatMap(({ grid }) => {
    const ids = idsIn(grid).filter((id) => !exceptIds.includes(id) && after.rects.has(id));
    return ids.flatMap((a, at) =>
      ids.slice(at + 1).flatMap((b) => {
        const { direction } = splitsAround(grid, a).find((split) => idsIn(split).includes(b));
        return [before, after].every(({ rects }) => isBefore(rects.get(a), rects.get(b), AXES[direction]))
          ? []
          : [`${a} ${b}`];
      }),
    );
  });
}

/** The siblings along a marker that are not on the same side of the dropped box as they were of the marker. */
function offMarker(id, marker, before, after) {
  const [axis, other] = marker.width < marker.height ? [AXES.row, AXES.column] : [AXES.column, AXES.row];
  return idsIn(siblingsOf(before, id).grid).filter((one) => {
    const [was, is, dropped] = [before.rects.get(one), after.rects.get(one), after.rects.get(id)];
    if (one === id || isBefore(was, marker, other) || isBefore(marker, was, other)) return false;
    return isBefore(was, marker, axis) ? !isBefore(is, dropped, axis) : !isBefore(dropped, is, axis);
  });
}

async function expectDropsToLand(start, seed) {
  const numbers = generate(fc.noBias(fc.nat(999)), 2_000, seed);
  const random = () => numbers.pop() / 1_000;
  const pick = (list) => list[Math.floor(random() * list.length)];
  let design = patchView(start, {
    pageWidth: pick([170, undefined]),
    ...(random() < 0.5 && { hiddenLayers: [] }),
  });
  for (let drops = 0; drops < sampleRuns(12, 2);) {
    expect(numbers.length, 'markers are offered').toBeGreaterThan(5);
    const drawing = await pageOf(design);
    const before = drawing.layout();
    const box = pick(boxesOf(drawing).filter((one) => idsIn(siblingsOf(before, nodeIdOf(one))?.grid).length > 1));
    const id = nodeIdOf(box);
    const { x, y, width, height } = before.rects.get(pick(idsIn(siblingsOf(before, id).grid)));
    const [by, share] = [pick([5, 11, 30]), random()];
    const point = pick([
      { x: x - by, y: y + share * height },
      { x: x + width + by, y: y + share * height },
      { x: x + share * width, y: y - by },
      { x: x + share * width, y: y + height + by },
    ]);
    const { verdict, landing, targetId } = planMove({ design, drawing, point, scale: 1 }, box, []);
    if (!landing || targetId !== box.parent?.id) continue;
    const next = verdict.edit(design);
    const [after, what] = [(await pageOf(next)).layout(), `${id} in ${JSON.stringify(next.view)}`];
    expect(next.elements).toBe(design.elements);
    expect(offMarker(id, landing, before, after), what).toEqual([]);
    expect(changedPairs(before, after, [id]), what).toEqual([]);
    expect(await defectsOf(next), what).toEqual([]);
    [design, drops] = [next, drops + 1];
  }
  const reloaded = engine.load(JSON.stringify(design)).value;
  const added = engine.dropVerdict(reloaded, { new: 'server' }, undefined).edit(reloaded, (type) => `${type}-added`);
  expect(changedPairs((await pageOf(design)).layout(), (await pageOf(added)).layout(), [])).toEqual([]);
}

describe('a drop lands at its marker and nothing else changes order', () => {
  test.each(TEMPLATES.map((entry, at) => [...entry, at]))('%s', (_id, design, at) =>
    expectDropsToLand(design, SEED + at),
  );

  describe('drawn designs', () => {
    test.each(DRAWING_NAMES)('%s', (name) => expectDropsToLand(drawnDesign(name), SEED + name.length));
  });
});
