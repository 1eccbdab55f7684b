import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import type { Result } from '#core/result.ts';
import { engine } from '#engine/editorEngine.ts';
import { applyAddition } from '../../commands/applyAddition.ts';
import { copyToClipboard, pasteFromClipboard } from '../../commands/clipboardCommands.ts';
import type { Command } from '../../commands/command.ts';
import { copyAsPng } from '../../commands/copyAsPng.ts';
import { duplicateSelected } from '../../commands/copyElements.ts';
import { deleteCommand } from '../../commands/elementCommands.ts';
import { focusNewElement, focusedViewOf } from '../../commands/focusNewElement.ts';
import { useDiagramOptions } from '../../features/export/diagramOptions.ts';
import { defaultDropTarget } from '../../features/palette/defaultDropTarget.ts';
import { currentDesign, select, useEditor } from '../../state/store.ts';

/** The commands that select and edit elements. */
export const editCommands: readonly Command[] = [
  {
    id: 'cut',
    group: 'Edit',
    label: 'Cut',
    isDestructive: true,
    keys: ['Ctrl+X'],
    byBrowser: true,
    run: () => void copyToClipboard('cut'),
  },
  {
    id: 'copy',
    group: 'Edit',
    label: 'Copy',
    keys: ['Ctrl+C'],
    byBrowser: true,
    run: () => void copyToClipboard('copied'),
  },
  {
    id: 'copy-png',
    group: 'Edit',
    label: 'Copy diagram as PNG',
    words: 'picture clipboard image',
    keys: ['Alt+Shift+C'],
    run: () => void copyAsPng(paint),
  },
  {
    id: 'paste-elements',
    group: 'Edit',
    label: 'Paste',
    words: 'clipboard elements DOT design',
    keys: ['Ctrl+V'],
    byBrowser: true,
    run: () => void pasteFromClipboard(),
  },
  {
    id: 'duplicate',
    group: 'Edit',
    label: 'Duplicate',
    words: 'replicate server again copy',
    keys: ['Ctrl+D'],
    run: duplicateSelected,
  },
  deleteCommand,
  {
    id: 'select-all',
    group: 'Edit',
    label: 'Select all',
    keys: ['Ctrl+A'],
    run: () => select(Object.keys(currentDesign().elements)),
  },
  {
    id: 'select-links',
    group: 'Edit',
    label: 'Select all links',
    words: 'lines replication mounts',
    keys: ['Ctrl+Shift+E'],
    run: () => select(linkElements(currentDesign())),
  },
  {
    id: 'select-none',
    group: 'Edit',
    label: 'Clear selection',
    keys: ['Escape', 'Ctrl+Shift+A'],
    run: () => select([]),
  },
];

/** Shortcuts for the most frequently added palette items. Browsers use Alt+D. */
const ADD_KEYS: Readonly<Record<string, readonly string[]>> = { server: ['Alt+S'], 'disk-data': ['Alt+K'] };

/** One command for each palette item. It adds the item at its default location, as a click does. */
export const addCommands: readonly Command[] = engine.palette.map((item) => ({
  id: `add-${item.id}`,
  group: 'Add',
  label: `Add ${item.label}`,
  words: `${item.section} ${item.hint} ${item.words ?? ''}`,
  keys: ADD_KEYS[item.id] ?? [],
  run: () => add(item.id),
}));

function add(itemId: string): void {
  const place = focusedViewOf(document.activeElement);
  const isAdded = applyAddition(defaultDropTarget(currentDesign(), itemId, useEditor.getState().selection), itemId);
  if (isAdded) focusNewElement(undefined, place);
}

/** Loads the image renderer and paints the diagram. */
async function paint(): Promise<Result<Uint8Array, string>> {
  const { history, events } = useEditor.getState();
  const { paintDiagram } = await import('../../features/export/paintDiagram.ts');
  return paintDiagram(engine.analyze(history.present, events), useDiagramOptions.getState());
}

/** The elements that the diagram draws as lines between storage and its users. Elements drawn as cards are excluded. */
function linkElements(design: Design): ElementId[] {
  const { cards, links } = engine.draw(engine.analyze(design), []).cards;
  const ids = new Set(links.flatMap(({ elementId, meaning }) => (meaning === 'network' ? [] : [elementId])));
  for (const { elementId } of cards) ids.delete(elementId);
  return [...ids];
}
