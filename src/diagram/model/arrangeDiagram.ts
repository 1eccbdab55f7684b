import type { ElementId } from '../../core/model/element.ts';
import { groupBy } from '../../core/model/groupBy.ts';
import type { Diagram, DiagramColumn, DiagramLevel, DiagramStack, DrawnArrow, DrawnBox } from './diagram.ts';
import { findColumns } from './findColumns.ts';
import { isReversedInLayout } from './isReversedInLayout.ts';
import type { DrawingStyle } from './theme.ts';

/**
 * A diagram as a style lays it out. The docs style keeps to the Kolab diagrams; the workbench style draws services in their
 * servers and stacks what stands in a server, so that a figure is not much wider than high and can be read at a glance.
 */
export function arrangeDiagram(diagram: Diagram, style: DrawingStyle): Diagram {
  if (style === 'docs') return diagram;
  const groups = new Set(diagram.groups.map((group) => group.elementId));
  const isMoved = ({ parentId, home }: DrawnBox): boolean =>
    parentId === undefined && home !== undefined && groups.has(home);
  // Last, so that disks come before services in every server.
  const boxes = [
    ...diagram.boxes.filter((box) => !isMoved(box)),
    ...diagram.boxes.filter(isMoved).map((box): DrawnBox => ({ ...box, ...(box.home && { parentId: box.home }) })),
  ];
  const homes = new Map<ElementId, ElementId | undefined>(boxes.map((box) => [box.elementId, box.parentId]));
  // That a service uses its server is seen from where it stands.
  const arrows = diagram.arrows.filter(({ from, to }) => homes.get(from) !== to);
  const columns = findColumns({ groups: diagram.groups, boxes, arrows });
  return diagram.direction === 'LR'
    ? {
        ...diagram,
        boxes,
        columns,
        stacks: stackColumns(columns, arrows),
        levels: levelServers(columns, arrows),
        arrows: leadArrows(arrows, columns),
      }
    : { ...diagram, boxes, arrows: stackGroups(arrows.map(besideEachOther), boxes) };
}

/** Servers that replicate to each other begin at one height: the first boxes of their columns, the one on the left first. */
function levelServers(columns: readonly DiagramColumn[], arrows: readonly DrawnArrow[]): DiagramLevel[] {
  const columnOf = new Map(columns.flatMap((column) => column.elementIds.map((id) => [id, column] as const)));
  const levels = new Map<string, DiagramLevel>();
  for (const arrow of arrows) {
    if (arrow.meaning !== 'replication') continue;
    const [left, right] = isReversedInLayout(arrow) ? [arrow.to, arrow.from] : [arrow.from, arrow.to];
    const [first, second] = [columnOf.get(left)?.elementIds[0], columnOf.get(right)?.elementIds[0]];
    if (first === undefined || second === undefined || first === second) continue;
    if (!levels.has(`${second} ${first}`)) levels.set(`${first} ${second}`, [first, second]);
  }
  return [...levels.values()];
}

/** Neighbours in a column keep their order; where one uses the other, the line between them sees to that. */
function stackColumns(columns: readonly DiagramColumn[], arrows: readonly DrawnArrow[]): DiagramStack[] {
  const lines = new Set(arrows.map(({ from, to }) => `${from} ${to}`));
  return columns.flatMap(({ elementIds }) =>
    elementIds.slice(1).flatMap((lower, at): DiagramStack[] => {
      const upper = elementIds[at] ?? lower;
      return lines.has(`${upper} ${lower}`) ? [] : [{ part: 'stack', elementIds: [upper, lower] }];
    }),
  );
}

/**
 * Within a column the layout draws the end of a line above its beginning: users stand above what they use. A server whose
 * services stand on its right sends the lines that leave it past them, and the border of a pool has room for its copies' lines.
 */
function leadArrows(arrows: readonly DrawnArrow[], columns: readonly DiagramColumn[]): DrawnArrow[] {
  const columnOf = new Map(columns.flatMap((column) => column.elementIds.map((id) => [id, column] as const)));
  const isInside = ({ from, to }: DrawnArrow): boolean => columnOf.get(from)?.groupId === columnOf.get(to)?.groupId;
  const mirrored = new Set(
    arrows.flatMap((arrow) => (arrow.turned && isInside(arrow) ? [columnOf.get(arrow.from)?.groupId] : [])),
  );
  return arrows.map((arrow) => {
    const column = columnOf.get(arrow.from);
    if (column === undefined || arrow.meaning !== 'use') return arrow;
    if (column === columnOf.get(arrow.to)) return { ...arrow, turned: true };
    if (isInside(arrow) || arrow.turned) return arrow;
    const steps = mirrored.has(column.groupId) ? columns.filter(({ groupId }) => groupId === column.groupId).length : 1;
    const reach = arrow.toBorderOf === undefined ? steps : steps + 1;
    return reach > 1 ? { ...arrow, reach } : arrow;
  });
}

/**
 * What servers use as a whole, such as a pool, stands below them: each line ends above the first box of a server there, in
 * the order of both, so that none crosses another.
 */
function stackGroups(arrows: readonly DrawnArrow[], boxes: readonly DrawnBox[]): DrawnArrow[] {
  const homes = new Map(boxes.map((box) => [box.elementId, box.parentId]));
  const tops = groupBy(boxes, ({ parentId }) => parentId);
  const places = new Map(boxes.map((box, at) => [box.elementId, at]));
  const endsAt = new Map(
    [...groupBy(arrows, ({ toBorderOf }) => toBorderOf)].map(([border, group]) => [
      border,
      group
        .map(({ to }) => tops.get(homes.get(to))?.[0].elementId ?? to)
        .sort((one, other) => (places.get(one) ?? 0) - (places.get(other) ?? 0)),
    ]),
  );
  return arrows.map((arrow) => {
    if (arrow.toBorderOf === undefined) return arrow;
    return { ...arrow, to: endsAt.get(arrow.toBorderOf)?.shift() ?? arrow.to, isAbove: true };
  });
}

function besideEachOther(arrow: DrawnArrow): DrawnArrow {
  return arrow.meaning === 'replication' ? { ...arrow, sideBySide: true } : arrow;
}
