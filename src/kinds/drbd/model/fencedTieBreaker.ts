import type { Resource } from './elements.ts';

export const FENCED_TIE_BREAKER = 'drbd/fencing-on-tie-breaker';

/** True if the imported files apply resource-and-stonith to a connection to a tiebreaker. Generated files never do. */
export function hasFencedTieBreaker({ imported, fencing }: Resource): boolean {
  return (
    fencing === 'resource-and-stonith' &&
    imported?.mistakes?.some(({ ruleId }) => ruleId === FENCED_TIE_BREAKER) === true
  );
}
