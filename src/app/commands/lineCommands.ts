import { allow, refuse } from '#core/edits/verdict.ts';
import { CALLOUT_KEY, calloutIdOf, isCallout } from '#core/model/appearance.ts';
import type { ElementBase } from '#core/model/element.ts';
import { appearanceVerdict } from '../state/appearance.ts';
import { selectLine } from '../state/selectedLine.ts';
import { engine } from '#engine/editorEngine.ts';
import type { LineRef } from '#kinds/contract/line.ts';
import { startRenaming } from '../state/elementUi.ts';
import { applyVerdict, currentDesign, select } from '../state/store.ts';
import { applyLink } from './applyAddition.ts';

/** The shortcuts that edit the text of an element or a line. */
export const RENAME_KEYS: readonly string[] = ['F2', 'Enter'];

/** What to say about a line that cannot be deleted by itself. */
export function explainLine({ elementIds: [id = ''] }: LineRef): string {
  return `This line follows from the settings of ${currentDesign().elements[id]?.name}. Select that element to change it.`;
}

export function deleteLine(ref: LineRef): void {
  const line = engine.line(currentDesign(), ref);
  if (applyVerdict(line?.remove ? allow(`Delete ${line.title}`, line.remove) : refuse(explainLine(ref)))) select([]);
}

export function editLineText(line: LineRef, typed?: string): void {
  startRenaming(line.elementIds[0] ?? '', 'diagram', { line, typed });
}

/** Shows the note of an element as a callout, and lets the user type one if it has none. */
export function addCallout({ id, name, note }: ElementBase): void {
  const line = { elementIds: [id], key: CALLOUT_KEY };
  if (!note?.trim()) editLineText(line);
  else if (
    applyVerdict(appearanceVerdict(`Show the note on ${name} as a callout`, [calloutIdOf(id)], { callout: true }))
  )
    selectLine(line);
}

/** What the menu and the inspector offer for a line that is not an element. */
export function lineCommands(
  ref: LineRef,
): readonly { readonly label: string; readonly keys?: readonly string[]; run(): void }[] {
  const design = currentDesign();
  const line = engine.line(design, ref);
  const [ownerId = ''] = ref.elementIds;
  const isNote = isCallout(`${ownerId}~${ref.key}`);
  const asFootnote = appearanceVerdict(`Show ${line?.title} as a footnote`, [calloutIdOf(ownerId)], {
    callout: undefined,
  });
  return [
    { label: isNote ? 'Edit note' : 'Edit label', keys: RENAME_KEYS, run: () => editLineText(ref) },
    ...(isNote ? [{ label: 'Show as a footnote', run: () => applyVerdict(asFootnote) && select([ownerId]) }] : []),
    ...(line?.actions ?? []).map(({ label, edit }) => ({ label, run: () => applyLink(allow(label, edit), ownerId) })),
    { label: `Select ${design.elements[ownerId]?.name}`, run: () => select([ownerId]) },
    ...(line?.remove ? [{ label: 'Delete', keys: ['Del'], run: () => deleteLine(ref) }] : []),
  ];
}
