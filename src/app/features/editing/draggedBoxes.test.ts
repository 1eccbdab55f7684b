import { describe, expect, test } from 'vitest';
import { boxesAround, boxesOf, findBox } from '#diagram/tiles/boxes.ts';
import { engine } from '#engine/engine.ts';
import { newId } from '#platform/newId.ts';
import { tiledDrawingOf } from '#tests/diagrams/tiledDrawingOf.ts';
import { trialDesign } from '#tests/support/caseDesigns.ts';
import { startEditor } from '#tests/support/editor.ts';
import { moveTogether } from '../../commands/moveTogether.ts';
import { draggedBoxes } from './draggedBoxes.ts';
import { boxesWithin } from './hitBoxes.ts';
import { planMove } from './planGesture.ts';

async function on(design) {
  const drawing = await tiledDrawingOf(engine.drawSections(engine.analyze(design)));
  const named = (name) =>
    boxesOf(drawing).find(({ id, isStandby }) => !isStandby && design.elements[id]?.name === name);
  return {
    drawing,
    named,
    /** What a rectangle around each of the boxes selects. */
    around: (...names) => [...new Set(names.flatMap((name) => boxesWithin(drawing, named(name)).map(({ id }) => id)))],
    drag: (pressed, selection, point) => {
      const { box, along } = draggedBoxes(drawing, pressed, selection);
      const plan = planMove({ design, drawing, point, scale: 1 }, box, along);
      return { ...plan, after: plan.verdict.ok ? plan.verdict.edit(design, newId) : design };
    },
  };
}

const middleOf = ({ x, y, width, height }) => ({ x: x + width / 2, y: y + height / 2 });

/** Points on the background, on all sides of the diagram. */
function outside(drawing) {
  const boxes = boxesOf(drawing);
  const [right, bottom] = [
    Math.max(...boxes.map(({ x, width }) => x + width)),
    Math.max(...boxes.map(({ y, height }) => y + height)),
  ];
  return [-100, right + 100].flatMap((x) => [-100, bottom / 2, bottom + 100].map((y) => ({ x, y })));
}

function sketchWith(item) {
  const editor = startEditor();
  for (const one of ['server', 'server', 'box-none', 'network']) editor.drop(one);
  editor.drop('disk-data', 'alice');
  if (item === 'tier') editor.drop('service-web', 'alice');
  if (item !== 'server') editor.drop(item, item === 'tier' ? 'Web' : 'alice');
  return editor;
}

test.each([
  ['site', 'site'],
  ['rack', 'site'],
  ['cluster', 'cluster'],
  ['gluster-volume', 'gluster-pool'],
  ['frame', 'frame'],
  ['tier', 'tier'],
  ['server', 'server'],
])('a selected %s keeps its contents, whichever of them is dragged', async (item, type) => {
  const editor = sketchWith(item);
  const design = { ...editor.design, view: { ...editor.design.view, hiddenLayers: [] } };
  const diagram = await on(design);
  const [{ id, name }] = editor.all(type);
  const otherName = editor.all('box')[0].name;
  const inner = boxesOf(diagram.drawing).filter((box) => boxesAround(box.parent).some((outer) => outer.id === id));
  expect(inner.length).toBeGreaterThan(0);
  for (const selection of [diagram.around(name), diagram.around(name, otherName)]) {
    const points = [...outside(diagram.drawing)];
    if (selection.includes(diagram.named(otherName).id)) points.push(middleOf(diagram.named(otherName)));
    const plans = inner.flatMap((pressed) => points.map((point) => diagram.drag(pressed, selection, point)));
    expect(plans.filter(({ after }) => after.elements !== design.elements).map(({ hint }) => hint)).toEqual([]);
    expect(plans.some(({ after }) => after.view !== design.view)).toBe(true);
  }
});

test('a box that is not selected is dragged alone, also out of a selected frame', async () => {
  const { design } = sketchWith('site');
  const { drawing, named } = await on(design);
  expect(draggedBoxes(drawing, named('alice'), [named('site-1').id])).toEqual({ box: named('alice'), along: [] });
});

test('a container that is moved into another one keeps its selected contents', () => {
  const editor = sketchWith('rack');
  const [rack, site, alice] = [editor.all('site')[0], editor.drop('site'), editor.find('alice')];
  const move = engine.dropVerdict(editor.design, { move: rack.id }, site.id);
  const after = moveTogether(editor.design, move, [rack.id, alice.id], site.id).edit(editor.design, newId);
  expect([after.elements[rack.id].siteId, after.elements[alice.id].siteId]).toEqual([site.id, rack.id]);
});

describe('a recovery site', () => {
  test.each([
    ['with its site', 'site-2'],
    ['without its site', 'dr1'],
  ])('a server that is selected %s and the networks keeps its site and address', async (_, outermost) => {
    const design = trialDesign('recovery');
    const diagram = await on(design);
    const selection = diagram.around(outermost, 'client', 'client at site-2');
    const points = [...outside(diagram.drawing), middleOf(diagram.named('client at site-2'))];
    const plans = points.map((point) => diagram.drag(diagram.named('dr1'), selection, point));
    expect(plans.filter(({ after }) => after.elements !== design.elements).map(({ hint }) => hint)).toEqual([]);
    expect(plans.map(({ hint }) => hint)).toContain('Move site-2 (and 1 more)');
  });

  test('the hint names the address that a server would lose by leaving its site', async () => {
    const editor = startEditor(trialDesign('recovery'));
    editor.fill('10.0.1.34', 'ip', '10.0.1.77');
    const { drawing, drag, named } = await on(editor.design);
    expect(drag(findBox(drawing, named('dr1').id), [], outside(drawing)[0]).hint).toBe(
      'Remove dr1 from site-2. Changes the IP address of dr1 from 10.0.1.77 to 10.0.0.77.',
    );
  });
});
