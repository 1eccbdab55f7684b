import { FileWarning, LocateFixed, RotateCcw } from 'lucide-react';
import { useMemo } from 'react';
import type { BundleRefusal } from '#bundle/printBundle.ts';
import type { Design } from '#core/model/design.ts';
import { jumpToElement } from '../../commands/jumpToElement.ts';
import { currentDesign, useEditor } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { EmptyPanel } from '../../ui/EmptyPanel.tsx';
import { testIds } from '../../ui/testIds.ts';
import { BuildProgress } from './BuildProgress.tsx';
import { BundleHeader } from './BundleHeader.tsx';
import { useBundleView } from './bundleView.ts';
import { FilePane } from './FilePane.tsx';
import { FileTree } from './FileTree.tsx';
import { handleBundleKey } from './handleBundleKey.ts';
import { HitList } from './HitList.tsx';
import { SearchBar } from './SearchBar.tsx';
import { byTreeOrder } from './service/byTreeOrder.ts';
import type { ReadFile } from './service/readBundle.ts';
import { useBundle, type BundleState } from './useBundle.ts';
import { useChanges } from './useChanges.ts';
import { useHits } from './useHits.ts';
import { useMarkedLines } from './useMarkedLines.ts';

/** Shows a design's bundle: the file tree, the open file, a search across all files, and the changes. */
export function BundleView({ design }: { readonly design: Design }) {
  const state = useBundle(design, 'view');
  return (
    <div
      data-test={testIds.files}
      className="@container flex h-full min-h-0 flex-col"
      aria-busy={state?.phase === 'building'}
    >
      {state && <BundleBody design={design} state={state} />}
    </div>
  );
}

function BundleBody({ design, state }: { readonly design: Design; readonly state: BundleState }) {
  if (state.phase === 'failed') return <BuildFailure refusal={state.refusal} onRetry={state.retry} />;
  if (!state.files) return state.phase === 'building' ? <BuildProgress work={state} isFirst /> : null;
  return <BundleFiles design={design} state={state} files={state.files} />;
}

function BundleFiles({
  design,
  state,
  files,
}: {
  readonly design: Design;
  readonly state: BundleState;
  readonly files: readonly ReadFile[];
}) {
  const changes = useChanges(design, state.phase === 'ready' ? files : undefined);
  const selection = useEditor((editor) => editor.selection);
  const marked = useMarkedLines(files, selection);
  const found = useHits(files);
  const { hits, isCut } = found;
  const { path, showsChanges } = useBundleView();
  const paths = useMemo(() => pathsOf(files, changes?.removed ?? []), [files, changes]);
  const listed = showsChanges ? paths.filter((one) => changes?.kinds.has(one)) : paths;
  const open =
    path !== undefined && listed.includes(path) ? path : (listed.find((one) => one === 'README.md') ?? listed[0]);
  return (
    // Handles the search shortcuts for the whole view. The focused element gets each key first.
    // eslint-disable-next-line jsx-a11y/no-static-element-interactions
    <div
      className="flex min-h-0 flex-1 flex-col"
      onKeyDown={(event) => handleBundleKey(event, { found, marked, open })}
    >
      <BundleHeader design={design} state={state} count={files.length} changes={changes} />
      <SearchBar found={found} />
      <div className="flex min-h-0 flex-1 flex-col @lg:flex-row">
        <div className="flex max-h-[38%] shrink-0 flex-col overflow-hidden border-line max-@lg:border-b @lg:max-h-none @lg:w-56 @lg:border-r">
          {found.search.query.trim() === '' ? (
            <FileTree paths={listed} open={open} marked={marked} kinds={changes?.kinds} />
          ) : (
            <HitList files={files} hits={hits} isCut={isCut} />
          )}
        </div>
        <FilePane
          path={open}
          files={files}
          hits={hits}
          marked={marked}
          changes={changes}
          isStale={state.phase !== 'ready'}
        />
      </div>
    </div>
  );
}

function pathsOf(files: readonly ReadFile[], removed: readonly ReadFile[]): string[] {
  return [...files, ...removed].map(({ path }) => path).sort(byTreeOrder);
}

/** Shows why the bundle failed, with a link to the element at fault or a retry button. */
function BuildFailure({
  refusal: { message, elementId },
  onRetry,
}: {
  readonly refusal: BundleRefusal;
  readonly onRetry: () => void;
}) {
  const element = elementId === undefined ? undefined : currentDesign().elements[elementId];
  return (
    <div role="alert" className="flex h-full flex-col items-center justify-center">
      <EmptyPanel icon={FileWarning}>{element ? `${element.name || 'unnamed'}: ${message}` : message}</EmptyPanel>
      {element ? (
        <Button onClick={() => jumpToElement(element.id)}>
          <LocateFixed aria-hidden="true" size={14} /> Show {element.name || 'the element'}
        </Button>
      ) : (
        <Button onClick={onRetry}>
          <RotateCcw aria-hidden="true" size={14} /> Try again
        </Button>
      )}
    </div>
  );
}
