interface Entry<T> {
  /** The object that was passed in. */
  readonly source: T;
  /** An equal object, which React Flow already knows. */
  readonly item: T;
}

/**
 * Replaces each item with the equal object of the previous call, so that React Flow renders only what changed. Items must be
 * plain JSON.
 */
export function createIdentityCache<T extends { readonly id: string }>(): (items: readonly T[]) => T[] {
  let known = new Map<string, Entry<T>>();
  return (items) => {
    const next = new Map<string, Entry<T>>();
    const kept = items.map((source) => {
      const old = known.get(source.id);
      const isSame =
        old !== undefined && (old.source === source || JSON.stringify(old.item) === JSON.stringify(source));
      const item = isSame ? old.item : source;
      next.set(source.id, { source, item });
      return item;
    });
    known = next;
    return kept;
  };
}
