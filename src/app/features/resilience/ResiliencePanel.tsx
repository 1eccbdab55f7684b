import { Columns2, ShieldCheck, Target } from 'lucide-react';
import { useEffect, useState } from 'react';
import type { ElementId } from '#core/model/element.ts';
import type { ResilienceReport } from '#core/resilience/report.ts';
import { mainSubjects, reportRows } from '#core/resilience/reportRows.ts';
import { findShortfalls } from '#core/resilience/shortfalls.ts';
import type { Order } from '#engine/resilience/analyzeResilience.ts';
import { createNameLookup, createRemarkLookup } from '#formats/resilience/figures.ts';
import { capacitySections, ESTIMATE_NOTE, siteNotes } from '#formats/resilience/reportSections.ts';
import { siteSections } from '#formats/resilience/siteSections.ts';
import { DocumentSections } from '../../components/DocumentSections.tsx';
import { closeResilienceDialog, findImprovements, useResilienceDialog } from '../../state/improving.ts';
import { openDialog } from '../../state/shellState.ts';
import { useSinglePoints } from '../../state/singlePoints.ts';
import { useEditor } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { EmptyPanel } from '../../ui/EmptyPanel.tsx';
import { testIds } from '../../ui/testIds.ts';
import { FindImprovements } from '../goal/FindImprovements.tsx';
import { GoalSection } from '../goal/GoalSection.tsx';
import { INPUT_CLASSES } from '../inspector/TextBox.tsx';
import { AssumptionFields } from './AssumptionFields.tsx';
import { CutSetList, FailureMatrix } from './FailureMatrix.tsx';
import { ReportProgress } from './ReportProgress.tsx';
import './resilience.css';
import { ScenarioPlayer, type Scenario } from './ScenarioPlayer.tsx';
import { ServiceSummary } from './ServiceSummary.tsx';
import { useReport } from './useReport.ts';

/** What can take each service down, and for how long. */
export function ResiliencePanel() {
  const designId = useEditor((state) => state.designId);
  return <Analysis key={designId} />;
}

function Analysis() {
  const design = useEditor((state) => state.history.present);
  const [order, setOrder] = useState<Order>(2);
  const live = useReport(design, order);
  const { report } = live;
  const isCurrent = live.phase === 'ready';
  const isMissed = design.goal && report && findShortfalls(design.goal, report).length > 0;
  const dialog = useResilienceDialog(({ name }) => name);
  useEffect(() => {
    if (!isCurrent || !report) return undefined;
    useSinglePoints.setState({
      ids: [...new Set(mainSubjects(report).flatMap((service) => service.singlePointsOfFailure))],
    });
    return () => useSinglePoints.setState({ ids: [] });
  }, [report, isCurrent]);
  return (
    <div data-test={testIds.resilience} aria-busy={live.phase === 'running'} className="report p-3 text-sm">
      <div className="flex flex-wrap items-center gap-2">
        <select
          aria-label="Failures at once"
          className={`${INPUT_CLASSES} w-auto!`}
          value={order}
          onChange={(event) => setOrder(event.target.value === '3' ? 3 : 2)}
        >
          <option value={2}>Up to 2 failures</option>
          <option value={3}>Up to 3 failures</option>
        </select>
        <Button onClick={() => openDialog({ name: 'compare' })}>
          <Columns2 aria-hidden="true" size={14} /> Compare…
        </Button>
        <Button look={isMissed ? 'accent' : 'plain'} onClick={findImprovements}>
          <Target aria-hidden="true" size={14} /> Find improvements…
        </Button>
        <ReportProgress live={live} />
      </div>
      {report && <Results report={report} isCurrent={isCurrent} />}
      {dialog === 'improve' && <FindImprovements onClose={closeResilienceDialog} />}
    </div>
  );
}

function Results({ report, isCurrent }: { readonly report: ResilienceReport; readonly isCurrent: boolean }) {
  const [chosenId, setChosenId] = useState<ElementId>();
  const [scenario, setScenario] = useState<Scenario>();
  const services = reportRows(report);
  const worst = mainSubjects(report).toSorted((a, b) => (b.unavailability ?? 1) - (a.unavailability ?? 1))[0];
  const service = services.find(({ id }) => id === chosenId) ?? worst;
  if (!service)
    return (
      <EmptyPanel icon={ShieldCheck}>
        There is nothing to analyze yet. Add storage, a mount or a service first.
      </EmptyPanel>
    );
  const nameOf = createNameLookup(report);
  return (
    <>
      {!isCurrent && <p className="text-xs text-muted">These results are from before the last change.</p>}
      {[...new Set(report.warnings)].map((warning) => (
        <p key={warning} className="text-warn">
          {warning}
        </p>
      ))}
      {scenario && (
        <ScenarioPlayer key={JSON.stringify(scenario)} scenario={scenario} onClose={() => setScenario(undefined)} />
      )}
      <GoalSection report={report} />
      <ServiceSummary
        services={services}
        service={service}
        nameOf={nameOf}
        remarkOf={createRemarkLookup(report)}
        onChoose={setChosenId}
        onPlay={setScenario}
      />
      <FailureMatrix services={services} service={service} nameOf={nameOf} onPlay={setScenario} />
      <CutSetList service={service} nameOf={nameOf} onPlay={setScenario} />
      <DocumentSections sections={[...siteSections(report), ...capacitySections(report)]} />
      <h2>Assumptions</h2>
      <p className="text-xs text-muted">
        {[ESTIMATE_NOTE, ...siteNotes(report)].join(' ')} The defaults are planning values, not measurements. An MTBF of
        0 means that the component never fails.
      </p>
      <AssumptionFields report={report} />
    </>
  );
}
