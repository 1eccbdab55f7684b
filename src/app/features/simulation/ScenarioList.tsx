import { CircleAlert, CircleCheck, CircleDot, X } from 'lucide-react';
import { useLayoutEffect, useRef } from 'react';
import { titleOfEvent } from '#core/model/describeScenario.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ScenarioEvent, SimulationState, SimulationStep } from '#core/model/simulationState.ts';
import { removeEvent } from '../../state/scenario.ts';
import { select } from '../../state/store.ts';
import { IconButton } from '../../ui/IconButton.tsx';
import { testIds } from '../../ui/testIds.ts';

const MOODS = {
  good: { icon: CircleCheck, word: 'good', text: 'text-good' },
  bad: { icon: CircleAlert, word: 'bad', text: 'text-bad' },
  neutral: { icon: CircleDot, word: 'step', text: 'text-muted' },
} as const;

/** The events of the scenario in order, each with its consequences. The newest is scrolled into view. */
export function ScenarioList({
  index,
  simulation,
  events,
}: {
  readonly index: DesignIndex;
  readonly simulation: SimulationState;
  readonly events: readonly ScenarioEvent[];
}) {
  const list = useRef<HTMLOListElement>(null);
  const shownCount = useRef(0);
  useLayoutEffect(() => {
    const newest = list.current?.lastElementChild;
    if (events.length > shownCount.current && newest instanceof HTMLElement)
      list.current?.scrollTo({ top: newest.offsetTop });
    shownCount.current = events.length;
  }, [events]);
  return (
    <ol ref={list} className="relative flex min-h-36 flex-1 flex-col gap-3 overflow-y-auto pb-3" aria-label="Events">
      {events.map((event, at) => {
        const steps = simulation.steps.filter((step) => step.event === at);
        const title = titleOfEvent(event, events, index);
        return (
          <li key={at} className="shrink-0 overflow-hidden rounded-lg border border-line">
            <header className="flex items-center gap-2 bg-sunken py-0.5 pr-0.5 pl-2.5">
              <span className="grid size-5 place-items-center rounded-full bg-ink text-xs font-semibold text-surface">
                {at + 1}
              </span>
              <h2 className="flex-1 text-sm font-semibold">{title}</h2>
              {/* The key keeps the focus from passing to the button of the next event. */}
              <IconButton
                key={events.length}
                icon={X}
                label={`Remove event: ${title}`}
                onClick={() => removeEvent(at)}
              />
            </header>
            {steps.length === 0 && <p className="px-3 py-2 text-sm text-muted">No further effects.</p>}
            <ol className="flex flex-col">
              {steps.map((step, position) => (
                <Step key={position} step={step} />
              ))}
            </ol>
          </li>
        );
      })}
    </ol>
  );
}

function Step({ step }: { readonly step: SimulationStep }) {
  const { icon: Icon, word, text } = MOODS[step.mood];
  return (
    <li data-test={testIds.failureStep} className="border-t border-line first:border-t-0">
      <button
        type="button"
        className="flex w-full items-start gap-2 px-2.5 py-1.5 text-left text-sm hover:bg-hover"
        onClick={() => select(step.elementIds)}
      >
        <Icon role="img" aria-label={word} size={15} className={`mt-0.5 shrink-0 ${text}`} />
        <span>
          {step.text}
          {step.why !== '' && <span className="block text-xs text-muted">{step.why}</span>}
        </span>
      </button>
    </li>
  );
}
