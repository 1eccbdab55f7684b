import { groupBy } from '../src/core/model/groupBy.ts';
import { range, round } from './statistics.ts';

/** How many times the usual size the large inputs have. */
export const FACTOR = 10;
/** How many times the time and the memory an action may need for `FACTOR` times the size. */
export const MAX_GROWTH = 12;

export interface Cost {
  readonly milliseconds: number;
  readonly bytes: number;
}

/** One action on one shape. A size without a result has the reason instead of a cost. */
export interface Growth {
  readonly shape: string;
  readonly usual: Cost | string;
  readonly large: Cost | string;
}

export const GROWTH_COLUMNS = ['usual size', `${FACTOR} times that`, 'growth', 'of the memory', 'no result'];

/** The cells for `GROWTH_COLUMNS`: the range of the times over all shapes, and the largest growth. */
export function growthCells(growths: readonly Growth[]): string[] {
  const times = (size: 'usual' | 'large'): string =>
    range(growths.flatMap(({ [size]: cost }) => (typeof cost === 'string' ? [] : cost.milliseconds)));
  const largest = (key: keyof Cost): string =>
    worstCell(
      growths.flatMap(({ shape, usual, large }) =>
        typeof usual === 'string' || typeof large === 'string' ? [] : { shape, value: large[key] / usual[key] },
      ),
      MAX_GROWTH,
    );
  const missing = growths.flatMap(({ shape, large }) => (typeof large === 'string' ? { shape, reason: large } : []));
  const reasons = [...groupBy(missing, ({ reason }) => reason)].map(
    ([reason, own]) => `${reason}: ${own.map(({ shape }) => shape).join(', ')}`,
  );
  return [times('usual'), times('large'), largest('milliseconds'), largest('bytes'), reasons.join('; ')];
}

/** The largest value. Above the limit it is bold, and followed by the shapes that exceed the limit. */
export function worstCell(
  values: readonly { readonly shape: string; readonly value: number }[],
  limit: number,
): string {
  if (values.length === 0) return '–';
  const worst = round(Math.max(...values.map(({ value }) => value)));
  const over = values.filter(({ value }) => value > limit).map(({ shape }) => shape);
  return over.length === 0 ? worst : `**${worst}** (${over.join(', ')})`;
}
