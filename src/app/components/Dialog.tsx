import { X } from 'lucide-react';
import { useEffect, useId, useRef, useState, type ReactNode } from 'react';
import { focusLocation, returnFocus } from '../ui/focusLocation.ts';
import { IconButton } from '../ui/IconButton.tsx';
import { moveFocus } from '../ui/moveFocus.ts';
import { trackOpenDialog } from '../ui/openDialogs.ts';
import { Notices } from './Notices.tsx';

/**
 * A modal based on the native dialog element, which handles focus, Esc and the backdrop. It is open while mounted.
 * `data-autofocus` marks the element that gets the focus. After input in a field without `data-search`, a click beside the dialog no longer closes it.
 */
export function Dialog({
  title,
  wide = false,
  isText = false,
  isSteady = false,
  onClose,
  children,
}: {
  readonly title: string;
  /** Makes the dialog wider. With `table`, it takes nearly the whole width of a laptop screen. */
  readonly wide?: boolean | 'table';
  /** For a dialog that is mainly text. The text gets the focus, so that keys scroll it. */
  readonly isText?: boolean;
  /** For a dialog whose height changes with input. It is anchored at the top, so that controls do not move under the pointer. */
  readonly isSteady?: boolean;
  readonly onClose: () => void;
  readonly children: ReactNode;
}) {
  const dialog = useRef<HTMLDialogElement>(null);
  const titleId = useId();
  const [hasInput, setHasInput] = useState(false);
  useEffect(trackOpenDialog, []);
  useEffect(() => {
    const element = dialog.current;
    if (!element) return undefined;
    const before = focusLocation();
    if (!element.open) element.showModal();
    // showModal() moves the focus to the first button, whatever had it before.
    element.querySelector<HTMLElement>('[data-autofocus]')?.focus();
    return () => {
      // Closing also makes the browser restore the focus.
      moveFocus(() => element.close());
      returnFocus(before);
    };
  }, []);
  return (
    <dialog
      ref={dialog}
      aria-labelledby={titleId}
      onCancel={(event) => {
        event.preventDefault();
        onClose();
      }}
      onClose={(event) => {
        // Browsers close a dialog without asking if Esc is pressed again before anything else is done.
        if (event.currentTarget.isConnected) onClose();
      }}
      onInput={({ target }) => {
        if (!(target instanceof Element && target.matches('[data-search]'))) setHasInput(true);
      }}
      closedby={hasInput ? 'closerequest' : 'any'}
      className={`m-auto ${isSteady ? 'mt-[max(7vh,50vh-27rem)]' : ''} max-h-[min(86vh,54rem)] ${wide === 'table' ? 'w-[min(96vw,80rem)]' : wide ? 'w-[min(94vw,56rem)]' : 'w-[min(94vw,34rem)]'} overflow-hidden rounded-xl border border-line bg-raised p-0 text-ink shadow-raised`}
    >
      <div className="flex max-h-[min(86vh,54rem)] flex-col">
        <div className="flex items-center gap-3 border-b border-line py-2 pr-2 pl-4">
          <h2 id={titleId} className="flex-1 text-sm font-semibold">
            {title}
          </h2>
          <IconButton icon={X} label="Close" onClick={onClose} />
        </div>
        <div
          {...(isText ? { role: 'region', 'aria-labelledby': titleId, tabIndex: 0, 'data-autofocus': true } : {})}
          className="min-h-0 flex-1 scroll-pb-16 overflow-y-auto p-4 focus-visible:-outline-offset-2"
        >
          {children}
        </div>
        <Notices place="dialog" />
      </div>
    </dialog>
  );
}
