import { FileDiff, FlaskConical, PackageCheck } from 'lucide-react';
import type { Design } from '#core/model/design.ts';
import { formatExampleCount } from '#core/model/exampleValue.ts';
import { openDialog } from '../../state/shellState.ts';
import { Button } from '../../ui/Button.tsx';
import { useHostTable } from '../hosts/useHostTable.ts';
import { BuildProgress } from './BuildProgress.tsx';
import { showChanges, useBundleView } from './bundleView.ts';
import { usePacking } from './packing.ts';
import type { BundleState } from './useBundle.ts';
import type { Changes } from './useChanges.ts';

/** The number of files, the number changed since the last save, and the way to the download. */
export function BundleHeader({
  design,
  state,
  count,
  changes,
}: {
  readonly design: Design;
  readonly state: BundleState;
  readonly count: number;
  readonly changes: Changes | undefined;
}) {
  const packing = usePacking((one) => one.work);
  const work = state.phase === 'building' ? state : packing;
  const showsChanges = useBundleView((view) => view.showsChanges);
  const { examples } = useHostTable(design);
  const noun = examples.length === 1 ? 'example' : 'examples';
  return (
    <div className="flex min-h-11 shrink-0 flex-wrap items-center gap-x-2 gap-y-1 border-b border-line px-3 py-1.5">
      {work ? (
        <BuildProgress work={work} isFirst={false} />
      ) : (
        <span
          role="status"
          className="min-w-0 basis-full truncate text-sm text-muted tabular-nums @md:flex-1 @md:basis-0"
        >
          {count === 1 ? '1 file' : `${count} files`}
          <span className="@md:@max-xl:sr-only">, plus images</span>
        </span>
      )}
      {examples.length > 0 && (
        <Button
          title={`Review ${formatExampleCount(examples)}`}
          aria-label={`Review ${examples.length} ${noun}`}
          onClick={() => openDialog({ name: 'bundle' })}
        >
          <FlaskConical aria-hidden="true" size={14} className="text-warn" /> {examples.length}
          <span className="@max-2xl:hidden">{noun}</span>
        </Button>
      )}
      <Button
        aria-pressed={showsChanges}
        disabled={!changes && !showsChanges}
        title={changes ? `Changed since ${changes.since}` : 'Compare with the bundle at the last save'}
        className="aria-pressed:border-accent aria-pressed:bg-accent-soft"
        onClick={() => showChanges(!showsChanges)}
      >
        <FileDiff aria-hidden="true" size={14} />
        <span className="tabular-nums">
          {changes && changes.problem === undefined ? `${changes.kinds.size} changed` : 'Changes'}
        </span>
      </Button>
      <Button
        look="accent"
        onClick={() => openDialog({ name: 'bundle' })}
        title="Download all files and diagram images as a ZIP archive"
      >
        <PackageCheck aria-hidden="true" size={14} /> Download bundle…
      </Button>
    </div>
  );
}
