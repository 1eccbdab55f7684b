import { allow, refuse } from '#core/edits/verdict.ts';
import { CALLOUT_KEY, calloutIdOf, calloutTextOf, isCallout } from '#core/model/appearance.ts';
import type { ElementBase } from '#core/model/element.ts';
import { appearanceVerdict, calloutVerdict } from '../state/appearance.ts';
import { selectLine } from '../state/selectedLine.ts';
import { engine } from '#engine/editorEngine.ts';
import type { LineRef } from '#kinds/contract/line.ts';
import { startRenaming } from '../state/elementUi.ts';
import { shownView } from '../state/shownView.ts';
import { applyVerdict, currentDesign, select } from '../state/store.ts';
import { applyLink } from './applyAddition.ts';

/** The shortcuts that edit the text of an element or a line. */
export const RENAME_KEYS: readonly string[] = ['F2', 'Enter'];

/** What to say about a line that cannot be deleted by itself. */
export function explainLine({ elementIds: [id = ''] }: LineRef): string {
  return `This line follows from the settings of ${currentDesign().elements[id]?.name}. Select that element to change it.`;
}

/** The element of a line that is a callout. */
export function calloutOwner({ elementIds: [id = ''], key }: LineRef): ElementBase | undefined {
  return isCallout(`${id}~${key}`) ? currentDesign().elements[id] : undefined;
}

export function deleteLine(ref: LineRef): void {
  const [owner, line] = [calloutOwner(ref), engine.line(currentDesign(), ref)];
  const verdict = line?.remove ? allow(`Delete ${line.title}`, line.remove) : refuse(explainLine(ref));
  if (applyVerdict(owner ? calloutVerdict(owner, '') : verdict)) select([]);
}

export function editLineText(line: LineRef, typed?: string): void {
  startRenaming(line.elementIds[0] ?? '', 'diagram', { line, typed });
}

/** Shows the note of an element as a callout in this view, or else lets the user type its text. */
export function addCallout(shown: ElementBase): void {
  // The inspector can be behind a note that has just been typed.
  const element = currentDesign().elements[shown.id] ?? shown;
  const { id, name, note } = element;
  const line = { elementIds: [id], key: CALLOUT_KEY };
  if (!note?.trim() || calloutTextOf(shownView(currentDesign()).appearance, element) !== '') editLineText(line);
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
  const isCalloutLine = calloutOwner(ref) !== undefined;
  return [
    { label: isCalloutLine ? 'Edit text' : 'Edit label', keys: RENAME_KEYS, run: () => editLineText(ref) },
    ...(line?.actions ?? []).map(({ label, edit }) => ({ label, run: () => applyLink(allow(label, edit), ownerId) })),
    { label: `Select ${design.elements[ownerId]?.name}`, run: () => select([ownerId]) },
    ...(isCalloutLine || line?.remove ? [{ label: 'Delete', keys: ['Del'], run: () => deleteLine(ref) }] : []),
  ];
}
