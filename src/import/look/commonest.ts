import { groupBy } from '#core/model/groupBy.ts';

/** The value that occurs most often, and of several such the first. */
export function commonest<T>(values: readonly T[]): T | undefined {
  return [...groupBy(values, (value) => JSON.stringify(value)).values()].toSorted(
    (a, b) => b.length - a.length,
  )[0]?.[0];
}
