import type { DesignIndex } from '../model/designIndex.ts';
import type { ElementBase } from '../model/element.ts';
import { keyOf, scopesOf, type Claim, type ClaimType, type Namespace } from './claim.ts';
import { claimTable, type ClaimTable } from './claimTable.ts';

/** Where a value is wanted. Without `scopes`, it must be free in all of them. */
export interface Allocation {
  readonly namespace: Namespace;
  readonly scopes?: readonly string[] | undefined;
}

/** Where a new value of an element must be free. */
export function allocationFor(element: ElementBase, type: ClaimType, index: DesignIndex): Allocation {
  return { namespace: type.namespace, scopes: type.isAllocatedGlobally ? undefined : scopesOf(element, type, index) };
}

/** The claims that keep a value from being allocated. A value that could be shared counts as taken too. */
export function claimsOn(
  index: DesignIndex,
  { namespace, scopes }: Allocation,
  value: string | number,
  table: Pick<ClaimTable, 'find'> = claimTable(index, namespace),
): readonly Claim[] {
  const text = String(value);
  const key = keyOf(namespace, text);
  return (key === undefined ? [] : table.find(key, scopes)).flatMap(({ overlap, claims }) =>
    claims.filter(
      (claim) =>
        namespace.overlap?.(text, claim.text) !== false &&
        !(overlap === 'inside' && claim.type.admits?.(claim.element, undefined, index)),
    ),
  );
}

export function isUnclaimed(index: DesignIndex, allocation: Allocation, value: string | number): boolean {
  return claimsOn(index, allocation, value).length === 0;
}

/** After so many candidates inside larger claims, the whole series is taken to be inside them. */
const MAX_CONTAINED = 200;

/**
 * The first candidate that nothing claims. `candidate` is called with 0, 1, 2 … If a larger claim contains
 * the whole series, it is the first that nothing claims exactly, and a rule reports the conflict.
 */
export function firstUnclaimed<V extends string | number>(
  index: DesignIndex,
  allocation: Allocation,
  candidate: (at: number) => V,
): V {
  const contained: V[] = [];
  for (let at = 0; ; at += 1) {
    const value = candidate(at);
    const claims = claimsOn(index, allocation, value);
    if (claims.length === 0) return value;
    const key = keyOf(allocation.namespace, String(value));
    if (claims.every((claim) => claim.key !== key) && contained.push(value) === MAX_CONTAINED)
      return contained[0] ?? value;
  }
}
