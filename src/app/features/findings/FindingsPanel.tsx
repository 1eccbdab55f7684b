import { BadgeCheck, ListFilter } from 'lucide-react';
import { useEffect, useMemo } from 'react';
import type { CheckedAnalysis } from '#engine/addRules.ts';
import type { Arrangement } from '../../state/findings/arrangeFindings.ts';
import { useCheckedAnalysis } from '../../state/findings/checkedAnalysis.ts';
import { findingRows } from '../../state/findings/findingRows.ts';
import { arrangementOf, clearFilter, loadPages, useFindingsView } from '../../state/findings/findingsView.ts';
import { Button } from '../../ui/Button.tsx';
import { EmptyPanel } from '../../ui/EmptyPanel.tsx';
import { Skeleton } from '../../ui/Skeleton.tsx';
import { testIds } from '../../ui/testIds.ts';
import { FindingList } from './FindingList.tsx';
import { FindingsFilterBar } from './FindingsFilterBar.tsx';

/** The panel that lists the design's findings with their consequences and remedies. */
export function FindingsPanel() {
  const analysis = useCheckedAnalysis((state) => state.analysis);
  return (
    // The focus moves here when the last finding is resolved.
    <section
      aria-label="Findings"
      tabIndex={-1}
      data-test={testIds.findings}
      className="flex h-full min-h-0 flex-col outline-none"
    >
      <h2 className="sr-only">Findings</h2>
      {analysis ? <Findings analysis={analysis} /> : <Skeleton label="Checking the design" />}
    </section>
  );
}

function Findings({ analysis }: { readonly analysis: CheckedAnalysis }) {
  const filter = useFindingsView((state) => state.filter);
  const grouping = useFindingsView((state) => state.grouping);
  const touched = useFindingsView((state) => state.touched);
  const pages = useFindingsView((state) => state.pages);
  const isSearch = filter.query.trim() !== '';
  useEffect(() => {
    if (isSearch) void loadPages(analysis.findings);
  }, [isSearch, analysis.findings]);
  const arrangement = arrangementOf(analysis, { filter, grouping, pages });
  const rows = useMemo(() => findingRows(arrangement, touched), [arrangement, touched]);
  const isClean = analysis.findings.length === 0;
  return (
    <>
      {!isClean && <FindingsFilterBar analysis={analysis} arrangement={arrangement} />}
      <EmptyState arrangement={arrangement} isEmptyDesign={analysis.index.elements.length === 0} />
      {rows.length > 0 && <FindingList rows={rows} />}
    </>
  );
}

function EmptyState({
  arrangement: { active, shown, waived },
  isEmptyDesign,
}: {
  readonly arrangement: Arrangement;
  readonly isEmptyDesign: boolean;
}) {
  if (isEmptyDesign) return <EmptyPanel icon={BadgeCheck}>The design is empty. There is nothing to check.</EmptyPanel>;
  if (active === 0) {
    return (
      <EmptyPanel icon={BadgeCheck}>
        {waived === 0
          ? 'No findings. The checks detected no risk of data loss or downtime.'
          : 'No active findings. All findings have been waived.'}
      </EmptyPanel>
    );
  }
  if (shown > 0) return null;
  return (
    <div className="pb-3 text-center">
      <EmptyPanel icon={ListFilter}>
        {active === 1 ? 'The filter hides 1 finding.' : `The filter hides all ${active} findings.`}
      </EmptyPanel>
      <Button onClick={clearFilter}>Clear filter</Button>
    </div>
  );
}
