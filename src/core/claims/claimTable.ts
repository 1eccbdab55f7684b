import { memoize } from '../lazy.ts';
import type { DesignIndex } from '../model/designIndex.ts';
import type { ElementBase } from '../model/element.ts';
import { claimsOf, claimTypesOf, type Claim, type Namespace } from './claim.ts';

/** How a value relates to another: it is the `same`, lies `inside` the other, or `contains` it. */
export type Overlap = 'same' | 'inside' | 'contains';

/** The claims in one scope that overlap a value in one way. */
export interface Match {
  readonly overlap: Overlap;
  readonly scope: string;
  readonly claims: readonly Claim[];
}

/** The claims in one namespace. */
export interface ClaimTable {
  readonly namespace: Namespace;
  readonly byElement: ReadonlyMap<ElementBase, readonly Claim[]>;
  add(claim: Claim): void;
  /** Without `scopes`, it searches all of them. */
  find(key: string, scopes: readonly string[] | undefined): readonly Match[];
}

type ByKeyAndScope = Map<string, Map<string, Claim[]>>;

export function createClaimTable(namespace: Namespace): ClaimTable {
  const [exact, inner]: [ByKeyAndScope, ByKeyAndScope] = [new Map(), new Map()];
  const byElement = new Map<ElementBase, Claim[]>();
  const put = (table: ByKeyAndScope, key: string, claim: Claim): void => {
    let byScope = table.get(key);
    if (!byScope) table.set(key, (byScope = new Map()));
    for (const scope of claim.scopes) append(byScope, scope, claim);
  };
  return {
    namespace,
    byElement,
    add(claim) {
      append(byElement, claim.element, claim);
      put(exact, claim.key, claim);
      for (const outer of namespace.containersOf?.(claim.key) ?? []) put(inner, outer, claim);
    },
    find(key, scopes) {
      const matches: Match[] = [];
      const collect = (overlap: Overlap, byScope: Map<string, Claim[]> | undefined): void => {
        if (!byScope) return;
        for (const scope of scopes ?? byScope.keys()) {
          const claims = byScope.get(scope);
          if (claims) matches.push({ overlap, scope, claims });
        }
      };
      collect('same', exact.get(key));
      collect('contains', inner.get(key));
      for (const outer of namespace.containersOf?.(key) ?? []) collect('inside', exact.get(outer));
      return matches;
    },
  };
}

function append<K>(map: Map<K, Claim[]>, key: K, claim: Claim): void {
  const list = map.get(key);
  if (list) list.push(claim);
  else map.set(key, [claim]);
}

const tablesOf = memoize<DesignIndex, Map<Namespace, ClaimTable>>(() => new Map());

/** What all elements claim in a namespace. It is built on first use. */
export function claimTable(index: DesignIndex, namespace: Namespace): Omit<ClaimTable, 'add'> {
  const tables = tablesOf(index);
  let table = tables.get(namespace);
  if (table) return table;
  tables.set(namespace, (table = createClaimTable(namespace)));
  for (const type of claimTypesOf(index.catalog, namespace)) {
    for (const element of index.all(type.type)) for (const claim of claimsOf(element, type, index)) table.add(claim);
  }
  return table;
}
