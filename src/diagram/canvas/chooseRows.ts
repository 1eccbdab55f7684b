import type { ElementId } from '../../core/model/element.ts';
import type { CanvasNode, CanvasSection } from './canvasTree.ts';

/** The clusters and pools whose members are side by side, each with its members from left to right. */
export type Rows = ReadonlyMap<ElementId, readonly ElementId[]>;

/** Applies the author's choice of member layout, or else the automatic one. */
export function chooseRows(section: CanvasSection): Rows {
  const rows = new Map<ElementId, readonly ElementId[]>();
  const visit = (node: CanvasNode): void => {
    if (node.memberLayout === 'row' || (node.memberLayout === 'automatic' && fitsInRow(section, node))) {
      rows.set(
        node.id,
        membersOf(node).map(({ id }) => id),
      );
    }
    node.children.forEach(visit);
  };
  section.tops.forEach(visit);
  return rows;
}

/**
 * A row must leave the design legible when all of it is in view: two members, or three if neither replication labels nor
 * clients add to the width. Members that use outside storage are stacked, so that their lines do not cross each other's boxes.
 */
function fitsInRow(section: CanvasSection, group: CanvasNode): boolean {
  const members = membersOf(group);
  if (members.length > 3) return false;
  const inGroup = new Set(idsIn(group));
  const links = section.links.filter(({ fromId, toId }) => inGroup.has(fromId) || inGroup.has(toId));
  if (links.some(({ toId }) => !inGroup.has(toId))) return false;
  return members.length === 2 || links.every(({ fromId, whole }) => inGroup.has(fromId) && whole?.pill === undefined);
}

function membersOf(group: CanvasNode): readonly CanvasNode[] {
  return group.children.filter(({ form }) => form === 'container');
}

function idsIn(node: CanvasNode): ElementId[] {
  return [node.id, ...node.children.flatMap(idsIn)];
}
