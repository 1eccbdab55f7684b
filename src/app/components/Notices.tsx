import { CircleAlert, CircleCheck, Undo2, X } from 'lucide-react';
import { useCallback, useEffect, useRef, useState } from 'react';
import { useShownEditor } from '../state/shownEditor.ts';
import { undoStep, type Notice } from '../state/store.ts';
import { Button } from '../ui/Button.tsx';
import { focusLocation, returnFocus, type FocusLocation } from '../ui/focusLocation.ts';
import { IconButton } from '../ui/IconButton.tsx';
import { useOpenDialogs } from '../ui/openDialogs.ts';
import { testIds } from '../ui/testIds.ts';
import { toPastTense } from '../ui/toPastTense.ts';
import { useFullScreen } from '../ui/useFullScreen.ts';
import { createStore } from '../ui/createStore.ts';

/** How long a notice is shown, in milliseconds. Errors stay longer. */
const SHOWN = { good: 5_000, bad: 12_000 };
/** A long notice stays until it can be read, at this many milliseconds per character. */
const PER_CHARACTER = 70;

/** The serial number of the notice whose display time has expired. */
const useGone = createStore<{ readonly serial: number }>(() => ({ serial: 0 }));

/** Where notices are shown: in the free part of the status bar, at the bottom of a page, in a dialog, or over the full-screen diagram. */
type Place = 'status bar' | 'page' | 'dialog' | 'figure';

/** A notice has at most two lines, and these places have room for them without covering a control. */
const POSITIONS: Readonly<Record<Place, string>> = {
  'status bar': 'flex-1 self-stretch',
  page: '',
  dialog: 'inset-x-0 bottom-0 [@media(min-height:40rem)]:fixed',
  // The current finding occupies the bottom edge.
  figure: 'absolute inset-x-3 top-3',
};

/**
 * Shows the latest notice briefly and announces it to screen readers. Dialogs and the full-screen diagram make the page inert, so they show notices
 * themselves.
 */
export function Notices({ place = 'page' }: { readonly place?: Place }) {
  const notice = useShownEditor((state) => state.notice);
  const gone = useGone((state) => state.serial);
  const isReady = useIsReady(place);
  const shown = isReady && notice !== undefined && gone !== notice.serial ? notice : undefined;
  return (
    <div
      data-test={testIds.status}
      data-notice={shown && ''}
      className={`pointer-events-none z-40 flex min-w-0 justify-center whitespace-normal text-ink ${POSITIONS[place]}`}
    >
      <NoticeCard notice={shown} place={place} />
    </div>
  );
}

/** True once the live region is ready for text. Many screen readers ignore text that is mounted together with its live region. */
function useIsReady(place: Place): boolean {
  const isBehindDialog = useOpenDialogs(({ count }) => count > 0);
  const isFull = useFullScreen();
  const isReached = isBehindDialog ? place === 'dialog' : isFull === (place === 'figure');
  const [isReady, setReady] = useState(false);
  useEffect(() => {
    if (!isReached) return undefined;
    const frame = requestAnimationFrame(() => setReady(true));
    return () => {
      cancelAnimationFrame(frame);
      setReady(false);
    };
  }, [isReached]);
  return isReady && isReached;
}

/**
 * A notice. It stays while its list is open or its buttons are hovered or focused, then restores the focus. Clicks on its text pass through, except in a dialog, which
 * they would close.
 */
function NoticeCard({ notice, place }: { readonly notice: Notice | undefined; readonly place: Place }) {
  const isInDialog = place === 'dialog';
  const card = useRef<HTMLDivElement>(null);
  const [isCut, setCut] = useState(false);
  const measure = useCallback((text: HTMLElement) => {
    const observer = new ResizeObserver(() => setCut(text.scrollHeight > text.clientHeight + 2));
    observer.observe(text);
    return () => observer.disconnect();
  }, []);
  // A flag would not change if the pointer enters and leaves between two renders.
  const [pointerExits, setPointerExits] = useState(0);
  const [hasFocus, setHasFocus] = useState(false);
  const [expandedSerial, setExpandedSerial] = useState<number>();
  const before = useRef<FocusLocation>(undefined);
  const isLastStep = useShownEditor(({ history, readOnly }) => {
    const last = history.past.at(-1);
    return !readOnly && last !== undefined && notice?.text.startsWith(toPastTense(last.label)) === true;
  });
  const { serial, mood = 'good' } = notice ?? {};
  const details = notice ? [...(isCut ? [notice.text] : []), ...(notice.details ?? [])] : [];
  const isExpanded = serial !== undefined && serial === expandedSerial;
  const duration = Math.max(SHOWN[mood], (notice?.text.length ?? 0) * PER_CHARACTER);
  useEffect(() => {
    if (serial === undefined || isExpanded) return undefined;
    // The state only restarts the timer. It can lag behind the pointer, and a focused button fires no blur event when it is removed.
    const timer = setTimeout(() => {
      if (!card.current?.matches(':hover, :focus-within')) useGone.setState({ serial });
    }, duration);
    return () => clearTimeout(timer);
  }, [serial, duration, isExpanded, pointerExits, hasFocus]);
  /** Restores the focus, because the clicked button is about to be removed. */
  const leave = (act: () => void) => () => {
    if (hasFocus && before.current) returnFocus(before.current);
    act();
  };
  const Icon = mood === 'bad' ? CircleAlert : CircleCheck;
  return (
    <div
      ref={card}
      onPointerLeave={() => setPointerExits((count) => count + 1)}
      onFocus={({ relatedTarget }) => {
        if (relatedTarget instanceof Element && !relatedTarget.closest(`[data-test="${testIds.status}"]`))
          before.current = focusLocation(relatedTarget);
        setHasFocus(true);
      }}
      onBlur={() => setHasFocus(false)}
      className={
        notice
          ? `relative flex max-w-3xl items-center gap-1.5 pr-1 pl-2.5 text-xs leading-[0.8125rem] max-sm:w-full [&_button]:pointer-events-auto [&_button]:shrink-0 ${place === 'status bar' ? (mood === 'bad' ? 'bg-bad-soft' : 'bg-sunken') : 'rounded-md border border-line-strong bg-raised py-0.5'} ${isInDialog ? 'pointer-events-auto' : ''}`
          : ''
      }
    >
      {notice && (
        <Icon aria-hidden="true" size={16} className={`shrink-0 ${mood === 'bad' ? 'text-bad' : 'text-good'}`} />
      )}
      <div role="status" className="min-w-0 flex-1 break-words">
        {notice && (
          <span key={serial} ref={measure} className="line-clamp-2">
            {notice.text}
          </span>
        )}
      </div>
      {details.length > 0 && (
        <Button
          look="word"
          size="small"
          aria-expanded={isExpanded}
          onClick={() => setExpandedSerial(isExpanded ? undefined : serial)}
        >
          Show all
        </Button>
      )}
      {isExpanded && (
        <ul
          aria-label={notice?.details?.length ? 'All changes' : 'Whole message'}
          // A scrollable region must be reachable by keyboard.
          tabIndex={0}
          className={`pointer-events-auto absolute inset-x-0 max-h-[50vh] overflow-y-auto rounded-md border border-line-strong bg-raised px-3 py-2 break-words shadow-raised text-sm leading-snug ${place === 'figure' ? 'top-full mt-1' : 'bottom-full mb-1'}`}
        >
          {details.map((line, at) => (
            <li key={`${at} ${line}`}>{line}</li>
          ))}
        </ul>
      )}
      {notice && !isInDialog && isLastStep && (
        <Button look="word" size="small" onClick={leave(undoStep)}>
          <Undo2 aria-hidden="true" size={14} /> Undo
        </Button>
      )}
      {notice?.action && (
        <Button look="word" size="small" onClick={leave(notice.action.run)}>
          {notice.action.label}
        </Button>
      )}
      {notice && (
        <IconButton
          icon={X}
          label="Dismiss"
          className="lg:size-6"
          onClick={leave(() => useGone.setState({ serial: notice.serial }))}
        />
      )}
    </div>
  );
}
