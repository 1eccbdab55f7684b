import { readPreference, savePreference } from '#platform/persistence/preferences.ts';
import { createStore } from './createStore.ts';

/** Whether keys without Ctrl or Alt are shortcuts. Users of speech input can trigger them by accident (WCAG 2.2, 2.1.4). */
export type SingleKeys = 'on' | 'off';

const KEY = 'quorate-single-keys';

const useKeys = createStore<{ readonly choice: SingleKeys }>(() => ({ choice: readPreference(KEY, ['off'], 'on') }));

export function useSingleKeys(): SingleKeys {
  return useKeys((state) => state.choice);
}

export function chooseSingleKeys(choice: SingleKeys): void {
  useKeys.setState({ choice });
  savePreference(KEY, choice);
}

export function areSingleKeysEnabled(): boolean {
  return useKeys.getState().choice === 'on';
}
