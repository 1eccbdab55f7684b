import type { ElementBase, ElementId, ElementType } from './element.ts';

/** A new element, or new values for some fields of an existing one. */
interface ElementPatch {
  readonly id: ElementId;
}

/** The elements that may exist because `cause` has an unknown field. */
export interface Unlisted {
  readonly cause: ElementBase;
  readonly elements: readonly ElementPatch[];
}

/** An element that the imported files may have left out. Its id is derived from that of `owner`, and from `key`. */
export function unlisted<T extends ElementBase>(
  { type }: ElementType<T>,
  owner: ElementBase,
  fields: Omit<T, keyof ElementBase>,
  key = '',
): T {
  const id = `unlisted-${type}-${owner.id}${key}`;
  return { ...fields, id, type, name: id, order: Number.MAX_SAFE_INTEGER } as T;
}
