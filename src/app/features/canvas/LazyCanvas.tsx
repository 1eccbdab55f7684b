import { lazyWithPreload } from '../../components/lazyWithPreload.tsx';
import { Skeleton } from '../../ui/Skeleton.tsx';

/** The canvas, which comes after the rest of the editor. */
export const Canvas = lazyWithPreload(
  () => import('./Canvas.tsx').then((module) => module.Canvas),
  <Skeleton label="Loading the canvas" />,
);
