import { RotateCcw, ShieldCheck, Zap } from 'lucide-react';
import { useMemo } from 'react';
import { describeDefects } from '#core/model/defect.ts';
import { NO_EVENTS } from '#core/model/simulationState.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { describeCaveat } from '#core/simulation/caveat.ts';
import { engine } from '#engine/editorEngine.ts';
import { findCaveats } from '#engine/findCaveats.ts';
import { uncertainElements } from '#engine/findUncertain.ts';
import { failureAction } from '#engine/offeredActions.ts';
import { addEvents } from '../../state/scenario.ts';
import { setScenario } from '../../state/store.ts';
import { useAnalysis } from '../../state/useAnalysis.ts';
import { Button } from '../../ui/Button.tsx';
import { EmptyPanel } from '../../ui/EmptyPanel.tsx';
import { testIds } from '../../ui/testIds.ts';
import { TargetSelect } from '../inspector/TargetSelect.tsx';
import { INPUT_CLASSES } from '../inspector/TextBox.tsx';
import { PartitionControls } from './PartitionControls.tsx';
import { ScenarioList } from './ScenarioList.tsx';
import { ServiceStateList } from './ServiceStateList.tsx';
import { TakeoverControls } from './TakeoverControls.tsx';
import { useTarget } from './useTarget.ts';

/** Simulates failures and network partitions one after the other, and lists their effects with the reasons. */
export function FailurePanel() {
  const analysis = useAnalysis(true);
  const { index, simulation, events, groups } = analysis;
  const assumed = useMemo(() => uncertainElements(analysis).map((id) => index.get(id)), [analysis, index]);
  const targets = useMemo(() => {
    const failable = index.elements.filter((element) => engine.catalog.get(element.type)?.canFail);
    // Servers come first, because users simulate their failure most often.
    return failable.toSorted((a, b) => Number(b.type === 'server') - Number(a.type === 'server'));
  }, [index]);
  const [chosen, setPicked] = useTarget(targets);
  if (chosen === undefined) {
    return <EmptyPanel icon={Zap}>There is nothing to simulate yet. Add a server first.</EmptyPanel>;
  }
  const action = failureAction(analysis, chosen);
  const broken = action.type === 'recover';
  const caveats = [...new Set(findCaveats(analysis.replay(NO_EVENTS)).map(describeCaveat))];
  return (
    <div data-test={testIds.failure} className="flex h-full flex-col gap-2 p-3 pb-0">
      {[...new Set(describeDefects(analysis.defects))].map((defect) => (
        <p key={defect} className="text-sm text-bad">
          {defect}
        </p>
      ))}
      <ServiceStateList groups={groups} />
      {assumed.length > 0 && (
        <p className="text-sm text-muted">
          {`The state of ${formatNames(assumed)} depends on placeholders for values that the imported files do not specify.`}
        </p>
      )}
      {caveats.map((caveat) => (
        <p key={caveat} className="text-sm text-muted">
          {caveat}
        </p>
      ))}
      <div className="flex items-center gap-1.5">
        <TargetSelect
          index={index}
          elements={targets}
          aria-label="Element to fail"
          className={`${INPUT_CLASSES} flex-1`}
          value={chosen}
          onChange={(event) => setPicked(event.target.value)}
        />
        <Button className="min-w-36" look={broken ? 'plain' : 'accent'} onClick={() => addEvents(action)}>
          <Zap aria-hidden="true" size={14} />
          {broken ? 'Recover' : 'Simulate failure'}
        </Button>
        <Button look="quiet" disabled={events.length === 0} onClick={() => setScenario([])}>
          <RotateCcw aria-hidden="true" size={14} /> Reset
        </Button>
      </div>
      <PartitionControls analysis={analysis} />
      <TakeoverControls analysis={analysis} />
      {events.length === 0 && (
        <EmptyPanel icon={ShieldCheck}>
          No failures. Simulate a failure to see which server takes over, which services stop, and why.
        </EmptyPanel>
      )}
      {events.length > 0 && <ScenarioList index={index} simulation={simulation} events={events} />}
    </div>
  );
}
