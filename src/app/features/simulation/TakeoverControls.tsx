import { engine } from '#engine/editorEngine.ts';
import type { Analysis } from '#engine/analysis.ts';
import { standbyStates } from '#engine/standbyStates.ts';
import { Button } from '#app/ui/Button.tsx';
import { setScenario } from '#app/state/store.ts';

/** The state of each standby, and the operator's decision to take over or to go back. */
export function TakeoverControls({ analysis }: { readonly analysis: Analysis }) {
  const { events, simulation } = analysis;
  return standbyStates(engine.kinds, analysis).map(({ element: { id: elementId }, standby, phase, sentence }) => {
    const isTakenOver = simulation.failed.has(elementId);
    return (
      <div
        key={elementId}
        role="group"
        aria-label={`Standby ${standby.name}`}
        className="flex items-center gap-1.5 text-sm"
      >
        <p className="min-w-0 grow wrap-anywhere">{sentence}</p>
        <Button
          className="shrink-0"
          look={phase === 'needed' ? 'accent' : 'plain'}
          disabled={phase === 'lost' && !isTakenOver}
          onClick={() => setScenario([...events, { type: isTakenOver ? 'recover' : 'take-over', elementId }])}
        >
          {isTakenOver ? 'Go back' : 'Take over'}
        </Button>
      </div>
    );
  });
}
