import { memoizeText } from '#core/lazy.ts';
import type { ElementId } from '#core/model/element.ts';
import type { Diagram, DrawnArrow } from '#diagram/model/diagram.ts';
import { diagramTree } from '#diagram/model/diagramTree.ts';
import type { DiskState } from '../../ui/schematic.tsx';

/** A machine in a thumbnail and its data, in thumbnail coordinates. */
export interface ThumbnailMachine {
  readonly id: ElementId;
  readonly x: number;
  readonly y: number;
  readonly height: number;
  readonly disks: readonly { readonly id: ElementId; readonly y: number; readonly state: DiskState }[];
}

/** The content of a thumbnail: machines side by side, with the storage servers in a row below. */
export interface ThumbnailLayout {
  readonly width: number;
  readonly height: number;
  readonly machines: readonly ThumbnailMachine[];
  /** Replication from disk to disk. */
  readonly copies: readonly { readonly fromId: ElementId; readonly toId: ElementId; readonly both: boolean }[];
  /** Links from each machine to the machines whose storage it uses. */
  readonly uses: readonly { readonly fromId: ElementId; readonly toId: ElementId }[];
}

export const MACHINE_WIDTH = 40;
const DISK_PITCH = 28;
const MAX_DISKS = 4;
const MAX_IN_ROW = 8;
/** For the storage servers, and for the other machines. More would be too small to recognize. */
export const MAX_MACHINES = 3 * MAX_IN_ROW;
const ROW_GAP = 26;

/** Reduces the diagram of a design to what is recognizable in a thumbnail. */
export function layoutThumbnail({ groups, boxes, arrows, status }: Diagram): ThumbnailLayout {
  const machineIds = groups
    .filter(({ shape }) => ['server', 'array', 'filer'].includes(shape))
    .map((one) => one.elementId);
  const ownerOf = new Map(boxes.map(({ elementId, parentId }) => [elementId, parentId]));
  const isMachine = new Set<ElementId | undefined>(machineIds);
  const machineOf = (id: ElementId): ElementId | undefined => [id, ownerOf.get(id)].find((one) => isMachine.has(one));
  // A volume, or its pool, stands for the servers of the pool.
  const { pathOf } = diagramTree({ groups, boxes });
  const inPool = memoizeText((id): ElementId[] => {
    const pool = groups.find(({ elementId, shape }) => shape === 'pool' && [id, ownerOf.get(id)].includes(elementId));
    return pool ? machineIds.filter((one) => pathOf(one).includes(pool.elementId)) : [id];
  });
  const uses = usesBetween(
    arrows.flatMap((arrow) =>
      pathOf(arrow.from).includes(ownerOf.get(arrow.to) ?? arrow.to)
        ? []
        : inPool(arrow.to).map((to) => ({ ...arrow, to })),
    ),
    machineOf,
  );
  const serving = new Set(uses.map(({ toId }) => toId));
  const rows = [machineIds.filter((id) => !serving.has(id)), machineIds.filter((id) => serving.has(id))].flatMap(
    (ids) => inRows(ids.slice(0, MAX_MACHINES)),
  );
  const width = Math.max(...rows.map(rowWidth), MACHINE_WIDTH);
  let y = 0;
  const machines = rows.flatMap((row) => {
    const top = y;
    const placed = row.map((id, at) => {
      const disks = boxes
        // Boxes in a layer that can be hidden are optional detail, so the thumbnail omits them.
        .filter(({ parentId, shape, layer }) => parentId === id && layer === undefined && isStorage(shape))
        .slice(0, MAX_DISKS)
        .map(({ elementId }, place) => ({
          id: elementId,
          y: top + 27 + place * DISK_PITCH,
          state: status.get(elementId)?.access === 'none' ? ('standby' as const) : ('writable' as const),
        }));
      const x = (width - rowWidth(row)) / 2 + at * (MACHINE_WIDTH + gapOf(row));
      return { id, x, y: top, height: disks.length === 0 ? 24 : 16 + disks.length * DISK_PITCH, disks };
    });
    y += Math.max(...placed.map(({ height }) => height)) + ROW_GAP;
    return placed;
  });
  const drawn = new Set(machines.flatMap(({ disks }) => disks.map(({ id }) => id)));
  const copies = arrows
    .filter(({ meaning, from, to }) => meaning === 'replication' && drawn.has(from) && drawn.has(to))
    .map(({ from, to, heads }) => ({ fromId: from, toId: to, both: heads === 'both' }));
  return { width, height: Math.max(y - ROW_GAP, 24), machines, copies, uses };
}

function isStorage(shape: string): boolean {
  return ['disk', 'lun', 'export'].includes(shape);
}

/** The distinct pairs in which one machine uses another, directly or through a switch. */
function usesBetween(
  arrows: readonly DrawnArrow[],
  machineOf: (id: ElementId) => ElementId | undefined,
): ThumbnailLayout['uses'] {
  const lines = arrows.filter(({ meaning }) => meaning !== 'replication');
  const pairs = lines.flatMap(({ from, to }) => {
    const fromId = machineOf(from);
    if (fromId === undefined) return [];
    const ends = machineOf(to) === undefined ? lines.filter((next) => next.from === to).map((next) => next.to) : [to];
    return ends.flatMap((end) => {
      const toId = machineOf(end);
      return toId === undefined || toId === fromId ? [] : [{ fromId, toId }];
    });
  });
  return [...new Map(pairs.map((pair) => [`${pair.fromId} ${pair.toId}`, pair])).values()];
}

function inRows(ids: readonly ElementId[]): ElementId[][] {
  const count = Math.ceil(ids.length / MAX_IN_ROW);
  const length = Math.ceil(ids.length / Math.max(count, 1));
  return Array.from({ length: count }, (_, row) => ids.slice(row * length, (row + 1) * length));
}

/** Two machines get a wide gap for a long arrow, as in the thumbnails of the templates. */
function gapOf(row: readonly ElementId[]): number {
  return row.length === 2 ? 44 : 26;
}

function rowWidth(row: readonly ElementId[]): number {
  return row.length * MACHINE_WIDTH + Math.max(row.length - 1, 0) * gapOf(row);
}
