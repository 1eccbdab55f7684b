/** True in `npm run test:full`, which runs every sweep completely. The default run takes samples. */
export const isFull = process.env['QUORATE_FULL'] === 'true';

/**
 * The cases of a sweep: all of them in the full run, otherwise those that `isKept` selects. Cases that are left out are
 * never registered as tests, so they are not reported as skipped.
 */
export function sample<Case>(cases: readonly Case[], isKept: (item: Case, at: number) => boolean): readonly Case[] {
  return isFull ? cases : cases.filter(isKept);
}

/** For `sample`: selects every nth case. Vary `offset` so that the samples of similar sweeps cover different cases. */
export function everyNth(step: number, offset = 0): (item: unknown, at: number) => boolean {
  return (_item, at) => at % step === offset % step;
}

/** For `sample`: selects each case that has a feature which no earlier case had, so that the sample has every feature. */
export function addsFeature<Case>(featuresOf: (item: Case) => Iterable<string>): (item: Case) => boolean {
  const seen = new Set<string>();
  return (item) => {
    const before = seen.size;
    for (const feature of featuresOf(item)) seen.add(feature);
    return seen.size > before;
  };
}

/** The number of runs of a slow property test: `full` in the full run, otherwise `sampled`. */
export function sampleRuns(full: number, sampled = Math.ceil(full / 8)): number {
  return isFull ? full : sampled;
}

/** `QUORATE_SLICE=2/5` selects the second of five slices of the sweeps that take hours; see scripts/testParts.mjs. */
const [slice = 1, slices = 1] = process.env['QUORATE_SLICE']?.split('/').map(Number) ?? [];

/** Whether the case at this position belongs to the selected slice. Without one, all do. */
export const isInSlice = everyNth(slices, slice - 1);
