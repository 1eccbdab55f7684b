import { groupBy } from '#core/model/groupBy.ts';
import type { Component } from '#core/resilience/report.ts';
import { MAX_LISTED, MAX_NAMES } from '#core/rules/formatNames.ts';

/** Of more components than these, fewer are named. */
const MANY = 40;

/** Joins the first names, and counts the rest: "a, b or c". */
export function joinAlternatives(names: readonly string[], most = Infinity): string {
  const all = names.length > most ? [...names.slice(0, most), `one of ${names.length - most} more`] : names;
  return [all.slice(0, -1).join(', '), all.at(-1)].filter(Boolean).join(' or ');
}

/** Names components, with those of one sort together: "alice; OS Disk of alice or bob". */
export function nameComponents(
  components: readonly Component[],
  most = components.length > MANY ? MAX_NAMES : MAX_LISTED,
  separator = '; ',
): string {
  const sorts = [...groupBy(components, (one) => prefixOf(one) || one.class).values()].map((alike) => {
    const names = alike.map((one) => `${restOf(one)}${one.remark === undefined ? '' : ` (${one.remark})`}`);
    return `${prefixOf(alike[0])}${joinAlternatives(names, most)}`;
  });
  return [...sorts.slice(0, MAX_LISTED), ...(sorts.length > MAX_LISTED ? ['others'] : [])].join(separator);
}

/** The names of these say where they are, but not what. */
const NAMED_BY_SORT: Readonly<Record<string, string>> = { fenceDevice: 'fence device ', path: 'SAN path ' };

/** The name of one component in a sentence. */
export function nameComponent(component: Component): string {
  return `${prefixOf(component)}${restOf(component)}`;
}

function prefixOf({ part, class: sort }: Component): string {
  return NAMED_BY_SORT[sort ?? ''] ?? (part ? `${part.name} of ` : '');
}

function restOf({ name, part, class: sort }: Component): string {
  return (NAMED_BY_SORT[sort ?? ''] ? part?.name : part?.of) ?? name;
}
