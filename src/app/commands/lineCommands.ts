import { allow, refuse } from '#core/edits/verdict.ts';
import { engine } from '#engine/editorEngine.ts';
import type { LineRef } from '#kinds/contract/line.ts';
import { startRenaming } from '../state/elementUi.ts';
import { applyVerdict, currentDesign, notify, select } from '../state/store.ts';
import { applyLink } from './applyAddition.ts';

/** What to say about a line that has no text or cannot be deleted by itself. */
export function explainLine({ elementIds: [id = ''] }: LineRef): string {
  return `This line follows from the settings of ${currentDesign().elements[id]?.name}. Select that element to change it.`;
}

export function deleteLine(ref: LineRef): void {
  const line = engine.line(currentDesign(), ref);
  if (applyVerdict(line?.remove ? allow(`Delete ${line.title}`, line.remove) : refuse(explainLine(ref)))) select([]);
}

export function editLineText(line: LineRef, typed?: string): void {
  const text = engine.line(currentDesign(), line)?.text;
  if (text === undefined) notify(explainLine(line), 'bad');
  else startRenaming(typeof text === 'string' ? text : (line.elementIds[0] ?? ''), 'diagram', { line, typed });
}

/** What the menu and the inspector offer for a line that is not an element. */
export function lineCommands(ref: LineRef): readonly { readonly label: string; readonly keys?: string; run(): void }[] {
  const design = currentDesign();
  const line = engine.line(design, ref);
  const [ownerId = ''] = ref.elementIds;
  return [
    ...(line?.text === undefined ? [] : [{ label: 'Edit label', keys: 'F2', run: () => editLineText(ref) }]),
    ...(line?.actions ?? []).map(({ label, edit }) => ({ label, run: () => applyLink(allow(label, edit), ownerId) })),
    { label: `Select ${design.elements[ownerId]?.name}`, run: () => select([ownerId]) },
    ...(line?.remove ? [{ label: 'Delete', keys: 'Del', run: () => deleteLine(ref) }] : []),
  ];
}
