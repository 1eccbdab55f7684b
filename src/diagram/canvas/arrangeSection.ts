import { memberLayoutOf, type ViewSettings } from '../../core/model/design.ts';
import type { DesignIndex } from '../../core/model/designIndex.ts';
import type { ElementBase, ElementId } from '../../core/model/element.ts';
import { groupBy } from '../../core/model/groupBy.ts';
import type { CanvasPart } from './canvasPart.ts';
import type { CanvasLink, CanvasNode, CanvasSection } from './canvasTree.ts';
import { boxesIn, byPlace, createNode, findParents } from './nestBoxes.ts';

/** Nests the boxes of one group and ties its lines to them. The boxes of shared elements serve only as containers. */
export function arrangeSection(index: DesignIndex, parts: readonly CanvasPart[], view: ViewSettings): CanvasSection {
  const boxes = boxesIn(parts);
  const parents = findParents(parts, boxes);
  const own = index.elements.filter(({ id, type }) => boxes.has(id) && index.catalog.get(type)?.isShared !== true);
  const ownIds = new Set<ElementId | undefined>(own.map(({ id }) => id));
  const ownParentOf = (id: ElementId): ElementId | undefined =>
    ownIds.has(parents.get(id)) ? parents.get(id) : undefined;
  const byParent = groupBy(own, ({ id }) => ownParentOf(id));
  const withMembers = new Set(parts.flatMap((part) => (part.part === 'place' ? [part.insideId] : [])));
  const nodes = new Map<ElementId, CanvasNode>();

  const grow = (elements: readonly ElementBase[] = []): CanvasNode[] =>
    elements
      .flatMap((element) => {
        const { id } = element;
        const box = boxes.get(id);
        if (!box) return [];
        const children = grow(byParent.get(id));
        const plain = createNode({ element, box, parentId: parents.get(id), children }, () =>
          index.children(id).filter((child) => boxes.get(child.id)?.form === 'container'),
        );
        const hasMembers = withMembers.has(id) && children.filter(({ form }) => form === 'container').length > 1;
        const node: CanvasNode = hasMembers
          ? { ...plain, memberLayout: memberLayoutOf(view, id) ?? 'automatic' }
          : plain;
        nodes.set(id, node);
        return [node];
      })
      .sort(byPlace);
  const tops = grow(byParent.get(undefined));

  const topAround = (id: ElementId): ElementId | undefined => {
    const parentId = ownParentOf(id);
    return parentId === undefined ? undefined : (topAround(parentId) ?? parentId);
  };
  const isInner = ({ fromId, toId }: CanvasLink): boolean =>
    topAround(fromId) !== undefined && topAround(fromId) === topAround(toId);
  const links = tieLines(parts, parents, (id) => nodes.has(id));
  return {
    tops,
    nodes,
    links,
    innerLinks: links.filter(isInner),
    outerLinks: links.filter((link) => !isInner(link)),
    pills: new Set(links.flatMap(({ whole }) => (whole?.pill === undefined ? [] : [whole.elementId]))),
  };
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
