import type { ElementId } from '../../core/model/element.ts';
import { groupBy } from '../../core/model/groupBy.ts';
import type { Diagram, DiagramColumn, DrawnArrow } from './diagram.ts';

/**
 * The columns in which the boxes of each server stand, from top to bottom. What alone uses a thing stands right above it;
 * several users of one thing have a column of their own beside it, so that no line has to run around a box.
 */
export function findColumns({
  groups,
  boxes,
  arrows,
}: Pick<Diagram, 'groups' | 'boxes' | 'arrows'>): readonly DiagramColumn[] {
  const homes = new Map<ElementId, ElementId | undefined>(boxes.map((box) => [box.elementId, box.parentId]));
  const uses = arrows.filter(({ meaning, from, to }) => meaning === 'use' && homes.get(from) === homes.get(to));
  const levelOf = createLevels(uses);
  const servers = new Set(groups.filter((group) => group.shape === 'server').map((group) => group.elementId));
  const housed = boxes.flatMap(({ elementId, parentId }) =>
    parentId !== undefined && servers.has(parentId) ? [{ elementId, groupId: parentId }] : [],
  );
  const columns = groupBy(housed, ({ elementId, groupId }) => `${levelOf(elementId)} ${groupId}`);
  return [...columns.values()].flatMap((column) => {
    const elementIds = usersFirst(new Set(column.map(({ elementId }) => elementId)), uses);
    return column[0] ? [{ groupId: column[0].groupId, elementIds }] : [];
  });
}

/** How many columns a box stands away from what its line of uses ends at. */
function createLevels(uses: readonly DrawnArrow[]): (id: ElementId) => number {
  const usersOf = groupBy(uses, ({ to }) => to);
  const usedBy = groupBy(uses, ({ from }) => from);
  const levels = new Map<ElementId, number>();
  const levelOf = (id: ElementId): number => {
    const known = levels.get(id);
    if (known !== undefined) return known;
    // Holds for a ring of uses, which a draft may have.
    levels.set(id, 0);
    const steps = (usedBy.get(id) ?? []).map(({ to }) => levelOf(to) + ((usersOf.get(to)?.length ?? 0) > 1 ? 1 : 0));
    const level = Math.max(0, ...steps);
    levels.set(id, level);
    return level;
  };
  return levelOf;
}

function usersFirst(members: ReadonlySet<ElementId>, uses: readonly DrawnArrow[]): readonly ElementId[] {
  const inside = uses.filter(({ from, to }) => members.has(from) && members.has(to));
  const usersOf = groupBy(inside, ({ to }) => to);
  const users = new Set(inside.map(({ from }) => from));
  const placed = new Set<ElementId>();
  const met = new Set<ElementId>();
  const place = (id: ElementId): void => {
    if (met.has(id)) return;
    met.add(id);
    for (const { from } of usersOf.get(id) ?? []) place(from);
    placed.add(id);
  };
  for (const id of members) if (!users.has(id)) place(id);
  for (const id of members) place(id);
  return [...placed];
}
