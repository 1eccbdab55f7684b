import { withElements } from '#core/model/changedElements.ts';
import type { Design } from '#core/model/design.ts';
import { isSameValue } from '#core/model/isSameValue.ts';

/**
 * Turns a design that was copied between threads into an edit of `known`. The engine and the undo history recognize what has not changed by its
 * identity, which a copy loses.
 */
export function shareElements(known: Design, copy: Design): Design {
  const put = Object.values(copy.elements).filter((element) => !isSameValue(element, known.elements[element.id]));
  const deleted = Object.keys(known.elements).filter((id) => !Object.hasOwn(copy.elements, id));
  const fields = (Object.keys(copy) as (keyof Design)[])
    .filter((key) => key !== 'elements')
    .map((key) => [key, isSameValue(copy[key], known[key]) ? known[key] : copy[key]] as const);
  const { elements } = put.length + deleted.length > 0 ? withElements(known, put, deleted) : known;
  return isSameValue({ ...copy, elements }, known) ? known : { ...copy, ...Object.fromEntries(fields), elements };
}
