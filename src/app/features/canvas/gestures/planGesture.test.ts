import { describe, expect, test } from 'vitest';
import { startHand } from '../../../../../tests/support/editor.ts';
import type { Payload } from '../../../../core/edits/verdict.ts';
import type { Design } from '../../../../core/model/design.ts';
import { layoutCanvas, type PlacedBox } from '../../../../diagram/canvas/layoutCanvas.ts';
import { engine } from '../../../../engine/engine.ts';
import { newId } from '../../../../platform/newId.ts';
import { productionExamples } from '../../../../templates/production/index.ts';
import type { Point } from './hitBoxes.ts';
import { planGesture } from './planGesture.ts';

const designs = [...engine.templates, ...productionExamples].map((template) => engine.startFrom(template));
const pair = engine.fromTemplate('drbd-single-primary')!;

const boxesOf = (design: Design): readonly PlacedBox[] => layoutCanvas(engine.canvas(design)).boxes;
const boxIn = (design: Design, id: string | undefined): PlacedBox => boxesOf(design).find((box) => box.id === id)!;
const rootsOf = (design: Design): PlacedBox[] => boxesOf(design).filter(({ parentId }) => parentId === undefined);

/** Drops at a point. An existing box is held 10 pixels inside its top left corner. */
function drop(design: Design, payload: Payload, point: Point, along: readonly string[] = []) {
  const { left, top } = 'move' in payload ? boxIn(design, payload.move) : { left: 0, top: 0 };
  const distance = { x: point.x - left - 10, y: point.y - top - 10 };
  const plan = planGesture(design, boxesOf(design), { payload, along, point, distance, zoom: 1 });
  return { ...plan, after: plan.verdict.ok ? plan.verdict.edit(design, newId) : design };
}

function around({ left, top, width, height }: PlacedBox, by: number): Point[] {
  const [x, y] = [left + width / 2, top + height / 2];
  return [
    { x: left - by, y },
    { x: left + width + by, y },
    { x, y: top - by },
    { x, y: top + height + by },
  ];
}

describe('top-level boxes', () => {
  test('a moved box stays where it is dropped, and nothing else changes', () => {
    const { after, hint } = drop(pair, { move: 'cluster-kolab' }, { x: 1_010, y: -490 });
    expect(hint).toBe('Move kolab');
    expect(boxIn(after, 'cluster-kolab')).toMatchObject({ left: 1_000, top: -500 });
    expect(rootsOf(after).slice(1)).toEqual(rootsOf(pair).slice(1));
    expect(Object.keys(after.view.positions!)).toHaveLength(rootsOf(pair).length);
    expect(after.elements).toBe(pair.elements);
  });

  test('a box that is put back is not an edit', () => {
    expect(drop(pair, { move: 'cluster-kolab' }, { x: 10, y: 10 }).after).toBe(pair);
  });

  test('selected boxes move by the same distance', () => {
    const network = rootsOf(pair)[1]!;
    const { after } = drop(pair, { move: 'cluster-kolab' }, { x: 2_010, y: 10 }, [network.id]);
    expect(boxIn(after, network.id)).toMatchObject({ left: network.left + 2_000, top: network.top });
  });

  test('a box that would cover another takes the free place that was shown', () => {
    const network = rootsOf(pair)[1]!;
    const { after, landing } = drop(pair, { move: network.id }, { x: 30, y: 12 });
    expect(boxIn(after, network.id)).toMatchObject(landing!);
    expect(landing!.top + landing!.height).toBeLessThan(0);
    expect(rootsOf(after)[0]).toEqual(rootsOf(pair)[0]);
  });

  test.each(['server', 'cluster', 'site', 'network'])('a new %s has its title under the pointer', (item) => {
    const { after } = drop(pair, { new: item }, { x: -600, y: 300 });
    const added = rootsOf(after).find(({ id }) => !pair.elements[id])!;
    expect(added.left + added.width / 2).toBe(-600);
    expect(300 - added.top).toBe(item === 'network' ? 14 : 18);
    expect(rootsOf(after).filter(({ id }) => pair.elements[id])).toEqual(rootsOf(pair));
  });

  test('a drop into a container stores no positions', () => {
    const { left, top } = boxIn(pair, 'server-bob');
    const { after } = drop(pair, { new: 'disk-data' }, { x: left + 5, y: top + 5 });
    expect(after).not.toBe(pair);
    expect(after.view).toEqual(pair.view);
  });

  test('a server has a position only while it is outside its cluster', () => {
    const outside = drop(pair, { move: 'server-bob' }, { x: 1_010, y: 10 }).after;
    expect(outside.view.positions?.['server-bob']).toEqual({ x: 1_000, y: 0 });
    const inside = drop(outside, { move: 'server-bob' }, { x: 20, y: 10 }).after;
    expect(boxIn(inside, 'server-bob').parentId).toBe('cluster-kolab');
    expect(inside.view.positions).not.toHaveProperty('server-bob');
  });
});

describe('leaving a frame', () => {
  test.each(designs)('no container in $title leaves its frame on a small overshoot', (design) => {
    const nested = boxesOf(design).filter(({ form, parentId }) => form === 'container' && parentId !== undefined);
    const escaped = nested.flatMap(({ id, parentId }) =>
      [...around(boxIn(design, parentId), 5), ...around(boxIn(design, parentId), 45)].flatMap((point) => {
        const { after, hint } = drop(design, { move: id }, point);
        const isKept =
          boxIn(after, id).parentId === parentId && Object.keys(design.elements).every((key) => after.elements[key]);
        return isKept ? [] : [hint];
      }),
    );
    expect(escaped).toEqual([]);
  });

  test.each([
    ['cluster', 'cluster'],
    ['gluster-pool', 'gluster-volume'],
    ['site', 'site'],
  ])('a server leaves a %s only when dragged well past it', (_type, item) => {
    const hand = startHand();
    const group = hand.drop(item);
    hand.drop('server');
    hand.move('alice', group.name);
    const payload = { move: hand.find('alice').id };
    const frame = boxIn(hand.design, group.id);
    const near = drop(hand.design, payload, around(frame, 90)[0]!);
    expect(near.after).toBe(hand.design);
    expect(near.hint).toBe(`alice stays in ${group.name}. Drag farther to move it out.`);
    const far = drop(hand.design, payload, around(frame, 110)[0]!);
    expect(far.hint).toContain(`Remove alice from ${group.name}`);
    expect(boxIn(far.after, payload.move).parentId).toBeUndefined();
  });

  test('an overshoot onto the next cluster does not change the membership', () => {
    const hand = startHand();
    hand.drop('cluster');
    hand.drop('server', 'Cluster 1');
    hand.drop('cluster');
    const { left, top } = boxIn(hand.design, hand.find('Cluster 2').id);
    const payload = { move: hand.find('alice').id };
    expect(drop(hand.design, payload, { x: left + 50, y: top + 10 }).after).toBe(hand.design);
    expect(drop(hand.design, payload, { x: left + 50, y: top + 60 }).hint).toBe(
      'Move alice from Cluster 1 to Cluster 2',
    );
  });

  test('a removal names what it deletes, also for the servers that are dragged along', () => {
    const far = { x: 2_000, y: 0 };
    expect(drop(pair, { move: 'server-bob' }, far).hint).toBe('Remove bob from kolab and delete fence_bob');
    expect(drop(pair, { move: 'server-bob' }, far, ['server-alice']).hint).toMatch(/fence_bob.*fence_alice/);
  });
});
