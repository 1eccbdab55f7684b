import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { DrawnBox, DrawnGroup } from './diagram.ts';

/** The nesting of groups and boxes. */
export interface DiagramTree<Group = DrawnGroup, Box = DrawnBox> {
  boxesIn(parentId: ElementId | undefined): readonly Box[];
  groupsIn(parentId: ElementId | undefined): readonly Group[];
  groupOf(id: ElementId | undefined): Group | undefined;
  boxOf(id: ElementId | undefined): Box | undefined;
  /** A group or box and the groups around it, innermost first. */
  pathOf(id: ElementId): readonly ElementId[];
  /** The server, array or filer that a group is, or that a box is in. */
  machineOf(id: ElementId): ElementId | undefined;
}

const MACHINES: ReadonlySet<string | undefined> = new Set(['server', 'array', 'filer']);

export function diagramTree<Group extends DrawnGroup, Box extends DrawnBox>({
  boxes,
  groups,
}: {
  readonly groups: readonly Group[];
  readonly boxes: readonly Box[];
}): DiagramTree<Group, Box> {
  const boxesIn = groupBy(boxes, ({ parentId }) => parentId);
  const groupsIn = groupBy(groups, ({ parentId }) => parentId);
  const groupById = new Map<ElementId | undefined, Group>(groups.map((group) => [group.elementId, group]));
  const boxById = new Map<ElementId | undefined, Box>(boxes.map((box) => [box.elementId, box]));
  const pathOf = (id: ElementId): ElementId[] => {
    const { parentId } = groupById.get(id) ?? boxById.get(id) ?? {};
    return parentId === undefined ? [id] : [id, ...pathOf(parentId)];
  };
  return {
    boxesIn: (parentId) => boxesIn.get(parentId) ?? [],
    groupsIn: (parentId) => groupsIn.get(parentId) ?? [],
    groupOf: (id) => groupById.get(id),
    boxOf: (id) => boxById.get(id),
    pathOf,
    machineOf: (id) => [id, boxById.get(id)?.parentId].find((one) => MACHINES.has(groupById.get(one)?.shape)),
  };
}
