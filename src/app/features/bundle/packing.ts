import type { BundleProgress } from '#bundle/printBundle.ts';
import { createStore } from '../../ui/createStore.ts';

/** Work on a bundle that is under way. */
export interface BundleWork {
  readonly progress: BundleProgress;
  readonly cancel: () => void;
}

/** The bundle that is being packed for download, if any. */
export const usePacking = createStore<{ readonly work: BundleWork | undefined }>(() => ({ work: undefined }));
