import { mountedStorageAt } from '#convert/mountedStorageAt.ts';
import type { Verdict } from '#core/edits/verdict.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { engine } from '#engine/editorEngine.ts';
import { canBeIsolated } from '#kinds/common/index.ts';
import type { LineRef } from '#kinds/contract/line.ts';
import { openMenu, openTargets, startRenaming, type Place } from '../state/elementUi.ts';
import { failureAction, partitionAction } from '#engine/offeredActions.ts';
import { addEvents } from '../state/scenario.ts';
import { currentSimulation } from '../state/useAnalysis.ts';
import { selectedLine } from '../state/selectedLine.ts';
import { selectedElement } from '../state/selection.ts';
import { showTab, openDialog } from '../state/shellState.ts';
import { applyVerdict, currentDesign, notify, select, useEditor } from '../state/store.ts';
import { isWide } from '../ui/useWide.ts';
import { nudgeSelected } from './arrangeBoxes.ts';
import type { Command } from './command.ts';
import { deleteByKey } from './deleteSelected.ts';
import { editAppearance } from './editField.ts';
import { editElementText } from './editText.ts';
import { boxElement } from './focusBox.ts';
import { focusedViewOf } from './focusNewElement.ts';
import { rowElement } from './focusRow.ts';
import { toggleHidden } from './toggleHidden.ts';
import { addCallout, editLineText, RENAME_KEYS } from './lineCommands.ts';
import { followLink } from './pickTarget.ts';
import { moveIntoSibling, moveOutOfParent, shiftElement } from './shiftElement.ts';
import { showFindingsOf } from './showFindingsOf.ts';
import { ungroup } from './ungroup.ts';

interface ElementCommand extends Pick<Command, 'id' | 'label' | 'words' | 'isDestructive' | 'keys' | 'isHeld'> {
  act(id: ElementId, place: Place): void;
  actOnLine?(line: LineRef): void;
}

const ARROWS = [
  ['left', '←'],
  ['right', '→'],
  ['up', '↑'],
  ['down', '↓'],
] as const;

const COMMANDS: readonly ElementCommand[] = [
  {
    id: 'rename',
    label: 'Rename',
    keys: RENAME_KEYS,
    act: (id, place) => (place === 'diagram' ? editElementText(id) : startRenaming(id, place)),
    actOnLine: editLineText,
  },
  {
    id: 'appearance',
    label: 'Change label, color or icon',
    words: 'appearance shown as colour',
    keys: [],
    act: editAppearance,
    actOnLine: editAppearance,
  },
  {
    id: 'hide',
    label: 'Hide in this view, or show again',
    words: 'appearance invisible unhide',
    keys: [],
    act: () => toggleHidden(),
    actOnLine: () => toggleHidden(),
  },
  {
    id: 'add-callout',
    label: 'Add callout',
    words: 'note comment annotation',
    keys: [],
    act: (id) => {
      const element = currentDesign().elements[id];
      if (element) addCallout(element);
    },
  },
  {
    id: 'add-to',
    label: 'Add element…',
    words: 'create connected',
    keys: ['Ctrl+arrow', 'Insert', 'Alt+P'],
    act: (id, place) => openTargets(id, 'add', place),
  },
  {
    id: 'link-to',
    label: 'Link to…',
    words: 'connect',
    keys: ['Alt+L'],
    act: (id, place) => openTargets(id, 'link', place),
  },
  {
    id: 'arrow-to',
    label: 'Draw arrow to…',
    words: 'line connector plain',
    keys: ['Alt+A'],
    act: (id, place) => openTargets(id, 'arrow', place),
  },
  {
    id: 'follow-link',
    label: 'Go to linked element',
    words: 'follow walk',
    keys: ['Alt+Shift+L'],
    act: followLink,
  },
  { id: 'move-to', label: 'Move to…', keys: ['Alt+Shift+M'], act: (id, place) => openTargets(id, 'move', place) },
  {
    id: 'surround',
    label: 'Group into…',
    words: 'group surround',
    keys: ['Ctrl+G'],
    act: (id, place) => openTargets(id, 'surround', place),
  },
  {
    id: 'change-storage',
    label: 'Change storage to…',
    words: 'convert switch dual-primary single-primary SAN NAS GlusterFS',
    keys: [],
    act: openStorageChange,
  },
  { id: 'take-apart', label: 'Ungroup', words: 'ungroup', isDestructive: true, keys: ['Ctrl+Shift+G'], act: ungroup },
  {
    id: 'move-forward',
    label: 'Move earlier',
    keys: ['Alt+↑'],
    act: (id) => move(id, shiftElement(currentDesign(), id, -1)),
  },
  {
    id: 'move-back',
    label: 'Move later',
    keys: ['Alt+↓'],
    act: (id) => move(id, shiftElement(currentDesign(), id, 1)),
  },
  {
    id: 'move-out',
    label: 'Move out of parent',
    keys: ['Alt+Shift+←'],
    act: (id) => move(id, moveOutOfParent(currentDesign(), id)),
  },
  {
    id: 'move-in',
    label: 'Move into adjacent element',
    keys: ['Alt+Shift+→'],
    act: (id) => move(id, moveIntoSibling(currentDesign(), id)),
  },
  ...ARROWS.map(([direction, arrow]): ElementCommand => ({
    id: `nudge-${direction}`,
    label: `Nudge ${direction}`,
    words: 'position order row',
    keys: [`Ctrl+Shift+${arrow}`],
    isHeld: true,
    act: () => nudgeSelected(direction),
    actOnLine: () => nudgeSelected(direction),
  })),
  {
    id: 'findings-of',
    label: 'Show findings for the selection',
    words: 'problems',
    keys: ['Ctrl+.'],
    act: (id) => showFindingsOf(id),
  },
  {
    id: 'fail',
    label: 'Simulate failure or recovery',
    words: 'fail break recover',
    keys: [],
    act: failOrRecover,
  },
  {
    id: 'isolate',
    label: 'Cut off from the network or reconnect',
    words: 'isolate partition connection split',
    keys: [],
    act: isolateOrReconnect,
  },
  {
    id: 'menu-of',
    label: 'Show context menu',
    keys: ['Alt+M', 'Shift+F10', 'Menu'],
    act: openMenuOf,
    actOnLine: () => openMenuOf(selectedElement(), 'diagram'),
  },
];

/** The commands for the selected element. Their shortcuts work only in the diagram and the outline. */
export const elementCommands: readonly Command[] = COMMANDS.map(({ act, actOnLine, ...about }) => ({
  ...about,
  group: 'Selected element',
  run: () => {
    const place = focusedViewOf(document.activeElement);
    const id = selectedElement();
    const line = place === 'diagram' ? selectedLine() : undefined;
    if (line && actOnLine) actOnLine(line);
    else if (id === undefined) notify('Select an element first.', 'bad');
    else act(id, place);
  },
}));

/** The shortcuts of a command for the selected element. */
export function keysOf(id: string): readonly string[] {
  return COMMANDS.find((command) => command.id === id)?.keys ?? [];
}

/** Deletes all selected elements. */
export const deleteCommand: Command = {
  id: 'delete',
  group: 'Edit',
  label: 'Delete selection',
  words: 'elements remove',
  isDestructive: true,
  keys: ['Delete', 'Backspace'],
  keysWork: 'on elements',
  run: deleteByKey,
};

function openMenuOf(elementId: ElementId | undefined, place: Place): void {
  const line = selectedLine();
  const id = elementId ?? line?.elementIds[0] ?? '';
  const focused = document.activeElement?.closest(`[data-element="${CSS.escape(id)}"]`);
  const shown = focused ?? (place === 'outline' ? rowElement(id) : boxElement(id)) ?? document.activeElement;
  const box = (shown ?? document.body).getBoundingClientRect();
  openMenu(
    { elementId, line, x: box.left + Math.min(24, box.width / 2), y: box.top + Math.min(box.height, 30) },
    useEditor.getState().selection,
  );
}

/** Isolates a server or location from the network, or reconnects it, and shows the result. */
export function isolateOrReconnect(elementId: ElementId): void {
  if (!canBeIsolated(currentDesign().elements[elementId])) return notify('Select a server or a location first.', 'bad');
  addEvents(partitionAction(currentSimulation(), { elementId }));
  if (isWide()) showTab('failure');
}

export function failOrRecover(id: ElementId): void {
  const element = currentDesign().elements[id];
  if (!element) return;
  if (engine.catalog.get(element.type)?.canFail !== true) {
    notify(`The failure of ${element.name} cannot be simulated directly.`, 'bad');
    return;
  }
  addEvents(failureAction(currentSimulation(), id));
  // On a narrow screen the panel would replace the diagram that shows the failure.
  if (isWide()) showTab('failure');
}

function move(id: ElementId, verdict: Verdict): void {
  if (applyVerdict(verdict)) select([id]);
}

export function canChangeStorage(design: Design, elementId: ElementId): boolean {
  return mountedStorageAt(engine.analyze(design), elementId).length > 0;
}

export function openStorageChange(elementId: ElementId): void {
  if (canChangeStorage(currentDesign(), elementId)) openDialog({ name: 'change-storage', elementId });
  else notify('Select a mount, or a cluster with mounted storage, first.', 'bad');
}
