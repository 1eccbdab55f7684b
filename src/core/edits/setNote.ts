import type { ElementId } from '../model/element.ts';
import { patchElement, type Edit } from './edit.ts';

/** Sets the note of an element, or of the design if there is no id. A blank text removes the note. */
export function setNote(id: ElementId | undefined, text: string): Edit {
  const note = text.trim() === '' ? undefined : text;
  return (design) => {
    if (id !== undefined) return design.elements[id]?.note === note ? design : patchElement(design, id, { note });
    const { note: previous, ...rest } = design;
    if (previous === note) return design;
    return note === undefined ? rest : { ...rest, note };
  };
}
