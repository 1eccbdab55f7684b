import type { PastePlace } from '#clipboard/clipboard.ts';
import type { Allowed, Refused } from '#core/edits/verdict.ts';
import type { Design } from '#core/model/design.ts';
import { engine } from '#engine/editorEngine.ts';
import { newId } from '#platform/newId.ts';

interface WantedPaste {
  readonly design: Design;
  readonly part: Parameters<typeof engine.pasteVerdict>[1];
  readonly place: PastePlace;
}

/** The verdict on a paste, with the resulting design in place of the edit. */
export function planPaste({
  design,
  part,
  place,
}: WantedPaste): Refused | (Omit<Allowed, 'edit' | 'choices'> & { readonly after: Design }) {
  const verdict = engine.pasteVerdict(design, part, place);
  if (!verdict.ok) return verdict;
  const { edit, choices: _, ...rest } = verdict;
  return { ...rest, after: edit(design, newId) };
}
