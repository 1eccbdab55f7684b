import { quoteShell } from '#formats/shell.ts';
import type { RunbookStep } from '../runbook/deployment.ts';
import type { ChangeStep } from './changeStep.ts';

/**
 * A runbook step as a step of a plan, without impact. Use it only for new elements: it confirms a destructive step, and
 * relies on that step's own refusal of a device that is not empty.
 */
export function fromRunbook(
  runbookStep: RunbookStep,
  undo: ChangeStep['undo'] = runbookStep.undo ??
    (runbookStep.phase === 'preflight' ? 'It changes nothing.' : 'It only prepares the host, and stays in place.'),
): ChangeStep {
  const { run, destroys, wants, requires: _, installs: __, ...step } = runbookStep;
  // A step that is skipped once its item is recorded as deployed does not record it itself, and a preflight check changes nothing.
  const isRecordedLater = step.stage !== 'record' && step.done?.includes('was_deployed');
  const check = step.check ?? (isRecordedLater || step.phase === 'preflight' ? undefined : step.done);
  return {
    ...step,
    ...(check !== undefined && { check }),
    runbookTitle: step.title,
    impact: 'none',
    ...(wants !== undefined && { explanation: wants }),
    commands: [...(destroys ? [`export CONFIRM="\${CONFIRM:-} "${quoteShell(destroys.name)}`] : []), run],
    undo,
  };
}
