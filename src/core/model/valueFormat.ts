import type { DesignIndex } from './designIndex.ts';
import type { ElementBase } from './element.ts';

/** A text in its standard notation. */
export interface Normalized {
  readonly text: string;
  /** What the original has that the standard notation lacks, each as a noun phrase: "a trailing slash". */
  readonly causes: readonly string[];
  /** What cannot be removed without losing information, as a noun phrase. The text then still has it. */
  readonly conflict?: string;
}

/** The element whose field is read, and its design. */
export interface ValueContext {
  readonly element: ElementBase;
  readonly index: DesignIndex;
}

/** Rewrites a trimmed text that has only one meaning in its standard notation. Any other text stays as it is. */
export type ValueFormat = (text: string, context: ValueContext) => Normalized;

/** Removes surrounding white space, then applies the field's format if it has one. */
export function normalizeValue(text: string, format: ValueFormat | undefined, context: ValueContext): Normalized {
  const trimmed = text.trim();
  const result = format?.(trimmed, context) ?? { text: trimmed, causes: [] };
  return trimmed === text ? result : { ...result, causes: ['leading or trailing whitespace', ...result.causes] };
}

/** Applies rewrites in order, and collects the cause of each one that changes the text. */
export function rewrite(
  text: string,
  ...steps: readonly (readonly [cause: string, step: (text: string) => string])[]
): Normalized {
  const causes: string[] = [];
  let current = text;
  for (const [cause, step] of steps) {
    const next = step(current);
    if (next !== current) causes.push(cause);
    current = next;
  }
  return { text: current, causes };
}
