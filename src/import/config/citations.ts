import type { SourceLine } from '#core/model/imported.ts';

/** Counts, for each source line, the parsed items that come from it. One line can hold several statements, each with its own `SourceLine`. */
export type Citations = Map<SourceLine, number>;

/** Adds `step` to the count of every source line that a value cites, at any depth. */
export function countCitations(citations: Citations, value: unknown, step: 1 | -1): void {
  const seen = new Set<unknown>([value]);
  for (const item of seen) {
    if (typeof item !== 'object' || item === null) continue;
    const { at } = item as { readonly at?: unknown };
    if (!Array.isArray(item) && at) citations.set(at as SourceLine, (citations.get(at as SourceLine) ?? 0) + step);
    for (const inner of item instanceof Map ? item.values() : Object.values(item))
      if (typeof inner === 'object' && inner !== at) seen.add(inner);
  }
}
