import type { ElementId } from '#core/model/element.ts';
import type { DrawnBox, DrawnGroup } from './diagram.ts';
import type { DiagramBox, DiagramGroup } from './docsParts.ts';
import { compareSortKeys, type SortKey } from './sortKey.ts';

/** The groups and boxes with their parents resolved, in drawing order. */
export interface Nesting {
  readonly groups: readonly DrawnGroup[];
  readonly boxes: readonly DrawnBox[];
}

/**
 * Nests every group and box in its first drawn candidate group, avoiding cycles. `wishes` override a part's own candidates. Empty groups are
 * omitted unless they have `keepEmpty`, and always if hidden parts have `vacated` them.
 */
export function nestParts(
  groups: readonly DiagramGroup[],
  boxes: readonly DiagramBox[],
  overrides: ReadonlyMap<ElementId, ElementId>,
  vacated: ReadonlySet<ElementId> = new Set(),
): Nesting {
  const known = new Map(groups.map((group) => [group.elementId, group]));
  const parents = new Map<ElementId, ElementId>();
  for (const part of [...groups, ...boxes]) {
    const override = overrides.get(part.elementId);
    const wanted = override === undefined ? part.inside : [override, ...part.inside];
    const parentId = wanted.find((id) => known.has(id) && !isWithin(parents, id, part.elementId));
    if (parentId !== undefined) parents.set(part.elementId, parentId);
  }
  const kept = keepFilled(
    groups.filter(({ elementId }) => !vacated.has(elementId)),
    boxes,
    parents,
  );
  const drawnGroups = groups.filter((group) => kept.has(group.elementId)).map((group) => placed(group, parents));
  return sortNested(
    drawnGroups,
    boxes.map((box) => placed(box, parents)),
  );
}

function isWithin(parents: ReadonlyMap<ElementId, ElementId>, id: ElementId, outerId: ElementId): boolean {
  for (let at: ElementId | undefined = id; at !== undefined; at = parents.get(at)) {
    if (at === outerId) return true;
  }
  return false;
}

function keepFilled(
  groups: readonly DiagramGroup[],
  boxes: readonly DiagramBox[],
  parents: ReadonlyMap<ElementId, ElementId>,
): ReadonlySet<ElementId> {
  const kept = new Set<ElementId>();
  const wanted = new Set([...groups, ...boxes].flatMap((part) => part.inside));
  const starts = [...boxes, ...groups.filter((group) => group.keepEmpty === true || !wanted.has(group.elementId))];
  for (const part of starts) {
    if (part.part === 'group') kept.add(part.elementId);
    for (let at = parents.get(part.elementId); at !== undefined && !kept.has(at); at = parents.get(at)) kept.add(at);
  }
  return kept;
}

function placed<T extends DiagramGroup | DiagramBox>(
  part: T,
  parents: ReadonlyMap<ElementId, ElementId>,
): T & { readonly parentId?: ElementId } {
  const parentId = parents.get(part.elementId);
  return parentId === undefined ? part : { ...part, parentId };
}

function sortNested(groups: readonly DrawnGroup[], boxes: readonly DrawnBox[]): Nesting {
  const sortedGroups: DrawnGroup[] = [];
  const sortedBoxes: DrawnBox[] = [];
  const groupsIn = byParent(groups);
  const boxesIn = byParent(boxes);
  const walk = (parentId: ElementId | undefined): void => {
    sortedBoxes.push(...(boxesIn.get(parentId) ?? []));
    for (const group of groupsIn.get(parentId) ?? []) {
      sortedGroups.push(group);
      walk(group.elementId);
    }
  };
  walk(undefined);
  return { groups: sortedGroups, boxes: sortedBoxes };
}

function byParent<T extends DrawnGroup | DrawnBox>(parts: readonly T[]): ReadonlyMap<ElementId | undefined, T[]> {
  const map = new Map<ElementId | undefined, T[]>();
  for (const part of [...parts].sort((a, b) => compareSortKeys(siblingKey(a), siblingKey(b)))) {
    const list = map.get(part.parentId);
    if (list) list.push(part);
    else map.set(part.parentId, [part]);
  }
  return map;
}

/** Orders the groups or the boxes that have the same parent. */
function siblingKey({ elementId, order }: DrawnGroup | DrawnBox): SortKey {
  return { numbers: [order], id: elementId };
}
