import { FolderTree } from 'lucide-react';
import { NO_EVENTS } from '../../../core/model/simulationState.ts';
import { isBlocking } from '../../../core/rules/runRules.ts';
import { engine } from '../../../engine/engine.ts';
import { lazyWithPreload } from '../../components/lazyWithPreload.tsx';
import { useEditor } from '../../state/store.ts';
import { EmptyPanel } from '../../ui/EmptyPanel.tsx';
import { Skeleton } from '../../ui/Skeleton.tsx';
import { BlockingList } from './BlockingList.tsx';

const BundleView = lazyWithPreload(
  () => import('./BundleView.tsx').then((module) => module.BundleView),
  <Skeleton label="Loading the bundle" />,
);

/** The files that the bundle will hold, as long as no error stands in the way. */
export function FilesPanel() {
  const design = useEditor((state) => state.history.present);
  // The bundle is for the deployment in good health, whatever scenario is being played.
  const blocking = engine.analyze(design, NO_EVENTS).findings.filter(isBlocking);
  if (Object.keys(design.elements).length === 0) {
    return <EmptyPanel icon={FolderTree}>Generated configuration files appear here.</EmptyPanel>;
  }
  if (blocking.length > 0) return <BlockingList blocking={blocking} />;
  return <BundleView design={design} />;
}
