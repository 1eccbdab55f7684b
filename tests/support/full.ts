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

/** The number of runs of a slow property test: `count` in the full run, otherwise a quarter of it. */
export function sampleRuns(count: number): number {
  return isFull ? count : Math.ceil(count / 4);
}
