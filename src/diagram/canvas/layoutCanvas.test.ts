import { describe, expect, test } from 'vitest';
import { startHand } from '../../../tests/support/editor.ts';
import { patchView } from '../../core/edits/patchView.ts';
import type { MemberLayout } from '../../core/model/design.ts';
import { engine } from '../../engine/engine.ts';
import { productionExamples } from '../../templates/production/index.ts';
import type { CanvasTree } from './canvasTree.ts';
import { CANVAS_SIZES } from './canvasSizes.ts';
import { layoutCanvas, type CanvasLayout, type PlacedBox } from './layoutCanvas.ts';

const designs = new Map(
  [...engine.templates, ...productionExamples].map((template) => [template.id, engine.startFrom(template)]),
);

function treeOf(id: string): CanvasTree {
  return engine.canvas(designs.get(id) ?? engine.newDesign('x'));
}

function layoutOf(id: string): CanvasLayout {
  return layoutCanvas(treeOf(id));
}

/** The layout with every cluster and pool set to one member layout. */
function layoutWith(id: string, layout: MemberLayout): CanvasLayout {
  const design = designs.get(id)!;
  const memberLayouts = Object.fromEntries(Object.keys(design.elements).map((key) => [key, layout]));
  return layoutCanvas(engine.canvas(patchView(design, { memberLayouts })));
}

function boxIn({ boxes }: CanvasLayout, id: string): PlacedBox {
  const found = boxes.find((box) => box.id === id);
  if (!found) throw new Error(`${id} is not on the canvas`);
  return found;
}

function overlaps(a: PlacedBox, b: PlacedBox): boolean {
  return a.left < b.left + b.width && b.left < a.left + a.width && a.top < b.top + b.height && b.top < a.top + a.height;
}

const cases = [...designs.keys()].flatMap((id) =>
  (['automatic', 'row', 'column'] as const).map((layout) => [id, layout] as const),
);

describe.each(cases)('%s, member layout %s', (templateId, layout) => {
  const { boxes, links } = layout === 'automatic' ? layoutOf(templateId) : layoutWith(templateId, layout);
  const byId = new Map(boxes.map((box) => [box.id, box]));

  test('siblings never overlap', () => {
    const clashes = boxes.flatMap((a, at) =>
      boxes
        .slice(at + 1)
        .filter((b) => a.parentId === b.parentId && overlaps(a, b))
        .map((b) => `${a.id} and ${b.id}`),
    );
    expect(clashes).toEqual([]);
  });

  test('children lie inside their parents, and after them in the list', () => {
    boxes.forEach((box, at) => {
      if (box.parentId === undefined) return;
      const parent = byId.get(box.parentId);
      if (!parent) throw new Error(`${box.id} has no parent on the canvas`);
      expect(boxes.indexOf(parent)).toBeLessThan(at);
      expect(box.x).toBeGreaterThanOrEqual(0);
      expect(box.x + box.width).toBeLessThanOrEqual(parent.width);
      expect(box.y + box.height).toBeLessThanOrEqual(parent.height);
      expect([box.left, box.top]).toEqual([parent.left + box.x, parent.top + box.y]);
    });
  });

  test('every line has both ends on the canvas', () => {
    for (const link of links) expect([byId.has(link.fromId), byId.has(link.toId)]).toEqual([true, true]);
  });
});

test('a rack whose servers stand in a cluster is a chip at the foot that names them', () => {
  const tree = treeOf('drbd-tie-breaker');
  const rack = tree.roots.find(({ box }) => box.icon === 'rack');
  expect(rack).toMatchObject({ form: 'chip', box: { detail: 'alice' } });
  expect(boxIn(layoutOf('drbd-tie-breaker'), rack?.id ?? '')).toMatchObject({ form: 'chip', left: 0 });
});

test.each([...designs.keys()])('%s can be read when all of it is in sight', (id) => {
  const { boxes } = layoutOf(id);
  const width = Math.max(...boxes.map((box) => box.left + box.width));
  const height = Math.max(...boxes.map((box) => box.top + box.height));
  expect(Math.min(580 / width, 740 / height)).toBeGreaterThan(0.55);
});

test('web servers stand above each other, at the left of what they mount', () => {
  const layout = layoutOf('ha-nfs');
  const roots = layout.boxes.filter((box) => box.parentId === undefined && box.form === 'container');
  expect(roots.map((box) => box.left)).toEqual([0, 0, 0, expect.any(Number)]);
  expect(roots[3]?.left).toBeGreaterThan(roots[0]?.width ?? 0);
});

test('switches stand between servers and arrays', () => {
  const layout = layoutOf('san-fabrics');
  const leftOf = (icon: string): number =>
    boxIn(layout, treeOf('san-fabrics').roots.find(({ box }) => box.icon === icon)?.id ?? '').left;
  expect(leftOf('cluster')).toBeLessThan(leftOf('san-switch'));
  expect(leftOf('san-switch')).toBeLessThan(leftOf('san-array'));
});

test('servers stand in their cluster, disks in their server', () => {
  const tree = engine.canvas(engine.fromTemplate('drbd-single-primary') ?? engine.newDesign('x'));
  expect(tree.roots.map((node) => node.id)).toContain('cluster-kolab');
  expect(tree.containerOf('server-alice')).toBe('cluster-kolab');
  expect(tree.containerOf('disk-alice-kolab')).toBe('server-alice');
});

test('a mount is tied to the disk of its own server that stands in for the DRBD volume', () => {
  const { links } = layoutOf('drbd-single-primary');
  const use = links.find((link) => link.meaning === 'use');
  expect(use).toMatchObject({ toId: 'disk-alice-kolab', side: 'left' });
});

test('adding a disk moves nothing that stands before it', () => {
  const hand = startHand();
  hand.drop('server');
  hand.drop('server');
  const before = layoutCanvas(engine.canvas(hand.design)).boxes;
  hand.drop('disk-data', 'bob');
  const after = new Map(layoutCanvas(engine.canvas(hand.design)).boxes.map((box) => [box.id, box]));
  for (const box of before) expect(after.get(box.id)).toMatchObject({ left: box.left, top: box.top });
});

test('sites in a loop still stand somewhere', () => {
  const hand = startHand();
  hand.drop('site');
  hand.drop('site');
  const [a, b] = hand.all('site');
  if (!a || !b) throw new Error('two sites were dropped');
  const elements = { ...hand.design.elements, [a.id]: { ...a, siteId: b.id }, [b.id]: { ...b, siteId: a.id } };
  expect(layoutCanvas(engine.canvas({ ...hand.design, elements })).boxes).toHaveLength(2);
});

test('an empty design is an empty canvas', () => {
  expect(layoutCanvas(engine.canvas(engine.newDesign('x')))).toEqual({ boxes: [], links: [] });
});

test('a hundred servers make a picture that is not much wider than high', () => {
  const hand = startHand();
  for (let count = 0; count < 100; count += 1) hand.drop('server');
  const { boxes } = layoutCanvas(engine.canvas(hand.design));
  const width = Math.max(...boxes.map((box) => box.left + box.width));
  const height = Math.max(...boxes.map((box) => box.top + box.height));
  expect(width / height).toBeGreaterThan(0.5);
  expect(width / height).toBeLessThan(4);
  const roots = boxes.filter((box) => box.parentId === undefined);
  expect(roots.some((a, at) => roots.slice(at + 1).some((b) => overlaps(a, b)))).toBe(false);
});

test('no line runs behind the pill of another', () => {
  const { links } = layoutWith('drbd-cross-link', 'column');
  const lanes = links.filter(({ side }) => side === 'right');
  expect(lanes).toHaveLength(2);
  const pills = lanes.map(({ pillOff }) => pillOff + CANVAS_SIZES.pillRoom / 2);
  for (const { standOff } of lanes) expect(standOff).toBeGreaterThanOrEqual(Math.max(...pills));
});

test('a DRBD pair is side by side, with room for the pill between its servers', () => {
  const layout = layoutOf('drbd-single-primary');
  const [alice, bob] = [boxIn(layout, 'server-alice'), boxIn(layout, 'server-bob')];
  expect([bob.top, bob.height]).toEqual([alice.top, alice.height]);
  expect(bob.left - alice.left - alice.width).toBeGreaterThanOrEqual(CANVAS_SIZES.pillRoom);
});

test.each([...designs.keys()])('the members in %s are side by side or stacked on request', (id) => {
  for (const [choice, shared] of [
    ['row', 'top'],
    ['column', 'left'],
  ] as const) {
    const { boxes } = layoutWith(id, choice);
    const groups = boxes.filter((box) => treeOf(id).node(box.id)?.memberLayout !== undefined);
    const lines = groups.map((group) => {
      const members = boxes.filter(({ parentId, form }) => parentId === group.id && form === 'container');
      return new Set(members.map((member) => member[shared])).size;
    });
    expect(lines).toEqual(groups.map(() => 1));
  }
});

test('a line that skips a member passes below the row and above the chips', () => {
  const hand = startHand();
  hand.drop('cluster');
  for (const name of ['alice', 'bob', 'charlie']) {
    hand.drop('server', 'Cluster 1');
    if (name !== 'bob') hand.drop('disk-data', name);
  }
  hand.link('vdb on alice', 'vdb on charlie');
  const layout = layoutCanvas(
    engine.canvas(patchView(hand.design, { memberLayouts: { [hand.find('Cluster 1').id]: 'row' } })),
  );
  const link = layout.links.find(({ meaning }) => meaning === 'replication')!;
  const y = boxIn(layout, link.fromId).top + link.drop!;
  const bob = boxIn(layout, hand.find('bob').id);
  expect(y).toBeGreaterThan(bob.top + bob.height);
  expect(y).toBeLessThan(boxIn(layout, hand.find('fence_bob').id).top);
});
