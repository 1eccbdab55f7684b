import { useSyncExternalStore } from 'react';

const wide = matchMedia('(min-width: 64rem)');

// Fields go away with their columns, and one that is only taken away does not keep what was typed into it.
wide.addEventListener('change', () => {
  const { activeElement } = document;
  if (activeElement instanceof HTMLInputElement && activeElement.matches('main input:not(dialog *)'))
    activeElement.blur();
});

/** True while the screen has room for three columns. */
export function useWide(): boolean {
  return useSyncExternalStore((tell) => {
    wide.addEventListener('change', tell);
    return () => wide.removeEventListener('change', tell);
  }, isWide);
}

/** The same for code that is no component. */
export function isWide(): boolean {
  return wide.matches;
}
