import { startTransition, useEffect, useState } from 'react';
import type { StoreApi } from 'zustand';
import { afterDiagram } from './afterDiagram.ts';

/** The state of a store, for a part of the page that must not delay the diagram. It changes after the diagram's frame. */
export function useAfterDiagram<State>(store: StoreApi<State>): State {
  const [shown, setShown] = useState(store.getState);
  useEffect(() => {
    let cancel: (() => void) | undefined;
    const show = (): void => {
      cancel = undefined;
      startTransition(() => setShown(store.getState()));
    };
    show();
    const unsubscribe = store.subscribe(() => (cancel ??= afterDiagram(show)));
    return () => {
      unsubscribe();
      cancel?.();
    };
  }, [store]);
  return shown;
}
