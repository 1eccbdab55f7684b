import { memberLayoutOf, type MemberLayout, type Position } from '../../core/model/design.ts';
import type { DesignIndex } from '../../core/model/designIndex.ts';
import type { ElementId } from '../../core/model/element.ts';
import type { CanvasBox, CanvasLine, CanvasPart } from './canvasPart.ts';

/** A box with what is inside it, in sibling order; chips come last, as they stand at the foot. */
export interface CanvasNode {
  readonly id: ElementId;
  readonly box: CanvasBox;
  /** That of the box, except that a container is a chip if all that it holds stands in others: the rack of clustered servers. */
  readonly form: CanvasBox['form'];
  readonly parentId: ElementId | undefined;
  readonly children: readonly CanvasNode[];
  /** Only for a cluster or pool with several members: the author's choice, if any. */
  readonly memberLayout?: MemberLayout | 'automatic';
}

/** A line whose ends are boxes on the canvas. */
export interface CanvasLink extends CanvasLine {
  /** Unique among the lines. */
  readonly id: string;
}

/** Who stands in what on the canvas, and the lines between them, before layout. */
export interface CanvasTree {
  readonly roots: readonly CanvasNode[];
  readonly links: readonly CanvasLink[];
  /** The stored positions. Those of anything but a top-level box have no effect. */
  readonly positions: ReadonlyMap<ElementId, Position>;
  node(id: ElementId | undefined): CanvasNode | undefined;
  /** The container in which the element is shown; undefined at the root, and for what has no box. */
  containerOf(id: ElementId): ElementId | undefined;
}

/** Nests the boxes of all kinds and ties the lines to boxes. Loops of containers end at the root. */
export function arrangeCanvas(index: DesignIndex, parts: readonly CanvasPart[]): CanvasTree {
  const boxes = new Map<ElementId, CanvasBox>();
  for (const part of parts) if (part.part === 'box') boxes.set(part.elementId, part);
  const parents = findParents(parts, boxes);
  const childIds = new Map<ElementId | undefined, ElementId[]>();
  for (const element of index.elements) {
    if (!boxes.has(element.id)) continue;
    const parentId = parents.get(element.id);
    childIds.set(parentId, [...(childIds.get(parentId) ?? []), element.id]);
  }
  const { view } = index.design;
  const groups = new Set(parts.flatMap((part) => (part.part === 'place' ? [part.insideId] : [])));
  const nodes = new Map<ElementId, CanvasNode>();
  const grow = (parentId: ElementId | undefined): CanvasNode[] =>
    (childIds.get(parentId) ?? [])
      .flatMap((id) => {
        const box = boxes.get(id);
        if (!box) return [];
        const children = grow(id);
        const elsewhere = children.length > 0 || box.form !== 'container' ? [] : containersOf(index, id, boxes);
        const hasMembers = groups.has(id) && children.filter(({ form }) => form === 'container').length > 1;
        const node: CanvasNode =
          elsewhere.length > 0
            ? { id, box: { ...box, detail: elsewhere.join(', ') }, form: 'chip', parentId, children }
            : {
                id,
                box,
                form: box.form,
                parentId,
                children,
                ...(hasMembers ? { memberLayout: memberLayoutOf(view, id) ?? 'automatic' } : {}),
              };
        nodes.set(id, node);
        return [node];
      })
      .sort((a, b) => placeOf(a) - placeOf(b));
  const roots = grow(undefined);
  return {
    roots,
    links: tieLines(parts, parents, (id) => nodes.has(id)),
    positions: new Map(Object.entries(view.positions ?? {})),
    node: (id) => (id === undefined ? undefined : nodes.get(id)),
    containerOf: (id) => nodes.get(id)?.parentId,
  };
}

const TIERS = { switch: 1, storage: 2 };
const FOOT = 3;

/** Siblings stand in their order within their tier, chips at the foot. */
function placeOf({ form, box }: CanvasNode): number {
  if (form === 'chip') return FOOT;
  return box.tier === undefined ? 0 : TIERS[box.tier];
}

/** The names of the containers that belong to the element, wherever they stand. */
function containersOf(index: DesignIndex, id: ElementId, boxes: ReadonlyMap<ElementId, CanvasBox>): readonly string[] {
  return index.children(id).flatMap((child) => (boxes.get(child.id)?.form === 'container' ? [child.name] : []));
}

function findParents(
  parts: readonly CanvasPart[],
  boxes: ReadonlyMap<ElementId, CanvasBox>,
): ReadonlyMap<ElementId, ElementId> {
  const claims = new Map<ElementId, ElementId>();
  for (const part of parts) {
    if (part.part === 'place' && !claims.has(part.elementId)) claims.set(part.elementId, part.insideId);
  }
  const parents = new Map<ElementId, ElementId>();
  const encloses = (id: ElementId, inner: ElementId): boolean => {
    for (let at: ElementId | undefined = id; at !== undefined; at = parents.get(at)) if (at === inner) return true;
    return false;
  };
  for (const box of boxes.values()) {
    const claim = claims.get(box.elementId);
    const wanted = claim === undefined ? box.insideIds : [claim, ...box.insideIds];
    const parent = wanted.find((id) => boxes.get(id)?.form === 'container' && !encloses(id, box.elementId));
    if (parent !== undefined) parents.set(box.elementId, parent);
  }
  return parents;
}

function tieLines(
  parts: readonly CanvasPart[],
  parents: ReadonlyMap<ElementId, ElementId>,
  isDrawn: (id: ElementId) => boolean,
): CanvasLink[] {
  const standIns = new Map<ElementId, readonly ElementId[]>();
  for (const part of parts) if (part.part === 'stand-in') standIns.set(part.elementId, part.byIds);

  const drawnFor = (id: ElementId, seen: ReadonlySet<ElementId> = new Set()): readonly ElementId[] => {
    if (isDrawn(id)) return [id];
    if (seen.has(id)) return [];
    return (standIns.get(id) ?? []).flatMap((by) => drawnFor(by, new Set([...seen, id])));
  };
  const nearest = (candidates: readonly ElementId[], other: ElementId): ElementId | undefined =>
    candidates.find((id) => parents.get(id) === parents.get(other)) ?? candidates[0];

  const drawn = new Set<string>();
  return parts.flatMap((part) => {
    if (part.part !== 'line') return [];
    const fromId = nearest(drawnFor(part.fromId), part.toId);
    const toId = fromId === undefined ? undefined : nearest(drawnFor(part.toId), fromId);
    if (fromId === undefined || toId === undefined || fromId === toId) return [];
    const track = `${part.meaning} ${fromId} ${toId}`;
    if (part.meaning !== 'replication' && drawn.has(track)) return [];
    drawn.add(track);
    return [{ ...part, id: `${part.elementId}/${part.key ?? ''}`, fromId, toId }];
  });
}
