import { useEffect } from 'react';
import { lazyWithPreload } from '../../components/lazyWithPreload.tsx';
import { checkSavedDesigns, useHasSavedDesigns } from '../../state/hasSavedDesigns.ts';
import { useEditor } from '../../state/store.ts';

const SavedDesigns = lazyWithPreload(() => import('./SavedDesigns.tsx').then((module) => module.SavedDesigns));

/** The designs in this browser, if there are any. */
export function LazySavedDesigns() {
  const isAny = useHasSavedDesigns((state) => state.isAny);
  const designId = useEditor((state) => state.designId);
  useEffect(() => void checkSavedDesigns(), [designId]);
  return isAny ? <SavedDesigns /> : null;
}
