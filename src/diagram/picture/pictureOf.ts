import { memoize } from '#core/lazy.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { Diagram } from '../model/diagram.ts';
import { diagramTree } from '../model/diagramTree.ts';
import { lookOf } from '../model/lookOf.ts';
import { assignRoles } from './assignRoles.ts';
import { assignRows } from './assignRows.ts';
import { drawSets } from './drawSets.ts';
import { findPeers } from './findPeers.ts';
import { joinLines } from './joinLines.ts';
import { mergeServices } from './mergeServices.ts';
import type { Picture, PictureBox } from './picture.ts';
import { shortenLines } from './shortenLines.ts';

/** The frames, boxes and lines that the Graphviz style draws for a diagram. */
export const pictureOf = memoize((diagram: Diagram): Picture => {
  const { isBrief } = lookOf(diagram.look);
  const merged = mergeServices(assignRoles(diagram));
  const joined = drawSets({ ...merged, peers: findPeers(merged) }, isBrief);
  const setLines = merged.lines.filter(({ set }) => set);
  const beside = isBrief ? findOutside(joined) : new Map<string, undefined>();
  const inside = { ...joined, boxes: joined.boxes.filter(({ elementId }) => !beside.has(elementId)) };
  const placed = assignRows(inside, setLines);
  const { boxOf } = diagramTree(placed);
  const isOutside = ({ from }: { readonly from: string }): boolean => beside.has(from);
  const picture = shortenLines({ ...placed, lines: placed.lines.filter((line) => !isOutside(line)) });
  const sideLines = joinLines(placed.lines.filter(isOutside)).map((line) => ({ ...line, isLevel: true }));
  const sideBoxes = sideLines.flatMap(({ from, to }) => {
    const box = beside.get(from);
    return box ? { ...box, row: boxOf(to)?.row ?? 0 } : [];
  });
  return { ...picture, boxes: [...sideBoxes, ...picture.boxes], lines: [...picture.lines, ...sideLines] };
});

/** As in the Kolab documentation, a service whose only line leads to a disk of the first or the last partner stands beside that disk. */
function findOutside(draft: Picture): ReadonlyMap<string, PictureBox> {
  const { boxOf } = diagramTree(draft);
  const ends = groupBy(
    joinLines(draft.lines).flatMap((line) => [line.from, line.to].map((id) => ({ id, line }))),
    ({ id }) => id,
  );
  return new Map(
    draft.boxes.flatMap(({ parentId: serverId = '', ...box }) => {
      const [{ line } = {}, ...others] = ends.get(box.elementId) ?? [];
      const peers = draft.peers.get(serverId) ?? [];
      const side = serverId === peers[0] ? 'left' : serverId === peers.at(-1) ? 'right' : undefined;
      const atDisk = (ends.get(line?.to ?? '') ?? []).filter((end) => end.line !== line);
      const isOnDisk =
        boxOf(line?.to)?.parentId === serverId && atDisk.length > 0 && atDisk.every((end) => end.line.set);
      return box.shape === 'service' && line?.meaning === 'use' && others.length === 0 && side && isOnDisk
        ? [[box.elementId, { ...box, beside: { serverId, side } }] as const]
        : [];
    }),
  );
}
