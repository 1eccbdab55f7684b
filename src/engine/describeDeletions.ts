import { changedElements } from '#core/model/changedElements.ts';
import type { Design } from '#core/model/design.ts';
import { isA, type ElementBase, type ElementCatalog } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { MAX_LISTED, joinNames } from '#core/rules/formatNames.ts';
import { Arrow, Box } from '#kinds/common/index.ts';

/**
 * A sentence that names what an edit has deleted, apart from the elements that its label names. Boxes come first. Memberships are
 * implied by their members. Undefined if nothing else was deleted.
 */
export function describeDeletions(
  catalog: ElementCatalog,
  before: Design,
  after: Design,
  namedIds: ReadonlySet<string>,
): string | undefined {
  const isBox = (element: ElementBase): boolean => catalog.get(element.type)?.boxOf(element) !== undefined;
  const deleted = changedElements(before.elements, after.elements)
    .removed.filter(({ id }) => !Object.hasOwn(after.elements, id) && !namedIds.has(id))
    .filter(({ type }) => catalog.get(type)?.namedAfter === undefined)
    .filter((element) => !isConverted(element, before, after))
    .toSorted((a, b) => Number(isBox(b)) - Number(isBox(a)) || a.order - b.order);
  const parts = [...groupBy(deleted, ({ type }) => type)].flatMap(([type, elements]) => {
    const noun = (catalog.get(type)?.label ?? type).replace(/^[A-Z](?=[a-z]+\b)/, (first) => first.toLowerCase());
    const isListed = elements.length <= (isBox(elements[0]) ? MAX_LISTED : 1);
    if (!isListed) return [`${elements.length} ${pluralOf(noun)}`];
    if (!isBox(elements[0])) return [`the ${noun} ${elements[0].name}`.trim()];
    return [...groupBy(elements, ({ name }) => name)].map(([name, { length }]) =>
      length > 1 ? `${name} (${length} of that name)` : name,
    );
  });
  return parts.length > 0 ? `Also deleted: ${joinNames(parts)}.` : undefined;
}

/** True for a box that has become a server, or an arrow that has become a dependency: its name lives on in a new element, or its ends remain. */
function isConverted(element: ElementBase, before: Design, after: Design): boolean {
  if (isA(Arrow, element)) return [element.fromId, element.toId].every((id) => Object.hasOwn(after.elements, id));
  return (
    isA(Box, element) &&
    Object.values(after.elements).some(({ id, name }) => name === element.name && !Object.hasOwn(before.elements, id))
  );
}

function pluralOf(noun: string): string {
  return noun.replace(/(?:s|ch)$/, '$&e').replace(/(?= or )|$/g, 's');
}
