import { useEffect, useState, type RefObject } from 'react';

/** More of it than this is not to be covered. */
const MAX_COVERED = 0.25;

/**
 * True as soon as the card, shown for `occasion`, lies over a good part of what has the focus (WCAG 2.2, 2.4.11 and 2.4.12); it
 * is to be shown elsewhere then, and stays there for that occasion.
 */
export function useCoversFocus(card: RefObject<HTMLElement | null>, occasion: number | undefined): boolean {
  const [coveredAt, setCoveredAt] = useState<number>();
  useEffect(() => {
    if (occasion === undefined) return undefined;
    const look = (): void => {
      const focused = document.activeElement;
      if (!card.current || !focused || focused === document.body || card.current.contains(focused)) return;
      if (coveredShare(focused.getBoundingClientRect(), card.current.getBoundingClientRect()) > MAX_COVERED)
        setCoveredAt(occasion);
    };
    look();
    addEventListener('focusin', look);
    return () => removeEventListener('focusin', look);
  }, [card, occasion]);
  return occasion !== undefined && coveredAt === occasion;
}

/** How much of a box another one lies over, from 0 to 1. */
function coveredShare(box: DOMRect, cover: DOMRect): number {
  const width = Math.min(box.right, cover.right) - Math.max(box.left, cover.left);
  const height = Math.min(box.bottom, cover.bottom) - Math.max(box.top, cover.top);
  return width > 0 && height > 0 ? (width * height) / (box.width * box.height) : 0;
}
