import { useEffect, useId, useRef, useState, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import type { ElementBase } from '../../core/model/element.ts';
import { endRenaming } from '../state/elementUi.ts';
import { validateName } from '../state/validateName.ts';

/** Pixels that the text and its distance from the box take. */
const HEIGHT = 34;
const GAP = 4;

/** Says below a text box why its text cannot be taken; above it where the window ends. Rows and boxes would cut it off. */
function ValidationError({
  id,
  box,
  children,
}: {
  readonly id: string;
  readonly box: DOMRect;
  readonly children: ReactNode;
}) {
  const isLow = box.bottom + HEIGHT > innerHeight;
  return createPortal(
    <p
      id={id}
      role="alert"
      style={{ left: box.left, top: isLow ? box.top - HEIGHT : box.bottom + GAP }}
      className="pointer-events-none fixed z-50 rounded-md border border-bad bg-raised px-2 py-1 text-xs font-medium text-bad shadow-raised"
    >
      {children}
    </p>,
    document.fullscreenElement ?? document.querySelector('main') ?? document.body,
  );
}

/**
 * A text box in the place of a name: Enter takes it, Esc leaves it, going elsewhere takes it too. `onDone` is to give the
 * focus back; who has gone to another field or menu keeps it there.
 */
export function RenameBox({ element, onDone }: { readonly element: ElementBase; readonly onDone: () => void }) {
  const box = useRef<HTMLInputElement>(null);
  const isOver = useRef(false);
  const refusalId = useId();
  const [refused, setRefused] = useState<{ readonly why: string; readonly box: DOMRect }>();
  useEffect(() => {
    const take = (): void => {
      box.current?.focus();
      box.current?.select();
    };
    // What is typed next belongs into the box: outside of it letters are commands.
    if (!document.activeElement?.closest('[role="menu"]')) {
      take();
      return undefined;
    }
    // The menu that asked for the text box gives the focus back when it closes; the box wants it after that.
    const frame = requestAnimationFrame(take);
    return () => cancelAnimationFrame(frame);
  }, []);
  const end = (name: string | undefined, goesTo: EventTarget | null = null): void => {
    if (isOver.current) return;
    isOver.current = true;
    endRenaming(element.id, name);
    if (goesTo === null) onDone();
  };
  useEffect(() => {
    // What was typed is not lost with the page.
    const keep = (): void => end(box.current?.value);
    addEventListener('pagehide', keep);
    document.addEventListener('visibilitychange', keep);
    return () => {
      removeEventListener('pagehide', keep);
      document.removeEventListener('visibilitychange', keep);
    };
  });
  return (
    <>
      <input
        ref={box}
        aria-label={`New name for ${element.name}`}
        aria-invalid={refused !== undefined || undefined}
        aria-describedby={refused && refusalId}
        defaultValue={element.name}
        autoComplete="off"
        spellCheck={false}
        className="min-h-6 w-full min-w-0 rounded-sm border border-accent bg-surface px-1 text-sm text-ink aria-invalid:border-bad"
        onChange={({ currentTarget }) => {
          const why = validateName(currentTarget.value);
          setRefused(why === undefined ? undefined : { why, box: currentTarget.getBoundingClientRect() });
        }}
        onBlur={(event) => end(event.currentTarget.value, event.relatedTarget)}
        onKeyDown={(event) => {
          event.stopPropagation();
          // Enter and Esc may belong to what an input method is composing; Enter is still held that has opened the box.
          if (event.nativeEvent.isComposing || event.repeat) return;
          if (event.key === 'Enter' && !refused) end(event.currentTarget.value);
          if (event.key === 'Escape') end(undefined);
        }}
        onPointerDown={(event) => event.stopPropagation()}
        onDoubleClick={(event) => event.stopPropagation()}
      />
      {refused && (
        <ValidationError id={refusalId} box={refused.box}>
          {refused.why}
        </ValidationError>
      )}
    </>
  );
}
