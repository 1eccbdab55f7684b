import { changedElements } from '#core/model/changedElements.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementBase, ElementCatalog, ElementId } from '#core/model/element.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import type { Nesting } from '#core/model/nesting.ts';
import { referencesIn } from '#core/model/reference.ts';

interface Engine {
  readonly catalog: ElementCatalog;
  nesting(design: Design): Nesting;
}

/**
 * The main element of an addition: that of the dropped palette `item`, a container rather than its contents, a service rather than its mount, a mount rather than its filesystem, a resource rather
 * than its network. Undefined if the new elements are only side effects of a move or a link.
 */
export function mainAddition(engine: Engine, before: Design, after: Design, item = ''): ElementId | undefined {
  const tree = engine.nesting(after);
  const changed = changedElements(before.elements, after.elements).added.toSorted((a, b) => a.order - b.order);
  const isNew = ({ id }: ElementBase): boolean => !Object.hasOwn(before.elements, id);
  const isDropped = (one: ElementBase): boolean =>
    isNew(one) &&
    (item === one.type || item === `${one.type}-${String(fieldValue(one, 'role') ?? fieldValue(one, 'purpose'))}`);
  const dropped = changed.find(isDropped);
  if (dropped) return dropped.id;
  if (hasMovedIn(engine.nesting(before), tree)) return undefined;
  const added = changed.filter(isNew).map(({ id }) => id);
  const wanted = dependenciesAmong(engine.catalog, after, added);
  // An address is a side effect unless it is the only change, and so is the mount that an existing service needs for its data.
  const movesData = changed.some(
    (one) => !isNew(one) && fieldValue(one, 'dataPath') !== fieldValue(before.elements[one.id] ?? one, 'dataPath'),
  );
  const isOnlyAddresses = changed.every(({ type }) => type === 'address');
  const asked = added.filter(
    (id) => !movesData && !wanted.has(id) && (isOnlyAddresses || after.elements[id]?.type !== 'address'),
  );
  const formOf = (id: ElementId): string | undefined => tree.node(id)?.form;
  // What an element needs is added before it, so the last type is the one that the user asked for.
  const leafType = after.elements[asked.findLast((id) => formOf(id) === 'leaf') ?? '']?.type;
  return (
    added.find((id) => formOf(id) === 'container') ??
    asked.find((id) => after.elements[id]?.type === leafType) ??
    asked.find((id) => formOf(id) === 'chip') ??
    asked[0]
  );
}

/** The elements that `ids` refer to, except their containers. These were added only as dependencies. */
function dependenciesAmong(catalog: ElementCatalog, design: Design, ids: readonly ElementId[]): ReadonlySet<ElementId> {
  const elements = ids.flatMap((id) => design.elements[id] ?? []);
  const uses = elements.flatMap((element) => {
    const type = catalog.get(element.type);
    const all = referencesIn(element, type?.references ?? []);
    return all.filter(({ path }) => type?.parents.includes(String(path[0])) !== true);
  });
  return new Set(uses.map(({ targetId }) => targetId));
}

/** True if an existing box has moved into an existing container. */
function hasMovedIn(before: Nesting, after: Nesting): boolean {
  const unchanged = new Set(before.groups);
  const ids = after.groups.flatMap((boxes) => (unchanged.has(boxes) ? [] : [...boxes.keys()]));
  return ids.some((id) => {
    const home = after.containerOf(id);
    return before.node(id) !== undefined && before.node(home) !== undefined && before.containerOf(id) !== home;
  });
}
