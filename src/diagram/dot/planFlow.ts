import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { Diagram, DrawnArrow } from '../model/diagram.ts';
import type { DiagramTree } from '../model/diagramTree.ts';
import { isSketchArrow } from '../model/isSketchArrow.ts';

/** How an arrow is written so that it leads from one whole machine, tier or frame to the next. */
export interface Flow {
  /** The boxes that the edge joins. An empty group stands for itself. */
  readonly from: ElementId;
  readonly to: ElementId;
  /** The ranks between them that put all of the first end's machine before the second's. */
  readonly ranks: number;
}

/** An edge that Graphviz ranks: the second box is this many ranks after the first. */
export type RankedPair = readonly [upper: ElementId, lower: ElementId, ranks: number];

/**
 * Graphviz ranks nodes, not frames, so it would put a server beside the one that depends on it. This estimates the ranks inside each machine from
 * `pairs`, and lengthens the edges between machines.
 */
export function planFlow(
  { groups, boxes }: Diagram,
  tree: DiagramTree,
  pairs: readonly RankedPair[],
): (arrow: DrawnArrow) => Flow {
  const areas = new Set(
    groups.flatMap(({ shape, elementId }) => (shape === 'frame' || shape === 'site' ? elementId : [])),
  );
  const tiers = new Set(groups.flatMap(({ shape, elementId }) => (shape === 'tier' ? elementId : [])));
  const boxesUnder = groupBy(
    boxes.flatMap((box) => tree.pathOf(box.elementId).map((id) => ({ id, box }))),
    ({ id }) => id,
  );
  const above = groupBy(pairs, ([, lower]) => lower);
  const known = new Map<ElementId, ReadonlyMap<ElementId, number>>();
  const levelsIn = (unit: ElementId): ReadonlyMap<ElementId, number> => {
    const levels =
      known.get(unit) ??
      rank(
        (boxesUnder.get(unit) ?? []).map(({ box }) => box.elementId),
        above,
      );
    known.set(unit, levels);
    return levels;
  };
  const anchorOf = (id: ElementId, side: 'first' | 'last'): ElementId => {
    const own = (boxesUnder.get(id) ?? []).map(({ box }) => box);
    const levels = levelsIn(id);
    const level = side === 'first' ? 0 : Math.max(0, ...levels.values());
    const row = own.filter(({ elementId }) => levels.get(elementId) === level);
    const services = row.filter(({ shape }) => shape === 'service');
    const best = services.length > 0 ? services : row;
    // From the middle of a tier, the edge would cross those of the members, and Graphviz would reorder them.
    const at = side === 'last' && tiers.has(id) ? 0 : Math.floor((best.length - 1) / 2);
    return best[at]?.elementId ?? tree.anchorOf(id, side);
  };
  const unitOf = (id: ElementId, other: ElementId): ElementId => {
    const shared = tree.pathOf(other);
    return tree.pathOf(id).findLast((one) => !shared.includes(one) && !areas.has(one)) ?? id;
  };
  const isFramed = (id: ElementId, other: ElementId): boolean =>
    tree.pathOf(id).some((one) => tree.isGroup(one) && !tree.pathOf(other).includes(one));
  return (arrow) => {
    const anchor = isSketchArrow(arrow) ? anchorOf : tree.anchorOf;
    const [from, to] = [anchor(arrow.from, 'last'), anchor(arrow.to, 'first')];
    const [first, second] = [unitOf(arrow.from, arrow.to), unitOf(arrow.to, arrow.from)];
    const [upper, lower] = [levelsIn(first), levelsIn(second)];
    // Graphviz leaves hardly any room for a line between two frames.
    const gap = isFramed(arrow.from, arrow.to) && isFramed(arrow.to, arrow.from) ? 2 : 1;
    return {
      from,
      to,
      ranks: Math.max(0, ...upper.values()) - (upper.get(from) ?? 0) + gap + (lower.get(to) ?? 0),
    };
  };
}

/** The length of the longest path to each box. An edge that closes a cycle is ignored. */
function rank(ids: readonly ElementId[], above: ReadonlyMap<ElementId, readonly RankedPair[]>): Map<ElementId, number> {
  const [members, entered, levels] = [new Set(ids), new Set<ElementId>(), new Map<ElementId, number>()];
  // An explicit stack, because an imported chain can be longer than the call stack allows.
  const stack = ids.toReversed();
  for (let id = stack.at(-1); id !== undefined; id = stack.at(-1)) {
    const edges = (above.get(id) ?? []).filter(([upper]) => members.has(upper));
    if (entered.has(id)) {
      const lengths = edges.map(([upper, , ranks]) => (levels.get(upper) ?? -Infinity) + ranks);
      if (!levels.has(id)) levels.set(id, Math.max(0, ...lengths));
      stack.pop();
    } else {
      entered.add(id);
      for (const [upper] of edges) if (!entered.has(upper)) stack.push(upper);
    }
  }
  return levels;
}
