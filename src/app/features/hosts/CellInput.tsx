import { CircleAlert, CircleDashed, FlaskConical, type LucideIcon } from 'lucide-react';
import { useState, type ClipboardEvent, type KeyboardEvent } from 'react';
import type { TableCell } from '#hosts/hostTable.ts';
import { confirmValues } from '../../commands/confirmValues.ts';
import { cellId } from './cellFocus.ts';

export type CellStatus = 'normal' | 'example' | 'unknown' | 'pending' | 'followed' | 'invalid';

export interface CellHandlers {
  readonly onEnter: (cell: TableCell, text: string) => void;
  readonly onPaste: (cell: TableCell, text: string) => void;
  readonly onMove: (cell: TableCell, step: -1 | 1) => void;
  readonly onUndo: () => void;
}

const STYLES: Readonly<Record<CellStatus, string>> = {
  normal: 'border-line bg-surface',
  example: 'border-line bg-warn-soft',
  unknown: 'border-warn bg-warn-soft',
  pending: 'border-dashed border-accent bg-surface',
  followed: 'border-line bg-info-soft',
  invalid: 'border-bad bg-bad-soft',
};

const ICONS: Partial<Record<CellStatus, LucideIcon>> = {
  invalid: CircleAlert,
  example: FlaskConical,
  unknown: CircleDashed,
};

/** The text box of one cell. Leaving the cell commits the text; Esc restores the previous text. */
export function CellInput({
  cell,
  text,
  status,
  describedBy,
  hasInitialFocus,
  handlers,
}: {
  readonly cell: TableCell;
  readonly text: string;
  readonly status: CellStatus;
  readonly describedBy: string | undefined;
  readonly hasInitialFocus: boolean;
  readonly handlers: CellHandlers;
}) {
  const [typed, setTyped] = useState<string>();
  const enter = (): void => {
    if (typed !== undefined && typed !== text) handlers.onEnter(cell, typed);
    else if (typed === text && status === 'example') confirmValues([cell]);
    setTyped(undefined);
  };
  const paste = (event: ClipboardEvent): void => {
    const pasted = event.clipboardData.getData('text/plain');
    // Text without tabs or line breaks is not a table, so the browser pastes it at the caret as usual.
    if (!/[\t\r\n]/.test(pasted)) return;
    event.preventDefault();
    setTyped(undefined);
    handlers.onPaste(cell, pasted);
  };
  const press = (event: KeyboardEvent): void => {
    const { key, shiftKey } = event;
    if (key === 'Enter' || key === 'ArrowDown' || key === 'ArrowUp') {
      const step = key === 'ArrowUp' || (key === 'Enter' && shiftKey) ? -1 : 1;
      // Leaving a cell commits its text. In the last cell of a column the focus stays, so commit explicitly.
      const input = event.currentTarget;
      handlers.onMove(cell, step);
      if (document.activeElement === input) enter();
    } else if (key === 'Escape' && typed !== undefined) setTyped(undefined);
    else if (key === 'z' && (event.ctrlKey || event.metaKey) && typed === undefined) handlers.onUndo();
    else return;
    event.preventDefault();
  };
  const Icon = ICONS[status];
  return (
    <div className="relative">
      <input
        id={cellId(cell)}
        aria-label={`${cell.row.title}, ${cell.column.title}`}
        aria-invalid={status === 'invalid'}
        aria-describedby={describedBy}
        {...(hasInitialFocus ? { 'data-autofocus': true } : {})}
        aria-required={status === 'unknown'}
        placeholder={status === 'unknown' ? 'required' : undefined}
        value={typed ?? text}
        size={Math.min(Math.max(text.length + 1, 10), 44)}
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        onFocus={(event) => event.currentTarget.select()}
        onChange={(event) => setTyped(event.target.value)}
        onBlur={enter}
        onPaste={paste}
        onKeyDown={press}
        className={`h-8 min-w-full scroll-mt-10 rounded border pr-5 pl-1.5 font-mono text-xs text-ink focus-visible:-outline-offset-1 max-lg:h-9 sm:scroll-ml-44 ${STYLES[status]}`}
      />
      {Icon && (
        <Icon
          aria-hidden="true"
          size={12}
          className={`pointer-events-none absolute top-1/2 right-1.5 -translate-y-1/2 ${status === 'invalid' ? 'text-bad' : 'text-warn'}`}
        />
      )}
    </div>
  );
}
