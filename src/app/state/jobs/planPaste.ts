import type { PastePlace } from '#clipboard/clipboard.ts';
import type { Allowed, Refused } from '#core/edits/verdict.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { engine } from '#engine/editorEngine.ts';
import { newId } from '#platform/newId.ts';

/** Copied elements, or the ids of those to duplicate. */
export type WantedPaste = { readonly design: Design; readonly place: PastePlace } & (
  | { readonly part: Parameters<typeof engine.pasteVerdict>[1] }
  | { readonly ids: readonly ElementId[] }
);

/** The verdict on a paste, with the resulting design in place of the edit. */
export function planPaste({
  design,
  place,
  ...wanted
}: WantedPaste): Refused | (Omit<Allowed, 'edit' | 'choices'> & { readonly after: Design }) {
  const verdict =
    'part' in wanted
      ? engine.pasteVerdict(design, wanted.part, place)
      : engine.duplicateVerdict(design, wanted.ids, place);
  if (!verdict.ok) return verdict;
  const { edit, choices: _, ...rest } = verdict;
  return { ...rest, after: edit(design, newId) };
}
