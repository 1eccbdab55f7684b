import type { Design } from '#core/model/design.ts';
import { elementCount } from './elementCount.ts';

/** Up to this many elements, a check, a fix or a preview takes less time than the start of a worker. */
export const SMALL_DESIGN = 100;

/** Whether the page can do such work on these elements in one go. */
export function isSmall(design: Pick<Design, 'elements'>): boolean {
  return elementCount(design) <= SMALL_DESIGN;
}
