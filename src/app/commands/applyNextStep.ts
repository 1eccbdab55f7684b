import { allow, refuse, type Action } from '#core/edits/verdict.ts';
import { runSteps } from '#core/steps.ts';
import { withRules } from '../state/findings/checkedAnalysis.ts';
import { currentDesign } from '../state/store.ts';
import { applyAddition } from './applyAddition.ts';

/** Applies a step that the app has suggested, unless it would break an invariant. */
export function applyNextStep({ label, edit }: Action): void {
  withRules((engine) => {
    const breach = runSteps(engine.findBreach(currentDesign(), edit));
    applyAddition(breach === undefined ? allow(label, edit) : refuse(`This step would cause a conflict: ${breach}`));
  });
}
