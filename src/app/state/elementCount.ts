import type { Design } from '#core/model/design.ts';

const counts = new WeakMap<Design['elements'], number>();

/** The number of elements. It is cached, because store selectors run on every change and counting visits every key. */
export function elementCount({ elements }: Pick<Design, 'elements'>): number {
  let count = counts.get(elements);
  if (count === undefined) counts.set(elements, (count = Object.keys(elements).length));
  return count;
}
