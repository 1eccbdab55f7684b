import { patchElement, type Edit } from '#core/edits/edit.ts';
import type { Action, Verdict } from '#core/edits/verdict.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';

/** Names a line of the diagram: the elements whose parts it shows, and the key of those parts. */
export interface LineRef {
  readonly elementIds: readonly ElementId[];
  readonly key: string;
}

/** What the gestures do to a line. */
export interface Line {
  /** As in "Delete the dependency of Web on LDAP". */
  readonly title: string;
  /** The line is how its element is drawn, so selecting or deleting it means that element. */
  readonly isElement?: true;
  /** The element whose name the line shows, or a field that it shows. Text that is neither, or does not match `pattern`, labels the line in one view. */
  readonly text?: ElementId | { readonly value: string; readonly pattern?: RegExp; set(value: string): Edit };
  readonly remove?: Edit;
  /** Attaches the start (0) or the end (1) to another element. */
  moveEnd?(end: 0 | 1, target: ElementBase): Verdict;
  readonly actions?: readonly Action[];
}

/** A line that is its element. */
export function elementLine({ name }: ElementBase): Line {
  return { title: name, isElement: true };
}

/** A line that shows one reference of an element. Deleting it sets `fields`. */
export function referenceLine(
  from: ElementBase,
  to: ElementBase | undefined,
  fields: Readonly<Record<string, unknown>>,
): Line | undefined {
  return (
    to && {
      title: `the link from ${from.name} to ${to.name}`,
      remove: (design) => patchElement(design, from.id, fields),
    }
  );
}
