import { X } from 'lucide-react';
import { useEffect, useMemo, useRef, useState } from 'react';
import type { Defect } from '#core/model/defect.ts';
import { titleOfEvent } from '#core/model/describeScenario.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import type { ScenarioEvent } from '#core/model/simulationState.ts';
import { STATUS_LABELS } from '#core/resilience/serviceStatus.ts';
import { eventOfComponent } from '#core/simulation/isolations.ts';
import { engine } from '#engine/editorEngine.ts';
import { describePartitionImpact, statusOf } from '#engine/resilience/serviceStatus.ts';
import { reportSubjectsOf } from '#engine/resilience/subjects.ts';
import { useDefects } from '../../state/findings/checkedAnalysis.ts';
import { select, setScenario, useEditor } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { IconButton } from '../../ui/IconButton.tsx';
import { focusLocation, returnFocus } from '../../ui/focusLocation.ts';

/** Failures in order, and the service whose status is shown. */
export interface Scenario {
  readonly serviceId: ElementId;
  readonly elementIds: readonly ElementId[];
}

interface Frame {
  /** The events so far. The diagram shows the state after the last of them. */
  readonly events: readonly ScenarioEvent[];
  readonly text: string;
  readonly details: readonly string[];
  readonly elementIds: readonly ElementId[];
}

/** Steps through a failure scenario and shows each step in the diagram. */
export function ScenarioPlayer({ scenario, onClose }: { readonly scenario: Scenario; readonly onClose: () => void }) {
  const design = useEditor((state) => state.history.present);
  const defects = useDefects();
  const frames = useMemo(() => framesOf(design, defects, scenario), [design, defects, scenario]);
  const [wanted, setWanted] = useState(0);
  const at = Math.min(wanted, frames.length - 1);
  const frame = frames[at];
  const next = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    const before = focusLocation();
    next.current?.focus({ preventScroll: true });
    return () => {
      if (document.activeElement === document.body) returnFocus(before);
    };
  }, []);
  useEffect(() => {
    if (!frame) return undefined;
    const own = useEditor.getState().events;
    setScenario(frame.events);
    // On close, restore the user's own scenario, unless they have added to the played scenario.
    return () => {
      if (useEditor.getState().events === frame.events) setScenario(own);
    };
  }, [frame]);
  if (!frame) return null;
  const go = (to: number): void => {
    if (!frames[to]) return;
    setWanted(to);
    select(frames[to].elementIds);
  };
  return (
    <section
      aria-label="Scenario"
      className="sticky top-1 z-10 mt-2 rounded-lg border border-line bg-raised p-2 shadow-raised"
    >
      <div className="flex items-center gap-1.5">
        <span className="flex-1 text-xs text-muted">{`Step ${at + 1} of ${frames.length}`}</span>
        <Button size="small" aria-disabled={at === 0} className="aria-disabled:opacity-45" onClick={() => go(at - 1)}>
          Previous
        </Button>
        <Button
          ref={next}
          size="small"
          aria-disabled={at === frames.length - 1}
          className="aria-disabled:opacity-45"
          onClick={() => go(at + 1)}
        >
          Next
        </Button>
        <Button size="small" onClick={() => go(frames.length - 1)}>
          Outcome
        </Button>
        <IconButton icon={X} label="End scenario" onClick={onClose} />
      </div>
      <div role="status">
        <p className="font-medium">{frame.text}</p>
        {frame.details.map((detail) => (
          <p key={detail} className="text-xs text-muted">
            {detail}
          </p>
        ))}
      </div>
    </section>
  );
}

/** For each failure: the failure, its consequences one by one, and the resulting status. */
function framesOf(design: Design, defects: readonly Defect[], { serviceId, elementIds }: Scenario): readonly Frame[] {
  const all = elementIds.map(eventOfComponent);
  if (all.some(({ elementId }) => !Object.hasOwn(design.elements, elementId))) {
    const text = 'This failure cannot be played, because its element is not in the design.';
    return [{ events: [], text, details: [], elementIds: [] }];
  }
  return all.flatMap((event, at): Frame[] => {
    const events = all.slice(0, at + 1);
    const group = engine.analyze(design, events, defects).groupOf(serviceId);
    const subject = reportSubjectsOf(group.paths).find(({ element }) => element.id === serviceId);
    if (!subject) return [];
    const steps = group.simulation.steps.filter((step) => step.event === at);
    return [
      { events, text: `${titleOfEvent(event, events, group.index)}.`, details: [], elementIds: [event.elementId] },
      ...steps.map(({ text, why, elementIds: ids }) => ({
        events,
        text,
        details: why === '' ? [] : [why],
        elementIds: ids,
      })),
      {
        events,
        text: `Status of ${subject.element.name}: ${STATUS_LABELS[statusOf(subject, group)]}.`,
        details: describePartitionImpact(group),
        elementIds: [serviceId],
      },
    ];
  });
}
