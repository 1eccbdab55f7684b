import { registerWorker } from '#platform/offline/registerWorker.ts';
import { whenIdle } from '#platform/whenIdle.ts';
import { hasUnsavedChanges } from './pendingWrites.ts';
import { saveNow } from './saving.ts';
import { notify } from './store.ts';
import { createStore } from '../ui/createStore.ts';

interface UpdateState {
  /** Activates the newer build. Undefined if there is none. */
  readonly activate: (() => void) | undefined;
  /** True if a newer build is already active while this page still runs the old one. */
  readonly isReplaced: boolean;
  readonly isPutOff: boolean;
}

let isAskedFor = false;
let isWatching = false;

/** Whether a newer build of the app is waiting to be activated. */
export const useUpdate = createStore<UpdateState>(() => ({ activate: undefined, isReplaced: false, isPutOff: false }));

/** Fills the offline cache after a pause in milliseconds, because it downloads the whole app. Returns a function that cancels this. */
export function cacheWhenIdle(pause: number): () => void {
  return whenIdle(pause, watchForUpdates);
}

/** Registers the service worker for offline use, and reports a newer build. It never reloads without being asked. */
export function watchForUpdates(): void {
  // The files of the dev server change constantly, so only a production build is cached.
  if (isWatching || !import.meta.env.PROD) return;
  isWatching = true;
  // Without service workers the app still works, but only online.
  registerWorker({
    onWaiting: (activate) => useUpdate.setState({ activate, isPutOff: false }),
    onReplaced: () => {
      if (isAskedFor) location.reload();
      else useUpdate.setState({ isReplaced: true, isPutOff: false });
    },
  }).catch(() => undefined);
}

/** Saves pending changes and loads the newer build, unless that would lose data. */
export async function updateNow(): Promise<void> {
  const { activate, isReplaced } = useUpdate.getState();
  await saveNow();
  if (hasUnsavedChanges()) return notify('Your latest changes are not saved. Save the design to a file first.', 'bad');
  isAskedFor = true;
  if (isReplaced) location.reload();
  else activate?.();
}

/** Dismisses the update banner until the next page load. */
export function updateLater(): void {
  useUpdate.setState({ isPutOff: true });
}
