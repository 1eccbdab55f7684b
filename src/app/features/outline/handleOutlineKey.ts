import type { KeyboardEvent } from 'react';
import type { ElementId } from '#core/model/element.ts';
import { runElementKey } from '../../commands/elementKeys.ts';
import { focusRow } from '../../commands/focusRow.ts';
import type { OutlineRow } from '../../commands/outlineRows.ts';
import { previousRemainingRow } from '../../commands/previousRemainingRow.ts';
import { selectedElements } from '../../state/selection.ts';
import { currentDesign, select, useEditor } from '../../state/store.ts';
import { navigateTree } from '../../ui/navigateTree.ts';
import { areSingleKeysEnabled } from '../../ui/singleKeys.ts';
import { continueTypeAhead, typeAhead } from '../../ui/typeAhead.ts';

export interface OutlineKeys {
  readonly rows: readonly OutlineRow[];
  readonly setOpen: (ids: readonly ElementId[], open: boolean) => void;
}

/**
 * Handles the keys of an ARIA tree: arrows move, expand and collapse, and typing jumps to a name. Other keys are shared with the
 * diagram.
 */
export function handleOutlineKey(event: KeyboardEvent<HTMLElement>, keys: OutlineKeys): void {
  const line = event.target instanceof HTMLElement ? event.target.closest<HTMLElement>('[role="treeitem"]') : null;
  const at = keys.rows.findIndex((row) => row.element.id === line?.dataset['element']);
  const row = keys.rows[at];
  if (!line || !row || event.target !== line) return;
  const isPlain = !event.altKey && !event.ctrlKey && !event.metaKey;
  const names = keys.rows.map(({ element }) => element.name);
  const within = isPlain ? continueTypeAhead(event, names, at) : undefined;
  if (within === undefined && runElementKey(event)) {
    event.preventDefault();
    if (event.altKey && event.key.startsWith('Arrow')) focusRow(row.element.id);
    if (!currentDesign().elements[row.element.id]) {
      focusRow(
        previousRemainingRow(
          row.element.id,
          keys.rows.map(({ element }) => element.id),
        ),
      );
    }
    return;
  }
  if (!isPlain) return;
  // If single-key shortcuts are on, digits and symbols trigger shortcuts and are not used for type-ahead.
  const isLetter = areSingleKeysEnabled() ? /^\p{L}$/u.test(event.key) : /^[^ *]$/u.test(event.key);
  const named = within ?? (isLetter ? typeAhead(event, names, at) : undefined);
  const treeRows = keys.rows.map(({ element: { id }, parentId, isOpen }) => ({ id, parentId, isOpen }));
  const next =
    named === undefined
      ? navigateTree(event.nativeEvent, treeRows, row.element.id, keys.setOpen)
      : keys.rows[named]?.element.id;
  if (event.key === ' ' && next === undefined) toggleSelected(row.element.id);
  // Swallow a letter that matches no name, so that it does not trigger a shortcut.
  else if (next === undefined && !isLetter) return;
  event.preventDefault();
  if (next === undefined) return;
  select(event.shiftKey ? [...new Set([...selectedElements(), next])] : [next]);
  focusRow(next);
}

function toggleSelected(id: ElementId): void {
  const { selection } = useEditor.getState();
  select(selection.includes(id) ? selection.filter((other) => other !== id) : [...selection, id]);
}
