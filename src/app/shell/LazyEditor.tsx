import { lazyWithPreload } from '../components/lazyWithPreload.tsx';
import { Skeleton } from '../ui/Skeleton.tsx';
import { preloadEditorParts } from './lazyEditorParts.tsx';

/** Where a design is worked on: everything but the start page and the frame around it. */
export const Editor = lazyWithPreload(
  () => import('./Editor.tsx').then((module) => module.Editor),
  <Skeleton label="Loading the editor" />,
);

/** Fetches what comes after the start page, so that it is there when it is wanted. */
export async function preloadEditor(): Promise<void> {
  await Promise.all([Editor.fetch(), prepareLayout()]);
  // A part that cannot be fetched reports this in its own place.
  preloadEditorParts().catch(() => undefined);
}

async function prepareLayout(): Promise<void> {
  const { layoutService } = await import('../../platform/layout/layoutService.ts');
  layoutService.prepare();
}
