import { engine } from '#engine/editorEngine.ts';
import type { Analysis } from '#engine/analysis.ts';
import { standbyAction } from '#engine/offeredActions.ts';
import { standbyStates } from '#engine/standbyStates.ts';
import { Button } from '#app/ui/Button.tsx';
import { addEvents } from '#app/state/scenario.ts';

/** The state of each standby, and the operator's decision to take over or to go back. */
export function TakeoverControls({ analysis }: { readonly analysis: Analysis }) {
  return standbyStates(engine.kinds, analysis).map((state) => {
    const { element, standby, phase, sentence, hasTakenOver } = state;
    const action = standbyAction(engine.kinds, analysis, state);
    const hint = hasTakenOver && !action ? ' Recover production to go back.' : '';
    return (
      <div
        key={element.id}
        role="group"
        aria-label={`Standby ${standby.name}`}
        className="flex items-center gap-1.5 text-sm"
      >
        <p className="min-w-0 grow wrap-anywhere">{sentence + hint}</p>
        <Button
          className="shrink-0"
          look={phase === 'needed' ? 'accent' : 'plain'}
          disabled={!action}
          onClick={() => addEvents(...(action ?? []))}
        >
          {hasTakenOver ? 'Go back' : 'Take over'}
        </Button>
      </div>
    );
  });
}
