import type { ElementId } from '../model/element.ts';

/** An imported statement that an answer depends on, but that is not simulated. */
export interface Caveat {
  readonly message: string;
  /** The elements whose state may differ from the answer. */
  readonly elementIds: readonly ElementId[];
  readonly origin?: { readonly file: string; readonly line: number };
}

/** A caveat as a line of text. */
export function describeCaveat({ message, origin }: Caveat): string {
  return `The result may be wrong. ${message}${origin ? ` (${origin.file}:${origin.line})` : ''}`;
}
