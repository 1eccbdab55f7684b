import { bySiblingOrder } from '../../core/model/designIndex.ts';
import type { ElementBase, ElementId } from '../../core/model/element.ts';
import type { CanvasBox, CanvasPart } from './canvasPart.ts';
import type { CanvasNode } from './canvasTree.ts';

const TIERS = { switch: 1, storage: 2 };
const FOOT = 3;

/** The boxes among the parts, by element. */
export function boxesIn(parts: readonly CanvasPart[]): ReadonlyMap<ElementId, CanvasBox> {
  return new Map(parts.flatMap((part) => (part.part === 'box' ? [[part.elementId, part]] : [])));
}

/** The container of each box that has one. Loops of containers end at the root. */
export function findParents(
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

/** Creates a node. An empty container becomes a chip if `elsewhere` returns containers that belong to it. */
export function createNode(
  node: Pick<CanvasNode, 'element' | 'box' | 'parentId' | 'children'>,
  elsewhere: () => readonly ElementBase[],
): CanvasNode {
  const { element, box, children } = node;
  const names = children.length > 0 || box.form !== 'container' ? [] : elsewhere().map(({ name }) => name);
  return names.length > 0
    ? { ...node, id: element.id, box: { ...box, detail: names.join(', ') }, form: 'chip' }
    : { ...node, id: element.id, form: box.form };
}

/** Orders siblings by tier and then by their own order, with chips last. */
export function byPlace(a: CanvasNode, b: CanvasNode): number {
  return rankOf(a) - rankOf(b) || bySiblingOrder(a.element, b.element);
}

function rankOf({ form, box }: CanvasNode): number {
  if (form === 'chip') return FOOT;
  return box.tier === undefined ? 0 : TIERS[box.tier];
}
