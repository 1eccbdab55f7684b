import { useEffect, useMemo, useState } from 'react';
import type { Design } from '#core/model/design.ts';
import type { Steps } from '#core/steps.ts';
import { elementCount } from './elementCount.ts';
import { nextTask, runFor, runInSlices } from './runInSlices.ts';

/** A design with more elements than this takes several frames to draw. */
export const LARGE_DESIGN = 200;

/** The milliseconds for which a render may work on a design. For a small one there is no limit. */
export function budgetFor(design: Design, ifLarge = 0): number {
  return elementCount(design) > LARGE_DESIGN ? ifLarge : Infinity;
}

export interface LiveSteps<T> {
  readonly value: T | undefined;
  /** True while the steps run. `value` is then the result of earlier ones, if there were any. */
  readonly isBehind: boolean;
}

/**
 * Runs steps whenever `start` changes. If they take longer than `budget` milliseconds, they start again in short tasks after the page has updated,
 * and find in the caches what is done.
 */
export function useSteps<T extends object>(start: (() => Steps<T>) | undefined, budget: number): LiveSteps<T> {
  const atOnce = useMemo(() => (start && budget > 0 && runFor(start(), budget).value) || undefined, [start, budget]);
  const [late, setLate] = useState<{ readonly start: () => Steps<T>; readonly value: T }>();
  const isSlow = start !== undefined && !atOnce;
  useEffect(() => {
    if (!isSlow) return undefined;
    const controller = new AbortController();
    void nextTask().then(() => runInSlices(start(), controller.signal, (value) => setLate({ start, value })));
    return () => controller.abort();
  }, [start, isSlow]);
  if (late && !isSlow) setLate(undefined);
  return isSlow ? { value: late?.value, isBehind: late?.start !== start } : { value: atOnce, isBehind: false };
}
