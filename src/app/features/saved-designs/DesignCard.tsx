import { Copy, Ellipsis, FileWarning, PenLine, Trash2 } from 'lucide-react';
import { useLayoutEffect, useRef, useState } from 'react';
import { MAX_NAME_LENGTH } from '#core/model/nameLength.ts';
import {
  copySaved,
  deleteSaved,
  listedTitle,
  openSaved,
  renameSaved,
  type ListedDesign,
} from '../../state/designList.ts';
import { focusLocation, returnFocus } from '../../ui/focusLocation.ts';
import { IconButton } from '../../ui/IconButton.tsx';
import { Menu, MenuItem } from '../../ui/Menu.tsx';
import { DesignThumbnail } from './DesignThumbnail.tsx';
import { formatRelativeTime } from './formatRelativeTime.ts';

/** A saved design on the start page: its thumbnail, title, modification time and actions. The thumbnail's button covers the whole card. */
export function DesignCard({ item, isOpen }: { readonly item: ListedDesign; readonly isOpen: boolean }) {
  const [renaming, setRenaming] = useState(false);
  const title = listedTitle(item);
  return (
    <div className="relative flex h-full flex-col rounded-xl border border-line bg-surface transition-[border-color,box-shadow] hover:border-accent hover:shadow-raised">
      <button
        type="button"
        aria-label={`Open ${title}`}
        title={title}
        onClick={() => void openSaved(item.id)}
        className="block w-full rounded-t-xl border-b border-line bg-sunken/60 p-2 after:absolute after:inset-0 after:rounded-xl"
      >
        {item.design ? (
          <DesignThumbnail design={item.design} />
        ) : (
          <span className="grid aspect-video w-full place-items-center text-bad">
            <FileWarning aria-hidden="true" size={28} strokeWidth={1.5} />
          </span>
        )}
      </button>
      <div className="flex items-start gap-1 py-2 pr-1 pl-3.5">
        <div className="min-w-0 flex-1">
          {renaming ? (
            <RenameField item={item} onEnd={() => setRenaming(false)} />
          ) : (
            <h4 className="truncate text-sm font-semibold">{title}</h4>
          )}
          <p className="truncate text-xs text-muted">
            {isOpen && 'Currently open · '}
            {item.design ? formatRelativeTime(item.at) : 'Cannot be loaded. Open it to download the remaining data'}
          </p>
        </div>
        <Menu trigger={<IconButton icon={Ellipsis} className="relative" label={`More actions for ${title}`} />}>
          {item.design && (
            <>
              <MenuItem icon={<PenLine size={15} />} label="Rename" onSelect={() => setRenaming(true)} />
              <MenuItem icon={<Copy size={15} />} label="Duplicate" onSelect={() => void copySaved(item)} />
            </>
          )}
          <MenuItem icon={<Trash2 size={15} />} label="Delete" onSelect={() => void deleteSaved(item)} />
        </Menu>
      </div>
    </div>
  );
}

function RenameField({ item, onEnd }: { readonly item: ListedDesign; readonly onEnd: () => void }) {
  const box = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    const element = box.current;
    const before = focusLocation();
    element?.focus();
    element?.select();
    return () => {
      // Saving the name can be slow, so the text box may lose the focus long before it is removed.
      const { activeElement } = document;
      if (activeElement === document.body || activeElement === element) returnFocus(before);
    };
  }, []);
  return (
    <input
      ref={box}
      aria-label="New name"
      defaultValue={item.title}
      maxLength={MAX_NAME_LENGTH}
      autoComplete="off"
      spellCheck={false}
      onBlur={({ currentTarget: { value } }) =>
        value.trim() === item.title ? onEnd() : void renameSaved(item, value).then(onEnd)
      }
      onKeyDown={(event) => {
        if (event.key === 'Enter') event.currentTarget.blur();
        if (event.key === 'Escape') onEnd();
      }}
      className="relative h-7 w-full rounded-md border border-line-strong bg-surface px-1.5 text-sm font-semibold"
    />
  );
}
