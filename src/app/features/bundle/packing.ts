import { create } from 'zustand';
import type { BundleProgress } from '../../../bundle/printBundle.ts';

/** How far the bundle is that is being packed for a download; undefined while none is. */
export const usePacking = create<{ readonly progress: BundleProgress | undefined }>(() => ({ progress: undefined }));

/** Tells how far it is. */
export function setPackingProgress(progress: BundleProgress | undefined): void {
  usePacking.setState({ progress });
}
