import { useEffect, useRef, type RefObject } from 'react';

/** The dialog gives the focus to its first button when it opens; this moves it on, also to a row that came later. */
export function useInitialFocus(isWanted: boolean): RefObject<HTMLButtonElement | null> {
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (!isWanted) return undefined;
    const frame = requestAnimationFrame(() => button.current?.focus());
    return () => cancelAnimationFrame(frame);
  }, [isWanted]);
  return button;
}
