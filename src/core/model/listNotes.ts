import type { DesignIndex } from './designIndex.ts';
import type { ElementId } from './element.ts';

/** The note of an element, as a report lists it. */
export interface ElementNote {
  readonly elementId: ElementId;
  /** Name, type and parent, because names are not unique: "Data Disk (Disk in alice)". */
  readonly subject: string;
  readonly text: string;
}

/** The notes of all elements, in sibling order. */
export function listNotes(index: DesignIndex): readonly ElementNote[] {
  return index.elements.flatMap((element) => {
    const text = element.note?.trim() ?? '';
    if (text === '') return [];
    const type = index.catalog.get(element.type)?.label ?? element.type;
    const parent = index.parentOf(element);
    const subject = `${element.name || 'unnamed'} (${type}${parent ? ` in ${parent.name}` : ''})`;
    return [{ elementId: element.id, subject, text }];
  });
}
