import type { ClaimType } from '../claims/claim.ts';
import { findConflicts, type Conflict } from '../claims/findConflicts.ts';
import type { DesignIndex } from '../model/designIndex.ts';
import type { ElementBase } from '../model/element.ts';
import { groupBy } from '../model/groupBy.ts';
import { apartFrom, byName, formatNames, formatQualifiedName, joinNames } from './formatNames.ts';
import type { Fix, Rule } from './rule.ts';

/** The conflicts of an element, prepared for a message. */
export interface Conflicts {
  readonly all: readonly [Conflict, ...Conflict[]];
  /** The other elements, sorted by name. */
  readonly others: readonly ElementBase[];
  /** Their names. An address is named after its server. */
  readonly names: string;
  readonly index: DesignIndex;
}

interface ConflictRule<T extends ElementBase> extends Omit<Rule<T>, 'appliesTo' | 'check'> {
  readonly claims: readonly ClaimType<T>[];
  /** Selects its conflicts, if several rules share a claim. */
  reports?(conflict: Conflict, index: DesignIndex): boolean;
  /** Default: `describeConflict`. */
  message?(element: T, conflicts: Conflicts): string;
  fix?(element: T, index: DesignIndex): Fix | undefined;
}

/** Declares a rule that reports the conflicts of some claims. It gives a finding for each type of overlap, and for each value of a field. */
export function defineConflictRule<T extends ElementBase>(definition: ConflictRule<T>): Rule {
  const { claims, reports, message = describeConflict, fix, ...rule } = definition;
  return {
    ...rule,
    isInvariant: true,
    appliesTo: [...new Set(claims.map(({ type }) => type))],
    check(element: T, { index }) {
      const isReported = (conflict: Conflict): boolean =>
        (!conflict.own.type.hasPrecedence || conflict.other.type.hasPrecedence === true) &&
        (reports?.(conflict, index) ?? true);
      const found: Conflict[] = [];
      for (const claim of claims)
        if (claim.type.type === element.type) found.push(...findConflicts(element, claim, index, isReported));
      if (found.length === 0) return [];
      const alike = groupBy(found, ({ own, overlap }) => `${own.type.field === undefined ? '' : own.key} ${overlap}`);
      return [...alike.values()].map((all) => {
        const others = byName([...new Set(all.map(({ other }) => other.element))]).filter((one) => one !== element);
        const names =
          formatNames(others.map((other) => apartFrom(element, ownerOf(other, index), index))) ||
          `another part of ${element.name}`;
        const related = others.map(({ id }) => id);
        const { field } = all[0].own.type;
        return {
          message: message(element, { all, others, names, index }),
          related,
          cause: `${all[0].own.type.namespace.label} ${[element.id, ...related].sort().join(' ')}`,
          fix: fix?.(element, index),
          ...(field !== undefined && !fix && { field }),
        };
      });
    },
  };
}

/** "alice has the hostname db1, which is also used by bob." */
export function describeConflict(element: ElementBase, { all, names, index }: Conflicts): string {
  const [{ own, overlap }] = all;
  const texts = (side: 'own' | 'other'): string => joinNames([...new Set(all.map((one) => one[side].text))].sort());
  const name = element.type === 'disk' ? formatQualifiedName(element, index) : element.name;
  const relation =
    overlap === 'same'
      ? 'is also used by'
      : (own.type.namespace.containment ?? `${overlap === 'inside' ? 'is part of' : 'contains'} ${texts('other')} of`);
  return `${name} has the ${own.type.namespace.label} ${texts('own')}, which ${relation} ${names}.`;
}

function ownerOf(element: ElementBase, index: DesignIndex): ElementBase {
  const parent = index.parentOf(element);
  if (element.type === 'floating-address') return { ...element, name: `a virtual IP address of ${parent?.name}` };
  return parent?.type === 'server' && !index.catalog.get(element.type)?.boxOf(element) ? parent : element;
}
