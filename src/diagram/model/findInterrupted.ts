import type { Diagram, DrawnArrow } from './diagram.ts';

/**
 * The arrows through which nothing can pass: all that they stand for, one end or the server around it has failed, or what
 * uses the other end has no access to it.
 */
export function findInterrupted({ arrows, boxes, status }: Diagram): ReadonlySet<DrawnArrow> {
  const homes = new Map(boxes.map((box) => [box.elementId, box.parentId]));
  const hasFailed = (id: string): boolean =>
    status.get(id)?.failed === true || status.get(homes.get(id) ?? '')?.failed === true;
  return new Set(
    arrows.filter(({ elementId, alsoIds = [], from, to, toBorderOf, toWhole, meaning, isCut }) => {
      // Of a group that is used as a whole, one part may fail.
      const ends = [from, toBorderOf ?? (toWhole === true ? from : to)];
      const isRefused = meaning === 'use' && status.get(from)?.access === 'none';
      return isCut === true || isRefused || ends.some(hasFailed) || [elementId, ...alsoIds].every(hasFailed);
    }),
  );
}
