import { EXIT_NAMES, recoveryOf, type FailedAction } from '#formats/pacemaker/statusFaults.ts';

/** What the exit codes mean (Pacemaker Administration, OCF Return Codes). */
const MEANINGS: Readonly<Record<number, string>> = {
  0: 'The resource was active, but not in the expected role.',
  2: 'A parameter is not valid on this node, such as a path that does not exist.',
  3: 'The agent does not implement this action.',
  4: 'The agent lacks a permission that it needs.',
  5: 'The agent, or a program or file that it needs, is missing on this node.',
  6: 'The configuration of the resource is invalid.',
  7: 'The resource was not running when Pacemaker expected it to be.',
  8: 'The resource was promoted, which Pacemaker did not expect.',
  9: 'The resource failed in the promoted role.',
};
const MAX_REASON = 300;

/** States a failed action, what its result means, and how Pacemaker reacts by default. */
export function describeFailedAction(failure: FailedAction): string {
  const { resourceId, action, node, code, reason } = failure;
  return [
    `The ${action} action of ${resourceId}${node === '' ? '' : ` on ${node}`} ${outcomeOf(failure)}.`,
    reason === undefined ? '' : `The exit reason is "${reason.slice(0, MAX_REASON).replace(/\.$/, '')}".`,
    MEANINGS[code ?? -1] ?? (code === 1 && reason === undefined ? 'Only the log of the node shows the cause.' : ''),
    consequenceOf(failure),
  ]
    .filter(Boolean)
    .join(' ');
}

function outcomeOf({ code, execution }: FailedAction): string {
  if (/^timed? ?out/i.test(execution ?? '')) return 'timed out';
  if (code === undefined || Number.isNaN(code))
    return execution === undefined ? 'failed' : `could not be executed (${execution})`;
  const name = EXIT_NAMES[code];
  return name === undefined ? `failed with exit code ${code}` : `failed with "${name}" (exit code ${code})`;
}

function consequenceOf(failure: FailedAction): string {
  const { resourceId, action } = failure;
  const recovery = recoveryOf(failure);
  if (action === 'stop')
    return 'After a failed stop, Pacemaker fences the node, or blocks the resource if fencing is disabled.';
  if (recovery === 'fatal') return `Pacemaker starts ${resourceId} on no node until the failure is cleaned up.`;
  if (recovery === 'soft' && action !== 'start') return '';
  return `${recovery === 'hard' ? '' : 'By default, '}Pacemaker keeps ${resourceId} off this node until the failure is cleaned up.`;
}
