import { Tooltip } from 'radix-ui';
import { startTransition, useRef, useState, type FocusEvent, type KeyboardEvent } from 'react';
import { createPortal, flushSync } from 'react-dom';
import { describeIgnored, findLeniently } from '#core/search/findLeniently.ts';
import { engine } from '#engine/editorEngine.ts';
import { applyAddition } from '../../commands/applyAddition.ts';
import { focusDropped } from '../../commands/focusNewElement.ts';
import { currentDesign, useEditor } from '../../state/store.ts';
import { ElementIcon } from '../../ui/ElementIcon.tsx';
import { FoldMark, useOpenFolds } from '../../ui/Fold.tsx';
import { useOpenDialogs } from '../../ui/openDialogs.ts';
import { paletteTestId } from '../../ui/testIds.ts';
import { useRovingFocus, type RovingFocus } from '../../ui/useRovingFocus.ts';
import { useGesture } from '../editing/gesture.ts';
import { defaultDropTarget } from './defaultDropTarget.ts';
import { FOLDS, paletteGroups } from './paletteGroups.ts';
import { searchPalette, type FoundItem } from './searchPalette.ts';
import { useGhost, usePaletteDrag } from './usePaletteDrag.ts';

const GROUPS = paletteGroups(engine.palette);

/** Everything that can be added: drag an item onto the diagram, or click it to add it at the default location. One tab stop. */
export function Palette() {
  const [search, setSearch] = useState('');
  const [open, setOpen] = useOpenFolds(FOLDS);
  const found = search.trim() === '' ? undefined : findLeniently(search, (text) => searchPalette(engine.palette, text));
  const groups = GROUPS.map((group) =>
    group.fold === undefined || open.includes(group.fold) ? group : { ...group, items: [] },
  );
  const roving = useRovingFocus(
    found?.matches.map(({ id }) => id) ??
      groups.flatMap(({ title, fold, items }) => [...(fold ? [title] : []), ...items.map(({ id }) => id)]),
  );
  const list = (items: readonly FoundItem[]) => (
    <ul className={`grid gap-1 empty:hidden max-sm:flex ${found ? '' : 'grid-cols-2'}`}>
      {items.map((item) => (
        <li key={item.id} className="min-w-0">
          <PaletteButton item={item} roving={roving.item(item.id)} />
        </li>
      ))}
    </ul>
  );
  const input = useRef<HTMLInputElement>(null);
  const toolbar = useRef<HTMLDivElement>(null);
  const onSearchKey = (event: KeyboardEvent): void => {
    const first = toolbar.current?.querySelector('button');
    if (event.key === 'ArrowDown') first?.focus();
    else if (event.key === 'Enter' && search !== '' && !event.repeat) first?.click();
    else if (event.key === 'Escape' && search !== '') setSearch('');
    else return;
    event.preventDefault();
  };
  const onItemKey = (event: KeyboardEvent<HTMLElement>): void => {
    roving.group.onKeyDown(event);
    const isInTopRow = event.key === 'ArrowUp' && document.activeElement === event.target;
    if (isInTopRow && !event.repeat) input.current?.focus();
  };
  return (
    <Tooltip.Provider delayDuration={600} skipDelayDuration={200}>
      <div className="sticky top-0 z-10 bg-surface p-1.5 max-sm:hidden">
        <input
          ref={input}
          type="search"
          aria-label="Search the palette"
          placeholder="Search"
          autoComplete="off"
          spellCheck={false}
          tabIndex={search === '' ? -1 : 0}
          value={search}
          onChange={(event) => setSearch(event.target.value)}
          onKeyDown={onSearchKey}
          className="h-7 w-full rounded-md border border-line-strong bg-surface px-2 text-xs text-ink placeholder:text-faint"
        />
      </div>
      {found && (
        <output className="block px-2.5 pb-1.5 text-xs text-muted empty:hidden">
          {found.matches.length === 0 ? 'No matching elements.' : describeIgnored(found)}
        </output>
      )}
      <div
        ref={toolbar}
        role="toolbar"
        aria-label="Available elements"
        aria-orientation="vertical"
        className="flex flex-col px-1.5 pb-1"
        tabIndex={-1}
        onFocus={roving.group.onFocus}
        onKeyDown={onItemKey}
      >
        {found
          ? list(found.matches)
          : groups.map(({ title, fold, items }) => (
              <section
                key={title}
                aria-label={title}
                className="scroll-mt-10 gap-1 has-[li]:pb-1.5 max-sm:flex max-sm:pb-0!"
              >
                {fold === undefined ? (
                  <h2 className="px-0.5 pb-0.5 text-[0.6875rem] font-semibold text-muted max-sm:hidden">{title}</h2>
                ) : (
                  <button
                    type="button"
                    aria-expanded={items.length > 0}
                    onClick={({ currentTarget }) => {
                      flushSync(() => setOpen(fold, items.length === 0));
                      currentTarget.parentElement?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
                    }}
                    {...roving.item(title)}
                    className="flex min-h-6 w-full scroll-mt-14 items-center gap-0.5 rounded text-left text-[0.6875rem] font-semibold text-muted hover:text-ink"
                  >
                    <FoldMark className={items.length > 0 ? 'rotate-90' : ''} />
                    {title}
                  </button>
                )}
                {list(items)}
              </section>
            ))}
      </div>
      <DragGhost />
    </Tooltip.Provider>
  );
}

function PaletteButton({
  item,
  roving,
}: {
  readonly item: FoundItem;
  readonly roving: ReturnType<RovingFocus['item']>;
}) {
  const [isOpen, setOpen] = useState(false);
  // Behind a dialog, the tooltip would take the Esc that is meant for the dialog.
  const isBehindDialog = useOpenDialogs(({ count }) => isOpen && count > 0);
  if (isBehindDialog) setOpen(false);
  const drag = usePaletteDrag(item);
  const isDragging = useGhost((state) => state.ghost !== undefined);
  const add = ({ detail }: { readonly detail: number }): void => {
    if (drag.wasDragged()) return;
    const isAdded = applyAddition(defaultDropTarget(currentDesign(), item.id, useEditor.getState().selection), item.id);
    // The keyboard stays in the palette, for the next item.
    if (isAdded && detail > 0) focusDropped();
  };
  return (
    // Closing on a click must not delay the diagram. Opening is not deferred, because Radix ignores a close before it.
    <Tooltip.Root open={isOpen} onOpenChange={(open) => (open ? setOpen(true) : startTransition(() => setOpen(false)))}>
      <Tooltip.Trigger asChild onFocus={ignoreTap}>
        <button
          type="button"
          data-test={paletteTestId(item.id)}
          onClick={add}
          {...drag.handlers}
          {...roving}
          className="flex h-full min-h-8.5 w-full scroll-mt-14 touch-pan-y items-center gap-1 rounded-md border border-line bg-surface pr-0.5 pl-1 text-left text-xs leading-tight lg:text-[0.6875rem] text-ink transition-colors select-none hover:border-line-strong hover:bg-hover active:cursor-grabbing max-lg:min-h-11"
        >
          <ElementIcon name={item.icon} className="text-accent" />
          <span className="min-w-0">
            {item.label}
            {item.field !== undefined && <span className="block text-muted">{item.field}</span>}
          </span>
        </button>
      </Tooltip.Trigger>
      <Tooltip.Portal>
        <Tooltip.Content
          side="right"
          sideOffset={8}
          collisionPadding={8}
          className={`${isDragging ? 'hidden' : ''} z-50 max-w-[min(16rem,var(--radix-tooltip-content-available-width))] rounded-md border border-line bg-raised px-2.5 py-1.5 text-xs text-ink shadow-raised`}
        >
          {item.hint}
        </Tooltip.Content>
      </Tooltip.Portal>
    </Tooltip.Root>
  );
}

/** A tap focuses the button, which would show its tooltip for a moment. */
function ignoreTap(event: FocusEvent): void {
  if (!event.currentTarget.matches(':focus-visible')) event.preventDefault();
}

/** The palette item that follows the pointer during a drag. It is red where the drop is refused; the diagram shows why. */
function DragGhost() {
  const ghost = useGhost((state) => state.ghost);
  const isRefused = useGesture((state) => state.over?.ok === false);
  if (!ghost) return null;
  return createPortal(
    <div
      aria-hidden="true"
      className="pointer-events-none fixed top-0 left-0 z-50 max-w-72"
      style={{ transform: `translate(${ghost.x + 10}px, ${ghost.y + 8}px)` }}
    >
      <div
        className={`inline-flex items-center gap-1.5 rounded-md border bg-raised px-2 py-1 text-xs shadow-raised ${isRefused ? 'border-bad' : 'border-accent'}`}
      >
        <ElementIcon name={ghost.item.icon} className={isRefused ? 'text-bad' : 'text-accent'} />
        {ghost.item.label}
      </div>
    </div>,
    document.body,
  );
}
