import { useSyncExternalStore } from 'react';

const wide = matchMedia('(min-width: 64rem)');

// Blur the focused field before the layout changes, because an unmounted field would lose its uncommitted text.
wide.addEventListener('change', () => {
  const { activeElement } = document;
  if (activeElement instanceof HTMLInputElement && activeElement.matches('main input:not(dialog *)'))
    activeElement.blur();
});

/** True while the screen has room for three columns. */
export function useWide(): boolean {
  return useSyncExternalStore((onStoreChange) => {
    wide.addEventListener('change', onStoreChange);
    return () => wide.removeEventListener('change', onStoreChange);
  }, isWide);
}

/** Like `useWide`, for code outside components. */
export function isWide(): boolean {
  return wide.matches;
}

/** True for a window that has too little height for both a whole diagram and a panel. */
export function isLowWindow(): boolean {
  return isWide() && innerHeight < 800;
}
