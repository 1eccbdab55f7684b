/** The value that the given share of the values does not exceed (nearest rank); NaN for no values. */
export function percentile(values: readonly number[], share: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.max(0, Math.ceil(sorted.length * share) - 1)] ?? Number.NaN;
}

/** A number with as many digits as it is worth: 0.42, 3.1, 27, 1,250. */
export function round(value: number): string {
  if (!Number.isFinite(value)) return '–';
  const digits = value < 1 ? 2 : value < 10 ? 1 : 0;
  return value.toLocaleString('en', { maximumFractionDigits: digits, minimumFractionDigits: digits });
}

/** The smallest and the largest of the values that are numbers. */
export function range(values: readonly number[]): string {
  const known = values.filter(Number.isFinite);
  return [...new Set([Math.min(...known), Math.max(...known)].map(round))].join('–');
}
