import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { mapKey } from '#core/model/appearance.ts';
import type { ElementId } from '#core/model/element.ts';
import type { Diagram } from './diagram.ts';

/** The random or counted end of an id. A number that follows a number can be part of an address. */
const SERIAL = /(?:-[0-9a-f]{8}(?:-\d+)*|(?<!-\d+)-\d+)$/;

/**
 * Replaces the element ids in the id of a part, for a file that shows `text`. Templates and wizards derive ids from names and addresses, so an id
 * stays only if it has no words but those of its type and of that text. Any other becomes its type with a number.
 */
export function publicIds({ types }: Pick<Diagram, 'types'>, text: string): (partId: string) => string {
  const shown = new Set(wordsOf(text));
  const newId = sequentialIds(types);
  const known = new Map<ElementId, string>();
  const replace = (id: ElementId): string | undefined => {
    const type = Object.hasOwn(types, id) ? types[id] : undefined;
    if (type === undefined) return undefined;
    if (!known.has(id)) {
      const isPublic = wordsOf(id.replace(SERIAL, '')).every((word) => shown.has(word) || wordsOf(type).includes(word));
      known.set(id, isPublic ? id : newId(type));
    }
    return known.get(id);
  };
  return (partId) => mapKey(partId, replace);
}

/** The numbers of an address count as one word. */
function wordsOf(text: string): readonly string[] {
  return (
    text
      .toLowerCase()
      .replace(/(?<=\d)[.:-](?=\d)/g, '_')
      .match(/\w+/g) ?? []
  );
}
