import type { Design } from '#core/model/design.ts';
import { describeIgnored, findComparisonCaveats, findDifferences, type DiffInput } from '#engine/findDifferences.ts';

export interface ListedDifferences {
  readonly differences: ReturnType<typeof findDifferences>;
  readonly caveats: ReturnType<typeof findComparisonCaveats>;
  readonly ignored: ReturnType<typeof describeIgnored>;
}

/** Compares a design with another design or with configuration, as `quorate diff` does. */
export function listDifferences(design: Design, other: DiffInput): ListedDifferences {
  const sides = [{ design, isConfig: false }, other] as const;
  return {
    differences: findDifferences(...sides),
    caveats: findComparisonCaveats(...sides),
    ignored: describeIgnored(...sides),
  };
}
