import { useEffect, useId, useRef, useState, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import type { ElementBase } from '#core/model/element.ts';
import { editedText } from '../state/editedText.ts';
import { useElementUi } from '../state/elementUi.ts';
import { isMenuFocused } from '../ui/isTyping.ts';

/** The height of the message including its gap, in pixels. */
const HEIGHT = 34;
const GAP = 4;

/** Shows a validation message below a text box, or above it at the bottom of the window. Inside a row or box it would be clipped. */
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
 * An inline text box for renaming. Enter and blur commit; Esc cancels. `onDone` should restore the focus, unless the user has
 * moved it to another field or menu.
 */
export function RenameBox({ element, onDone }: { readonly element: ElementBase; readonly onDone: () => void }) {
  const box = useRef<HTMLInputElement>(null);
  const [renaming] = useState(() => useElementUi.getState().renaming);
  const [text, typed] = [editedText(element, renaming), renaming?.typed];
  const isOver = useRef(false);
  const refusalId = useId();
  const [refused, setRefused] = useState<{ readonly why: string; readonly box: DOMRect }>();
  useEffect(() => {
    const take = (): void => {
      box.current?.focus();
      box.current?.setSelectionRange(typed?.length ?? 0, box.current.value.length);
    };
    // Focus the box at once, so that it gets the next letter.
    if (!isMenuFocused()) {
      take();
      return undefined;
    }
    // The menu that opened the text box restores the focus when it closes, so focus the text box again afterward.
    const frame = requestAnimationFrame(take);
    return () => cancelAnimationFrame(frame);
  }, [typed]);
  const end = (name: string | undefined, goesTo: EventTarget | null = null): void => {
    if (isOver.current) return;
    isOver.current = true;
    text.end(name);
    if (goesTo === null) onDone();
  };
  useEffect(() => {
    // Commit the typed text when the page is closed.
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
        aria-label={text.label}
        aria-invalid={refused !== undefined || undefined}
        aria-describedby={refused && refusalId}
        defaultValue={typed ?? text.value}
        autoComplete="off"
        spellCheck={false}
        className="min-h-6 w-full min-w-0 rounded-sm border border-accent bg-surface px-1 text-sm text-ink aria-invalid:border-bad"
        onChange={({ currentTarget }) => {
          const why = text.validate(currentTarget.value);
          setRefused(why === undefined ? undefined : { why, box: currentTarget.getBoundingClientRect() });
        }}
        onBlur={(event) => end(event.currentTarget.value, event.relatedTarget)}
        onKeyDown={(event) => {
          event.stopPropagation();
          // Ignore the repeating Enter that opened the box.
          if (event.repeat) return;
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
