import type { KeyboardEvent } from 'react';
import { continueTypeAhead, typeAhead } from '../../ui/typeAhead.ts';
import { openFile, openFolder } from './bundleView.ts';
import type { FileRow } from './fileRows.ts';

/** Keys of an ARIA tree. Gives the path of the row that gets the focus; undefined for keys that are none of the tree's. */
export function handleTreeKey(event: KeyboardEvent<HTMLElement>, rows: readonly FileRow[]): string | undefined {
  if (event.altKey || event.ctrlKey || event.metaKey) return undefined;
  const line = event.target instanceof Element ? event.target.closest<HTMLElement>('[data-path]') : null;
  const at = rows.findIndex(({ path }) => path === line?.dataset['path']);
  const row = rows[at];
  if (!row) return undefined;
  const names = rows.map(({ name }) => name);
  // Within a word "m" is a letter; by itself it leads to marked lines.
  const within = continueTypeAhead(event, names, at);
  const named = within ?? (/^[^\sm/*]$/i.test(event.key) ? typeAhead(event, names, at) : undefined);
  const next =
    named === undefined
      ? (walk(event.key, at, rows) ?? (act(event.key, row, rows) ? row.path : undefined))
      : rows[named]?.path;
  if (next !== undefined) event.preventDefault();
  return next;
}

function walk(key: string, at: number, rows: readonly FileRow[]): string | undefined {
  const row = rows[at];
  switch (key) {
    case 'ArrowDown':
      return rows[Math.min(rows.length - 1, at + 1)]?.path;
    case 'ArrowUp':
      return rows[Math.max(0, at - 1)]?.path;
    case 'ArrowRight':
      return row?.isOpen === true ? rows[at + 1]?.path : undefined;
    case 'ArrowLeft':
      return row?.isOpen === true ? undefined : row?.parent;
    case 'Home':
      return rows[0]?.path;
    case 'End':
      return rows.at(-1)?.path;
    default:
      return undefined;
  }
}

/** Opens or closes the row, or with "*" all folders beside it; true if the key asked for that. */
function act(key: string, { path, isOpen, parent }: FileRow, rows: readonly FileRow[]): boolean {
  if (key === '*') {
    for (const row of rows) if (row.parent === parent && row.isOpen === false) openFolder(row.path, true);
    return true;
  }
  if (key === 'ArrowRight' || key === 'ArrowLeft') {
    if (isOpen !== undefined) openFolder(path, key === 'ArrowRight');
    return true;
  }
  if (key !== 'Enter' && key !== ' ') return false;
  if (isOpen === undefined) openFile(path);
  else openFolder(path, !isOpen);
  return true;
}
