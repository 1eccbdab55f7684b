import type { Diagram, DrawnArrow } from './diagram.ts';

/** The interrupted arrows: all their elements have failed, an end or its server has failed, or the storage user has no access. A plain arrow tells no state of its ends. */
export function findInterrupted({ arrows, boxes, status }: Diagram): ReadonlySet<DrawnArrow> {
  const homes = new Map(boxes.map((box) => [box.elementId, box.parentId]));
  const standbys = new Set(boxes.flatMap(({ elementId, isStandby }) => (isStandby ? elementId : [])));
  const hasFailed = (id: string): boolean =>
    status.get(id)?.failed === true || status.get(homes.get(id) ?? '')?.failed === true;
  return new Set(
    arrows.filter(({ elementId, alsoIds = [], from, to, meaning, isCut }) => {
      if (meaning === 'plain') return isCut === true;
      const isRefused = meaning === 'use' && status.get(from)?.access === 'none' && !standbys.has(from);
      return isCut === true || isRefused || [from, to].some(hasFailed) || [elementId, ...alsoIds].every(hasFailed);
    }),
  );
}
