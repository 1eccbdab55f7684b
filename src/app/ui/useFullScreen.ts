import { useSyncExternalStore } from 'react';

export function useFullScreen(): boolean {
  // The property is undefined in a browser without the Fullscreen API.
  return useSyncExternalStore(onChange, () => Boolean(document.fullscreenElement));
}

function onChange(onStoreChange: () => void): () => void {
  document.addEventListener('fullscreenchange', onStoreChange);
  return () => document.removeEventListener('fullscreenchange', onStoreChange);
}
