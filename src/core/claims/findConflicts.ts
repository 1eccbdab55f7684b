import { memoize } from '../lazy.ts';
import type { DesignIndex } from '../model/designIndex.ts';
import type { ElementBase } from '../model/element.ts';
import type { Claim, ClaimType } from './claim.ts';
import { claimTable, type Overlap } from './claimTable.ts';

/** Two claims on one thing. `overlap` relates `own` to `other`. */
export interface Conflict {
  readonly own: Claim;
  readonly other: Claim;
  readonly overlap: Overlap;
  readonly scope: string;
}

/** The most conflicts for one value in one scope, which keeps the check linear when all elements conflict. */
const MAX_CONFLICTS = 8;

/** The conflicts of what an element claims under one declaration, with elements of any type. */
export function findConflicts(
  element: ElementBase,
  type: ClaimType,
  index: DesignIndex,
  isWanted: (conflict: Conflict) => boolean = () => true,
): readonly Conflict[] {
  const table = claimTable(index, type.namespace);
  const conflicts: Conflict[] = [];
  for (const own of table.byElement.get(element) ?? []) {
    if (own.type !== type) continue;
    for (const { overlap, scope, claims } of table.find(own.key, own.scopes)) {
      const limit = conflicts.length + MAX_CONFLICTS;
      for (const other of claims.length > MAX_CONFLICTS ? sortedByName(claims) : claims) {
        if (other.holder === own.holder) continue;
        const conflict = { own, other, overlap, scope };
        if (isConflict(conflict, index) && isWanted(conflict) && conflicts.push(conflict) === limit) break;
      }
    }
  }
  return conflicts;
}

/** The order of the elements must not decide which of them a finding names. */
const sortedByName = memoize((claims: readonly Claim[]) =>
  claims.toSorted(({ element: a }, { element: b }) => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0)),
);

function isConflict({ own, other, overlap }: Conflict, index: DesignIndex): boolean {
  if (own.element === other.element && own.type !== other.type) return false;
  if (own.type.namespace.overlap?.(own.text, other.text) === false) return false;
  if (own.type.tolerates?.(own.element, other, index) || other.type.tolerates?.(other.element, own, index))
    return false;
  const [outer, inner] = overlap === 'contains' ? [own, other] : [other, own];
  return overlap === 'same' || outer.type.admits?.(outer.element, inner, index) !== true;
}
