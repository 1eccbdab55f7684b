import type { ElementBase, ElementId } from '#core/model/element.ts';
import { hasPlaceholder } from '#core/model/unknownFields.ts';
import type { ViewContext } from './kind.ts';

/** A paragraph of the design document about one element, for a reader who does not know the technology. */
export interface Explanation {
  /** Where the data is and who may write, what runs where, or how fencing and quorum decide. */
  readonly topic: 'data' | 'services' | 'arbitration';
  /** The notes of this element and of its parts follow the paragraph. */
  readonly element: ElementBase;
  /** Further elements whose notes belong here. */
  readonly others?: readonly ElementBase[];
  /** For the summary, what holds the data: "disks that DRBD mirrors between servers". */
  readonly storage?: string;
  /** Those that are not text are left out. */
  readonly sentences: readonly (string | false | undefined)[];
}

/** The names of elements, joined. The document also calls an explainer without real names, to find paragraphs that differ only in them. */
export type Names = (...ids: readonly (ElementId | readonly ElementId[])[]) => string;

/** Explains a kind's elements in a design without failures. It states settings and roles; the effects of failures come from the simulation. */
export type KindExplainer = (view: ViewContext, names: Names) => readonly Explanation[];

/** False if one of the fields holds a placeholder, because the imported files do not specify it. */
export function isKnown<T extends ElementBase>(element: T, ...fields: readonly (keyof T & string)[]): boolean {
  return !fields.some((field) => hasPlaceholder(element, field));
}

/** The singular or the plural of a phrase, for a subject of this many items. */
export function agree({ length }: readonly unknown[], singular: string, plural: string): string {
  return length === 1 ? singular : plural;
}
