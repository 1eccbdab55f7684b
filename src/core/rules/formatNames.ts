import { referencesOf, type DesignIndex } from '../model/designIndex.ts';
import type { ElementBase, ElementId } from '../model/element.ts';
import { groupBy } from '../model/groupBy.ts';
import { hasPlaceholder } from '../model/unknownFields.ts';

/** The most names in a sentence. */
export const MAX_NAMES = 4;
/** The most items in a list, such as the related elements of a finding. It also keeps checks linear. */
export const MAX_LISTED = 12;

/** Sorts elements by name, so that a message does not depend on their order or ids. */
export function byName<T extends ElementBase>(elements: readonly T[]): T[] {
  return [...elements].sort((a, b) => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0));
}

/** Names for a message: "alice and bob", "a, b, c, d and 3 more", or "Web (3 of that name)" for elements with the same name. */
export function formatNames(elements: readonly (ElementBase | undefined)[], most = MAX_NAMES): string {
  const alike = groupBy(byName(elements.filter((element) => element !== undefined)), ({ name }) => name);
  const names = [...alike].map(([name, { length }]) => (length > 1 ? `${name} (${length} of that name)` : name));
  const more = [...alike.values()].slice(most).flat().length;
  return joinNames(more > 0 ? [...names.slice(0, most), `${more} more`] : names);
}

/** Joins the first names in order, and counts the rest: "a, b, c, d and 3 more". */
export function joinFirstNames(names: readonly string[], most = MAX_NAMES): string {
  return joinNames(names.length > most ? [...names.slice(0, most), `${names.length - most} more`] : names);
}

/** Joins all names in order: "alice", "alice and bob", "alice, bob and charlie". */
export function joinNames(names: readonly string[]): string {
  return names.length < 2 ? (names[0] ?? '') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

/** The name of an element for a message; the bare id only where the element is missing. */
export function formatName(index: DesignIndex, id: ElementId): string {
  return index.get(id)?.name ?? id;
}

/** An element's name in lists and menus. An arrow without a label is named after its ends. */
export function displayName(element: ElementBase, index: DesignIndex): string {
  if (element.name !== '') return element.name;
  const ends = referencesOf(element, index.catalog).filter(({ spec }) => spec.to === 'any');
  return ends.map(({ targetId }) => index.get(targetId)?.name || 'unnamed').join(' → ') || 'unnamed';
}

/** The names of elements for a message, all of them in the order of the ids. */
export function formatAllNames(index: DesignIndex, ids: readonly ElementId[]): string {
  return joinNames(ids.map((id) => formatName(index, id)));
}

/** An element's name with its parent's name, because names can repeat: "Data Disk of alice". */
export function formatQualifiedName(element: ElementBase, index: DesignIndex): string {
  const place = knownParentOf(element, index);
  return place ? `${element.name} of ${place.name}` : element.name;
}

/**
 * The name with the element's type and parent: "network replication", "disk sdb on alice". A name that already includes them is
 * unchanged.
 */
export function formatTypedName(element: ElementBase, index: DesignIndex): string {
  const { name } = element;
  // The names of replicas, bricks and storage paths already say where they are ("r0 on alice").
  if (/ (?:on|to) /.test(name)) return name;
  const [typed, place] = [nameWithType(element, index), knownParentOf(element, index)];
  return place ? `${typed} ${place.type === 'server' ? 'on' : 'in'} ${place.name}` : typed;
}

/** The name after the label of its type, unless it includes that. */
export function nameWithType({ name, type }: ElementBase, index: DesignIndex): string {
  const label = (index.catalog.get(type)?.label ?? type).replace(/^[A-Z][a-z]+\b/, (word) => word.toLowerCase());
  return name.toLowerCase().includes(label.toLowerCase()) ? name : `${label} ${name}`;
}

/** The other element of a message about `element`, named so that the two cannot be confused. */
export function apartFrom(element: ElementBase, other: ElementBase, index: DesignIndex): ElementBase {
  if (other.name !== element.name) return other;
  const name = formatTypedName(other, index);
  return { ...other, name: name === formatTypedName(element, index) ? `another ${name}` : name };
}

/** The parent of an element, unless an import left it unknown, like the server of a mount that prefers none. */
export function knownParentOf(element: ElementBase, index: DesignIndex): ElementBase | undefined {
  const fields = element.imported?.unknown ? (index.catalog.get(element.type)?.parents ?? []) : [];
  return fields.some((field) => hasPlaceholder(element, field)) ? undefined : index.parentOf(element);
}
