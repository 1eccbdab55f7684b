import { lazyWithPreload } from '../components/lazyWithPreload.tsx';
import { Skeleton } from '../ui/Skeleton.tsx';

/** A wide screen does not need its tabs for the first diagram. */
export const NarrowWorkspace = lazyWithPreload(
  () => import('./NarrowWorkspace.tsx').then((module) => module.NarrowWorkspace),
  <Skeleton label="Loading the editor" />,
);
