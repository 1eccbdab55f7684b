import { FolderTree } from 'lucide-react';
import { isBlocking } from '../../../core/rules/runRules.ts';
import { lazyWithPreload } from '../../components/lazyWithPreload.tsx';
import { elementCount } from '../../state/elementCount.ts';
import { useChecked } from '../../state/findings/checkedAnalysis.ts';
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
  const findings = useChecked(({ analysis }) => analysis?.findings);
  if (elementCount(design) === 0) {
    return <EmptyPanel icon={FolderTree}>Generated configuration files appear here.</EmptyPanel>;
  }
  if (!findings) return <Skeleton label="Checking the design" />;
  // These may be out of date. The worker checks the design again before it generates anything.
  const blocking = findings.filter(isBlocking);
  if (blocking.length > 0) return <BlockingList blocking={blocking} />;
  return <BundleView design={design} />;
}
