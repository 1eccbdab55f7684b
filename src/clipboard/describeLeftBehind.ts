import type { ElementCatalog } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { joinFirstNames } from '#core/rules/formatNames.ts';
import type { Part } from './part.ts';
import type { Pasted } from './pastePart.ts';

/** Names the copied elements that did not arrive, and those that the copies referred to and the design lacks. Undefined if there are none. */
export function describeLeftBehind(
  catalog: ElementCatalog,
  { elements, outside }: Part,
  { design, ids, unmatched }: Pasted,
): string | undefined {
  const left = [
    ...Object.values(elements).filter(({ id }) => !Object.hasOwn(design.elements, ids.get(id) ?? '')),
    ...Object.entries(outside).flatMap(([id, known]) => (unmatched.has(id) ? [known] : [])),
  ];
  const lists = [...groupBy(left, ({ type }) => type)].map(([type, alike]) => {
    const names = joinFirstNames([...new Set(alike.map(({ name }) => name || 'unnamed'))], 5);
    const label = catalog.get(type)?.label ?? type;
    return `${names} (${label.replace(/^[A-Z](?=[a-z]+\b)/, (first) => first.toLowerCase())})`;
  });
  return lists.length > 0 ? `Left behind: ${lists.join('; ')}.` : undefined;
}
