import type { KeyboardEvent } from 'react';
import type { ElementId } from '../../../core/model/element.ts';
import { runElementKey } from '../../commands/elementKeys.ts';
import { focusRow } from '../../commands/focusRow.ts';
import type { OutlineRow } from '../../commands/outlineRows.ts';
import { previousRemainingRow } from '../../commands/previousRemainingRow.ts';
import { selectedElements } from '../../state/selection.ts';
import { currentDesign, select, useEditor } from '../../state/store.ts';
import { hasSingleKeys } from '../../ui/singleKeys.ts';
import { continueTypeAhead, typeAhead } from '../../ui/typeAhead.ts';

/** What the keys of the outline act upon. */
export interface OutlineKeys {
  readonly rows: readonly OutlineRow[];
  setOpen(ids: readonly ElementId[], open: boolean): void;
}

/**
 * Keys of an ARIA tree: arrows walk, open and close, what is typed in one go leads to the name that begins so, the
 * rest is shared with the canvas.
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
    if (event.altKey) focusRow(row.element.id);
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
  // Digits and signs zoom and search, where single keys are commands.
  const isLetter = hasSingleKeys() ? /^\p{L}$/u.test(event.key) : /^[^ *]$/u.test(event.key);
  const named = within ?? (isLetter ? typeAhead(event, names, at) : undefined);
  const next = named === undefined ? walk(event.key, at, keys) : keys.rows[named]?.element.id;
  if (event.key === ' ' && next === undefined) toggleSelected(row.element.id);
  // A letter that begins no name must not become a command, which it is elsewhere.
  else if (next === undefined && !isLetter) return;
  event.preventDefault();
  if (next === undefined) return;
  select(event.shiftKey ? [...new Set([...selectedElements(), next])] : [next]);
  focusRow(next);
}

function walk(key: string, at: number, { rows, setOpen }: OutlineKeys): ElementId | undefined {
  const row = rows[at];
  if (!row) return undefined;
  const here = row.element.id;
  switch (key) {
    case 'ArrowDown':
      return rows[Math.min(rows.length - 1, at + 1)]?.element.id;
    case 'ArrowUp':
      return rows[Math.max(0, at - 1)]?.element.id;
    case 'ArrowRight':
      if (row.isOpen === true) return rows[at + 1]?.element.id;
      if (row.isOpen === false) setOpen([here], true);
      return here;
    case 'ArrowLeft':
      if (row.isOpen === true) setOpen([here], false);
      return row.isOpen === true ? here : (row.parentId ?? here);
    case 'Home':
      return rows[0]?.element.id;
    case 'End':
      return rows.at(-1)?.element.id;
    case '*':
      setOpen(
        rows
          .filter((other) => other.parentId === row.parentId && other.isOpen !== undefined)
          .map((other) => other.element.id),
        true,
      );
      return here;
    default:
      return undefined;
  }
}

function toggleSelected(id: ElementId): void {
  const { selection } = useEditor.getState();
  select(selection.includes(id) ? selection.filter((other) => other !== id) : [...selection, id]);
}
