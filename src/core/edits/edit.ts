import { withElements } from '../model/changedElements.ts';
import type { Design } from '../model/design.ts';
import { indexDesign, type Referrer } from '../model/designIndex.ts';
import type { ElementBase, ElementCatalog, ElementId } from '../model/element.ts';
import { referencesIn } from '../model/reference.ts';
import { releaseFromViews } from './patchView.ts';

/** Generates an id for a new element of the type. It is injected to keep the engine deterministic. */
export type NewId = (type: string) => ElementId;

/** A pure function that changes a design. The mouse, the keyboard, automatic fixes and the CLI all use edits. */
export type Edit = (design: Design, newId: NewId) => Design;

/** An edit that applies the edits one after another. */
export function inSequence(edits: readonly Edit[]): Edit {
  return (design, newId) => edits.reduce((current, edit) => edit(current, newId), design);
}

/** Adds the element, or replaces the existing element with the same id. */
export function putElement<T extends ElementBase>(design: Design, element: T): Design {
  return withElements(design, [element]);
}

/** Adds or replaces several elements at once. */
export function putElements(design: Design, elements: readonly ElementBase[]): Design {
  return elements.length === 0 ? design : withElements(design, elements);
}

/** Changes fields of an element. A field set to undefined is removed. An unknown id changes nothing. */
export function patchElement(design: Design, id: ElementId, fields: Readonly<Record<string, unknown>>): Design {
  const element = design.elements[id];
  return element ? putElement(design, withFields(element, fields)) : design;
}

/** A copy of an element with other values. A field that is set to undefined is removed. */
export function withFields(element: ElementBase, fields: Readonly<Record<string, unknown>>): ElementBase {
  const entries = Object.entries({ ...element, ...fields }).filter(([, value]) => value !== undefined);
  return Object.fromEntries(entries) as unknown as ElementBase;
}

/** The `order` value that puts a new element after all its siblings. Listing the elements of a large design is slow, so pass them if they are at hand. */
export function nextOrder(design: Design, elements: readonly ElementBase[] = Object.values(design.elements)): number {
  return elements.reduce((highest, element) => Math.max(highest, element.order), -1) + 1;
}

/**
 * Deletes elements with their waivers and positions. Each reference to them is handled as its schema declares: the referrer is deleted, the field
 * cleared, or the list entry dropped.
 */
export function removeElements(catalog: ElementCatalog, design: Design, ids: readonly ElementId[]): Design {
  const index = indexDesign(design, catalog);
  const deleted = new Set<ElementId>();
  const queue = ids.filter((id) => design.elements[id]);
  for (let id = queue.pop(); id !== undefined; id = queue.pop()) {
    if (deleted.has(id)) continue;
    deleted.add(id);
    queue.push(
      ...[...index.referrers(id), ...index.drawnReferrers(id)]
        .filter((referrer) => isDeletedWith(referrer, catalog, deleted))
        .map((referrer) => referrer.element.id),
    );
  }
  const touched = [...new Set([...deleted].flatMap((id) => index.referrers(id).map(({ element }) => element)))]
    .filter(({ id }) => !deleted.has(id))
    .map((element) => withoutTargets(element, catalog, deleted));
  return {
    ...withElements(releaseFromViews(design, deleted), touched, [...deleted]),
    waivers: Object.fromEntries(Object.entries(design.waivers).filter(([, waiver]) => !deleted.has(waiver.elementId))),
  };
}

/** True if the referring element must be deleted along with its targets. */
function isDeletedWith(
  { element, path, spec }: Referrer,
  catalog: ElementCatalog,
  deleted: ReadonlySet<ElementId>,
): boolean {
  if (spec.onDelete === 'cascade') return !path.some(Number.isInteger);
  const entries = referencesIn(element, catalog.get(element.type)?.references ?? []).filter((use) => use.spec === spec);
  return spec.onDelete === 'drop-or-cascade' && entries.every(({ targetId }) => deleted.has(targetId));
}

/** Removes references to deleted elements: a field is cleared, and a list entry is dropped. */
function withoutTargets(element: ElementBase, catalog: ElementCatalog, deleted: ReadonlySet<ElementId>): ElementBase {
  const places = referencesIn(element, catalog.get(element.type)?.references ?? [])
    .filter(({ targetId }) => deleted.has(targetId))
    .map(({ path, spec }) => (spec.onDelete === 'clear' ? path : entryOf(path)).join('/'));
  return withoutPlaces(element, new Set(places), '') as ElementBase;
}

/** The path of the list entry that contains `path`, or `path` itself if it is not in a list. */
function entryOf(path: readonly (string | number)[]): readonly (string | number)[] {
  return path.slice(0, path.findIndex(Number.isInteger) + 1 || undefined);
}

function withoutPlaces(value: unknown, places: ReadonlySet<string>, prefix: string): unknown {
  if (value === null || typeof value !== 'object') return value;
  const kept = Object.entries(value)
    .filter(([key]) => !places.has(prefix + key))
    .map(([key, inner]) => [key, withoutPlaces(inner, places, `${prefix}${key}/`)] as const);
  return Array.isArray(value) ? kept.map(([, inner]) => inner) : Object.fromEntries(kept);
}
