import { groupBy } from '#core/model/groupBy.ts';
import { diagramTree } from '../model/diagramTree.ts';
import { joinLines } from './joinLines.ts';
import type { NamedBox, Picture, PictureLine } from './picture.ts';

const MOST_CROSSINGS = 1;

const pairsOf = (count: number): number => (count * (count - 1)) / 2;

/**
 * Keeps lines from going around other boxes. Such a line ends at the frame around its box instead, or is left out, and the box then names what it
 * uses or needs.
 */
export function shortenLines(draft: Picture): Picture {
  const { boxOf, groupOf, groupsIn, pathOf, machineOf } = diagramTree(draft);
  const lastRows = new Map<string | undefined, number>();
  for (const { parentId, row } of draft.boxes) lastRows.set(parentId, Math.max(row, lastRows.get(parentId) ?? 0));
  const isSpoke = ({ set, isLevel }: PictureLine): boolean => set !== undefined && !isLevel;
  const isLocal = ({ from, to }: PictureLine): boolean => machineOf(from) === machineOf(to);
  const isStandby = ({ from }: PictureLine): boolean => boxOf(from)?.isStandby === true;
  const leaving = groupBy(
    joinLines(draft.lines).filter(
      (line) => isSpoke(line) || (line.meaning === 'use' && !isLocal(line) && !isStandby(line)),
    ),
    ({ from, to }) => machineOf(boxOf(from)?.shape === 'resource' ? to : from),
  );
  const uses = [...leaving.values()].flat().filter(({ meaning }) => meaning === 'use');
  // The lines to the boxes of one frame cross once for each two targets of each two sources. Servers with one line from their frame count as one.
  const crowded = new Set(
    [...groupBy(uses, ({ to }) => boxOf(to)?.parentId)].flatMap(([home, own]) => {
      const machines = [...new Set(own.map(({ from }) => machineOf(from)))];
      const targets = Math.max(
        ...[...groupBy(own, ({ from }) => machineOf(from)).values()].map(
          (lines) => new Set(lines.map(({ to }) => to)).size,
        ),
      );
      const outer = groupOf(machines[0])?.parentId;
      const isOne =
        outer !== undefined &&
        outer !== home &&
        groupsIn(outer).every(({ elementId }) => machines.includes(elementId)) &&
        groupsIn(outer).length === machines.length;
      return (isOne ? 0 : pairsOf(machines.length)) * pairsOf(targets) > MOST_CROSSINGS ? [home] : [];
    }),
  );
  const cabled = new Set(
    draft.lines.flatMap(({ meaning, from, to }) => (meaning === 'path' && boxOf(to)?.shape === 'switch' ? from : [])),
  );
  /** Where a line leaves a server: at its box if that is the lowest, and the only one with such a line. */
  const exitAt = (id: string, isFromFrame = false): string => {
    const [box, machine] = [boxOf(id), machineOf(id)];
    if (!box || machine === undefined) return id;
    return isFromFrame || box.row !== lastRows.get(machine) || leaving.get(machine)?.length !== 1 ? machine : id;
  };

  const shorten = (line: PictureLine): PictureLine | undefined => {
    const { from, to } = line;
    if (isSpoke(line)) return { ...line, from: exitAt(from), to: exitAt(to) };
    const [user, target, machine] = [boxOf(from), boxOf(to), machineOf(from)];
    if (line.meaning === 'dependency' && user && machine !== undefined) {
      if (from === to) return undefined;
      return isLocal(line) || user.row === lastRows.get(machine) ? line : { ...line, from: machine };
    }
    if (line.meaning !== 'use') return line;
    if (isStandby(line)) return undefined;
    if (isLocal(line)) return user && target?.row === user.row + 1 ? line : undefined;
    if (target?.shape === 'lun' && cabled.has(machine ?? '')) return undefined;
    const home = target?.parentId;
    // A line into a server would strike its title.
    const isReachable = groupOf(home)?.shape !== 'server' && target?.row === 0 && !crowded.has(home);
    const end = isReachable ? to : (home ?? to);
    if (pathOf(from).includes(end)) return undefined;
    // Many servers in a frame can share one line.
    const outer = groupOf(machine)?.parentId;
    const isFromFrame = pathOf(from).includes(home ?? '') || (outer !== undefined && groupsIn(outer).length > 2);
    return { ...line, from: exitAt(from, isFromFrame), to: end };
  };
  const shortened = draft.lines.map((line) => ({ line, short: shorten(line) }));
  const hasServices = (id: string): boolean => boxOf(id)?.members.some(({ shape }) => shape === 'service') === true;
  const unclear = shortened.flatMap(({ line, short }) => {
    const { from, to, meaning } = line;
    const isMoved = short?.from !== from || short.to !== to;
    if (meaning === 'dependency') return isMoved || hasServices(from) || hasServices(to) ? line : [];
    const isStacked = isLocal(line) && boxOf(to)?.row === (boxOf(from)?.row ?? 0) + 1;
    return meaning === 'use' && isMoved && !isStacked && boxOf(to) ? line : [];
  });
  const named = groupBy(
    unclear,
    ({ meaning, from, members }) => `${meaning} ${meaning === 'use' ? from : members?.[0]}`,
  );
  /** A tier goes by its name, without its rule. */
  const titleOf = (id: string): string => groupOf(id)?.title.replace(/ \(needs .*\)$/, '') ?? '';
  /** A disk goes by what it holds, and a member of a group by its own name. */
  const nameOf = ({ to, members }: PictureLine): string => {
    const box = boxOf(to)?.members.find(({ elementId }) => elementId === members?.[1]) ?? boxOf(to);
    return (box?.shape === 'disk' ? box.description?.[0] : undefined) ?? box?.label ?? titleOf(to);
  };
  const namesFor = (key: string): string[] => [...new Set(named.get(key)?.map(nameOf))];
  // A frame has no text in which to name the member that it needs.
  const wanted = groupBy(
    unclear.filter(({ meaning, from, to }) => meaning === 'dependency' && groupOf(from) && hasServices(to)),
    ({ members }) => members?.[1],
  );
  const withNeeds = <Box extends NamedBox>(box: Box): Box => {
    const clients = (wanted.get(box.elementId) ?? []).map(({ from }) => titleOf(from));
    const remarks = Object.entries({ needs: namesFor(`dependency ${box.elementId}`), 'needed by': clients });
    return {
      ...box,
      remarks: remarks.flatMap(([verb, names]) => (names.length > 0 ? `${verb} ${names.join(', ')}` : [])),
    };
  };
  const boxes = draft.boxes.map((box) => ({
    ...withNeeds(box),
    members: box.members.map(withNeeds),
    targets: namesFor(`use ${box.elementId}`),
  }));
  return { ...draft, boxes, lines: withFrameLines(draft, joinLines(shortened.flatMap(({ short }) => short ?? []))) };
}

/** What all servers in a frame share is one line to that frame. The line of a server that is down does not count as different. */
function withFrameLines(draft: Picture, lines: readonly PictureLine[]): PictureLine[] {
  const { groupOf, groupsIn, pathOf } = diagramTree(draft);
  const serverAt = (line: PictureLine): 'from' | 'to' | undefined =>
    line.label === undefined && (line.meaning === 'use' || line.meaning === 'path')
      ? (['from', 'to'] as const).find((end) => groupOf(line[end])?.shape === 'server')
      : undefined;
  const fans = groupBy(lines, (line) => {
    const end = serverAt(line);
    return end
      ? [groupOf(line[end])?.parentId, end, line[end === 'from' ? 'to' : 'from'], line.meaning].join('\n')
      : line;
  });
  return joinLines(
    [...fans.values()].flatMap((own) => {
      const [[first], end] = [own, serverAt(own[0])];
      const frame = end && groupOf(groupOf(first[end])?.parentId);
      if (!end || !frame || pathOf(first[end === 'from' ? 'to' : 'from']).includes(frame.elementId)) return own;
      const living = own.filter((line) => groupOf(line[end])?.role !== 'down');
      const [role = first.role, ...others] = new Set(living.map((line) => line.role));
      const count = new Set(own.map((line) => line[end])).size;
      const isShared = count > 1 && count === groupsIn(frame.elementId).length && others.length === 0;
      return isShared ? own.map((line) => ({ ...line, [end]: frame.elementId, role, label: 'each server' })) : own;
    }),
  );
}
