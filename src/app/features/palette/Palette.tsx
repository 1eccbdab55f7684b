import { Tooltip } from 'radix-ui';
import { createPortal } from 'react-dom';
import type { PaletteItem } from '../../../core/edits/verdict.ts';
import { engine } from '../../../engine/editorEngine.ts';
import { applyAddition } from '../../commands/applyAddition.ts';
import { currentDesign, useEditor } from '../../state/store.ts';
import { ElementIcon } from '../../ui/ElementIcon.tsx';
import { paletteTestId } from '../../ui/testIds.ts';
import { useRovingFocus, type RovingFocus } from '../../ui/useRovingFocus.ts';
import { useGesture } from '../canvas/gestures/gesture.ts';
import { defaultDropTarget } from './defaultDropTarget.ts';
import { useGhost, usePaletteDrag } from './usePaletteDrag.ts';

const ITEM_IDS = engine.palette.map((item) => item.id);
const SECTIONS = [...new Set(engine.palette.map((item) => item.section))];

/** Everything that can be added: drag it onto the canvas, or click it to put it into the best place. One stop of the tab key. */
export function Palette() {
  const roving = useRovingFocus(ITEM_IDS);
  return (
    <Tooltip.Provider delayDuration={600} skipDelayDuration={200}>
      <div
        role="toolbar"
        aria-label="Available elements"
        aria-orientation="vertical"
        className="flex flex-col gap-3 p-2.5 pb-4"
        {...roving.group}
      >
        {SECTIONS.map((section) => (
          <section key={section} aria-label={section}>
            <h2 className="px-1.5 pb-1 text-xs font-semibold text-muted">{section}</h2>
            <ul className="grid grid-cols-[repeat(auto-fill,minmax(6.4rem,1fr))] gap-1">
              {engine.palette
                .filter((item) => item.section === section)
                .map((item) => (
                  <li key={item.id}>
                    <PaletteButton item={item} roving={roving.item(item.id)} />
                  </li>
                ))}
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
  roving,
}: {
  readonly item: PaletteItem;
  readonly roving: ReturnType<RovingFocus['item']>;
}) {
  const drag = usePaletteDrag(item);
  const isDragging = useGhost((state) => state.ghost !== undefined);
  const add = (): void => {
    if (drag.wasDragged()) return;
    applyAddition(defaultDropTarget(currentDesign(), item.id, useEditor.getState().selection));
  };
  return (
    <Tooltip.Root>
      <Tooltip.Trigger asChild>
        <button
          type="button"
          data-test={paletteTestId(item.id)}
          onClick={add}
          {...drag.handlers}
          {...roving}
          className="flex min-h-8 w-full touch-pan-y items-center gap-1.5 rounded-md border border-line bg-surface px-1.5 py-1 text-left text-xs leading-tight text-ink transition-colors select-none hover:border-line-strong hover:bg-hover active:cursor-grabbing max-lg:min-h-11"
        >
          <ElementIcon name={item.icon} className="text-accent" />
          <span className="min-w-0">{item.label}</span>
        </button>
      </Tooltip.Trigger>
      <Tooltip.Portal>
        <Tooltip.Content
          side="right"
          sideOffset={8}
          collisionPadding={8}
          className={`${isDragging ? 'hidden' : ''} z-50 max-w-64 rounded-md border border-line bg-raised px-2.5 py-1.5 text-xs text-ink shadow-raised`}
        >
          {item.hint}
        </Tooltip.Content>
      </Tooltip.Portal>
    </Tooltip.Root>
  );
}

/** The palette item under the pointer while it is dragged, red where nothing takes it; the canvas says why. */
function DragGhost() {
  const ghost = useGhost((state) => state.ghost);
  const isRefused = useGesture((state) => state.gesture?.over?.ok === false);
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
