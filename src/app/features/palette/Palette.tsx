import { Tooltip } from 'radix-ui';
import { startTransition, useRef, useState, type FocusEvent, type KeyboardEvent } from 'react';
import { createPortal } from 'react-dom';
import type { PaletteItem } from '#core/edits/verdict.ts';
import { engine } from '#engine/editorEngine.ts';
import { applyAddition } from '../../commands/applyAddition.ts';
import { focusDropped } from '../../commands/focusNewElement.ts';
import { currentDesign, useEditor } from '../../state/store.ts';
import { ElementIcon } from '../../ui/ElementIcon.tsx';
import { useOpenDialogs } from '../../ui/openDialogs.ts';
import { paletteTestId } from '../../ui/testIds.ts';
import { useRovingFocus, type RovingFocus } from '../../ui/useRovingFocus.ts';
import { useGesture } from '../editing/gesture.ts';
import { defaultDropTarget } from './defaultDropTarget.ts';
import { searchPalette } from './searchPalette.ts';
import { useGhost, usePaletteDrag } from './usePaletteDrag.ts';

/** These items are told apart by their icons, so a wide page shows them without labels to save room. */
const SHOWN_AS_ICONS: PaletteItem['section'] = 'Boxes and frames';

/** Everything that can be added: drag an item onto the diagram, or click it to add it at the default location. One tab stop. */
export function Palette() {
  const [search, setSearch] = useState('');
  const items = searchPalette(engine.palette, search);
  const roving = useRovingFocus(items.map((item) => item.id));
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
      {items.length === 0 && <output className="block px-3 py-1 text-xs text-muted">No matching elements.</output>}
      <div
        ref={toolbar}
        role="toolbar"
        aria-label="Available elements"
        aria-orientation="vertical"
        className="flex flex-col gap-1.5 px-1.5 pb-2"
        tabIndex={-1}
        onFocus={roving.group.onFocus}
        onKeyDown={onItemKey}
      >
        {[...new Set(items.map((item) => item.section))].map((section) => (
          <section key={section} aria-label={section}>
            <h2 className="px-0.5 text-[0.6875rem] font-semibold text-muted">{section}</h2>
            <ul className="flex flex-wrap gap-0.5">
              {items
                .filter((item) => item.section === section)
                .map((item) => {
                  const isIcon = section === SHOWN_AS_ICONS && search === '';
                  return (
                    <li key={item.id} className={isIcon ? 'relative grow lg:basis-1/6' : 'grow'}>
                      <PaletteButton item={item} isIcon={isIcon} roving={roving.item(item.id)} />
                    </li>
                  );
                })}
            </ul>
          </section>
        ))}
      </div>
      <DragGhost />
    </Tooltip.Provider>
  );
}

function PaletteButton({
  item,
  isIcon,
  roving,
}: {
  readonly item: PaletteItem;
  readonly isIcon: boolean;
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
          className="flex min-h-6 w-full scroll-mt-14 touch-pan-y items-center gap-1 rounded-md border border-line bg-surface px-1 text-left text-xs leading-tight lg:text-[0.6875rem] text-ink transition-colors select-none hover:border-line-strong hover:bg-hover active:cursor-grabbing max-lg:min-h-11"
        >
          <ElementIcon name={item.icon} className={isIcon ? 'text-accent lg:mx-auto' : 'text-accent'} />
          <span className={isIcon ? 'min-w-0 lg:sr-only' : 'min-w-0'}>{item.label}</span>
        </button>
      </Tooltip.Trigger>
      <Tooltip.Portal>
        <Tooltip.Content
          side="right"
          sideOffset={8}
          collisionPadding={8}
          className={`${isDragging ? 'hidden' : ''} z-50 max-w-[min(16rem,var(--radix-tooltip-content-available-width))] rounded-md border border-line bg-raised px-2.5 py-1.5 text-xs text-ink shadow-raised`}
        >
          {isIcon && <strong className="block">{item.label}</strong>}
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
