import { lazyWithPreload } from '../components/lazyWithPreload.tsx';
import { Skeleton } from '../ui/Skeleton.tsx';

const WAITING = <Skeleton label="Loading the panel" />;

export const FindingsPanel = lazyWithPreload(
  () => import('../features/findings/FindingsPanel.tsx').then((module) => module.FindingsPanel),
  WAITING,
);
export const FailurePanel = lazyWithPreload(
  () => import('../features/simulation/FailurePanel.tsx').then((module) => module.FailurePanel),
  WAITING,
);
export const ResiliencePanel = lazyWithPreload(
  () => import('../features/resilience/ResiliencePanel.tsx').then((module) => module.ResiliencePanel),
  WAITING,
);
export const DotPanel = lazyWithPreload(
  () => import('../features/export/DotPanel.tsx').then((module) => module.DotPanel),
  WAITING,
);
export const FilesPanel = lazyWithPreload(
  () => import('../features/bundle/FilesPanel.tsx').then((module) => module.FilesPanel),
  WAITING,
);

/** Fetches the panels that are hidden at first, so that their tabs open without delay. */
export async function preloadPanels(): Promise<void> {
  await Promise.all([FindingsPanel, FailurePanel, DotPanel, FilesPanel].map((panel) => panel.fetch()));
}
