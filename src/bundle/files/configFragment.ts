import type { ElementId } from '#core/model/element.ts';

/** One line of a file, without its line ending, and the elements that it comes from. */
export interface ConfigLine {
  readonly text: string;
  readonly elementIds: readonly ElementId[];
}

/** A part of a file. Several kinds can contribute to one file (fstab, hosts). */
export interface ConfigFragment {
  /** The server that the file belongs to. Undefined for bundle-level files (`cluster/cib.xml`). */
  readonly hostId?: ElementId;
  /** Relative to the host's folder ("etc/fstab") or to the bundle. */
  readonly path: string;
  /** The position in a file with several fragments, which are joined by rising order (default 0), then by text. */
  readonly order?: number;
  readonly lines: readonly ConfigLine[];
  readonly executable?: boolean;
  /** True if the fragment is the whole file. Other fragments may only repeat it. */
  readonly exclusive?: boolean;
  /** True if several kinds can contribute these same lines, which the file then has once. */
  readonly once?: boolean;
  /** True if the file exists only for its elements, so that a host that loses them deletes it. A script always does. */
  readonly removable?: boolean;
}

/** A finished text file of the bundle. */
export interface ConfigFile {
  readonly path: string;
  readonly executable: boolean;
  readonly removable?: boolean;
  readonly lines: readonly ConfigLine[];
}

/** Splits `text` at newlines into lines that all come from the same elements. */
export function linesOf(text: string, ...elementIds: ElementId[]): ConfigLine[] {
  return text.split('\n').map((line) => ({ text: line, elementIds }));
}

/** Removes duplicate lines, keeping the first. */
export function uniqueLines(lines: readonly ConfigLine[]): readonly ConfigLine[] {
  const seen = new Set<string>();
  return lines.filter(({ text }) => !seen.has(text) && seen.add(text));
}

/** The content of a file with these lines. */
export function textOf(lines: readonly ConfigLine[]): string {
  return lines.map(({ text }) => `${text}\n`).join('');
}
