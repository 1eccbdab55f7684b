import { ChevronRight, File, Folder, Minus, Pencil, Plus, type LucideIcon } from 'lucide-react';
import { memo, type KeyboardEvent } from 'react';
import { testIds } from '../../ui/testIds.ts';
import type { FileChange } from './fileChanges.ts';
import type { FileRow } from './fileRows.ts';

/** Each type of change has an icon and a word, so it does not depend on color alone. */
const CHANGE: Readonly<
  Record<FileChange, { readonly icon: LucideIcon; readonly word: string; readonly text: string }>
> = {
  added: { icon: Plus, word: 'added', text: 'text-good' },
  changed: { icon: Pencil, word: 'changed', text: 'text-warn' },
  removed: { icon: Minus, word: 'removed', text: 'text-bad' },
};

interface Props {
  readonly row: FileRow;
  /** True for the open file. */
  readonly isShown: boolean;
  readonly isTabStop: boolean;
  // The callbacks must be stable, so that unchanged rows are not rendered again.
  readonly onPick: (row: FileRow) => void;
  readonly onKey: (event: KeyboardEvent<HTMLElement>) => void;
}

/** A row for a file, or for a folder with its file count. Marked lines and changes also have text for screen readers. */
export const FileRowView = memo(function FileRowView({ row, isShown, isTabStop, onPick, onKey }: Props) {
  const { path, name, level, isOpen, files, marked, change } = row;
  const isFolder = isOpen !== undefined;
  const Icon = isFolder ? Folder : File;
  const look = change && CHANGE[change];
  const words = [
    name,
    ...(marked > 0 ? [marked === 1 ? '1 highlighted line' : `${marked} highlighted lines`] : []),
    ...(isFolder ? [files === 1 ? '1 file' : `${files} files`] : []),
    ...(look ? [isFolder ? 'with changes' : look.word] : []),
  ];
  return (
    <div
      role="treeitem"
      aria-label={words.join(', ')}
      aria-level={level}
      aria-posinset={row.place}
      aria-setsize={row.siblings}
      aria-expanded={isOpen}
      aria-selected={isShown}
      tabIndex={isTabStop ? 0 : -1}
      data-path={path}
      data-test={testIds.fileRow}
      title={path}
      onClick={() => onPick(row)}
      onKeyDown={onKey}
      style={{ paddingInlineStart: `${(level - 1) * 12 + 4}px` }}
      className={`flex min-h-6 cursor-default [contain-intrinsic-height:24px] [content-visibility:auto] items-center gap-1.5 rounded pr-1.5 text-xs focus-visible:-outline-offset-2 max-lg:min-h-9 ${isShown ? 'bg-accent-soft font-semibold' : 'hover:bg-hover'}`}
    >
      <ChevronRight
        aria-hidden="true"
        size={12}
        className={`shrink-0 text-faint transition-transform ${isOpen === true ? 'rotate-90' : ''} ${isFolder ? '' : 'invisible'}`}
      />
      <Icon aria-hidden="true" size={13} className="shrink-0 text-muted" />
      <span className={`truncate ${change === 'removed' ? 'line-through' : ''}`}>{name}</span>
      <span className="ml-auto flex shrink-0 items-center gap-1.5 pl-1">
        {marked > 0 && (
          <span title={words[1]} className="rounded-full bg-accent px-1.5 font-semibold text-accent-ink tabular-nums">
            {marked}
          </span>
        )}
        {look && !isFolder && (
          <span title={look.word} className={look.text}>
            <look.icon aria-hidden="true" size={12} strokeWidth={2.5} />
          </span>
        )}
        {look && isFolder && <span title="with changes" className="size-1.5 rounded-full bg-warn" />}
        {isFolder && marked === 0 && <span className="text-faint tabular-nums">{files}</span>}
      </span>
    </div>
  );
}, isSameRow);

/** Compares by value, because rows are recreated on each render. */
function isSameRow(before: Props, after: Props): boolean {
  const [a, b] = [before.row, after.row];
  return (
    before.isShown === after.isShown &&
    before.isTabStop === after.isTabStop &&
    a.isOpen === b.isOpen &&
    a.level === b.level &&
    a.place === b.place &&
    a.siblings === b.siblings &&
    a.files === b.files &&
    a.marked === b.marked &&
    a.change === b.change
  );
}
