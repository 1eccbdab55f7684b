import type { Appearances } from '#core/model/appearance.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';

/** The clipboard content, called a part: elements of a design with their original ids. They may refer to elements that were not copied. */
export interface Part {
  /** Schema version of each kind that the elements are written in. */
  readonly versions: Readonly<Record<string, number>>;
  /** The selected elements. The part's other elements are included only because of them. */
  readonly roots: readonly ElementId[];
  /** The type and name of each referenced element outside the part, used to find a match in another design. */
  readonly outside: Readonly<Record<ElementId, { readonly type: string; readonly name: string }>>;
  readonly elements: Readonly<Record<ElementId, ElementBase>>;
  /** Required elements outside the part, such as the network of an address. They are pasted if the design has no match. */
  readonly needed: Readonly<Record<ElementId, ElementBase>>;
  /** The appearance of the elements in each view of their design. Absent if they have none. */
  readonly views?: readonly { readonly name: string; readonly appearance: Appearances }[];
}
