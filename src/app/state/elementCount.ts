import { memoize } from '#core/lazy.ts';
import type { Design } from '#core/model/design.ts';

const countOf = memoize((elements: Design['elements']) => Object.keys(elements).length);

/** The number of elements. It is cached, because store selectors run on every change and counting visits every key. */
export function elementCount({ elements }: Pick<Design, 'elements'>): number {
  return countOf(elements);
}
