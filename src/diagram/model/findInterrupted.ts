import type { Diagram, DrawnArrow } from './diagram.ts';

/** The arrows of the docs style, with interrupted replication dotted. */
export function dottedArrowsOf(diagram: Diagram): readonly DrawnArrow[] {
  const interrupted = new Set([...findInterrupted(diagram)].filter(({ meaning }) => meaning === 'replication'));
  return diagram.arrows.map((arrow) => (interrupted.has(arrow) ? { ...arrow, line: 'dotted' } : arrow));
}

/** The interrupted arrows: all their elements have failed, an end or its server has failed, or the storage user has no access. */
export function findInterrupted({ arrows, boxes, status }: Diagram): ReadonlySet<DrawnArrow> {
  const homes = new Map(boxes.map((box) => [box.elementId, box.parentId]));
  const hasFailed = (id: string): boolean =>
    status.get(id)?.failed === true || status.get(homes.get(id) ?? '')?.failed === true;
  return new Set(
    arrows.filter(({ elementId, alsoIds = [], from, to, toBorderOf, toWhole, meaning, isCut }) => {
      // A group that is used as a whole tolerates the failure of one part.
      const ends = [from, toBorderOf ?? (toWhole === true ? from : to)];
      const isRefused = meaning === 'use' && status.get(from)?.access === 'none';
      return isCut === true || isRefused || ends.some(hasFailed) || [elementId, ...alsoIds].every(hasFailed);
    }),
  );
}
