import { memoize } from '#core/lazy.ts';
import type { ElementType } from '#core/model/element.ts';
import { metadataOf, type FieldMetadata } from '#core/model/field.ts';
import { matchWords } from '#core/search/matchWords.ts';
import { engine } from '#engine/editorEngine.ts';

/** A field of the inspector, as the searches know it. */
export interface SearchedField {
  readonly name: string;
  readonly note: FieldMetadata;
  /** Its label and those of its options. */
  readonly words: string;
}

/** The rank of a palette item that only has a matching field: below one whose hint has the query. */
export const BY_FIELD = 0.15;

export const fieldsOfType = memoize((type: ElementType): readonly SearchedField[] =>
  Object.entries(type.fields).flatMap(([name, schema]) => {
    const note = metadataOf(schema);
    if (!note || note.editor === 'appearance') return [];
    return [{ name, note, words: [note.label, ...Object.values(note.options ?? {})].join(' ') }];
  }),
);

/** The types that a palette item adds besides the one that its id starts with. */
const ALSO_ADDS: Readonly<Record<string, readonly string[]>> = {
  mount: ['filesystem'],
  network: ['address'],
  cluster: ['member'],
  'drbd-resource': ['drbd-volume', 'drbd-replica'],
  'gluster-volume': ['gluster-pool', 'gluster-peer'],
};

/** The label of a field that matches the query, among those of the elements that a palette item adds. */
export function findFieldOfItem(itemId: string, search: string): string | undefined {
  for (const type of engine.catalog.values()) {
    if (!`${itemId}-`.startsWith(`${type.type}-`) && ALSO_ADDS[itemId]?.includes(type.type) !== true) continue;
    const found = fieldsOfType(type).find(({ words }) => matchWords(words, search, true) > 0);
    if (found) return ALSO_ADDS[itemId]?.includes(type.type) ? `${type.label}: ${found.note.label}` : found.note.label;
  }
  return undefined;
}
