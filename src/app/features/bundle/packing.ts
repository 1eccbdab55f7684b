import type { BundleProgress } from '#bundle/printBundle.ts';
import { createStore } from '../../ui/createStore.ts';

/** The progress of the bundle that is being packed for download, if any. */
export const usePacking = createStore<{ readonly progress: BundleProgress | undefined }>(() => ({
  progress: undefined,
}));

export function setPackingProgress(progress: BundleProgress | undefined): void {
  usePacking.setState({ progress });
}
