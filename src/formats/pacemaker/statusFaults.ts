import type { Located, Setting } from '../config/source.ts';

/** An entry under "Failed Resource Actions". */
export interface FailedAction extends Located {
  readonly resourceId: string;
  /** The operation, such as `start`. A one-time monitor is a `probe`. */
  readonly action: string;
  readonly node: string;
  /** The exit code of the agent. Undefined if the agent did not return one. */
  readonly code: number | undefined;
  /** Why the agent did not complete, such as "Timed Out". */
  readonly execution: string | undefined;
  readonly reason: string | undefined;
}

/** What the status of a cluster shows to be wrong, other than nodes that are offline. */
export interface StatusFaults {
  readonly actions: FailedAction[];
  readonly fencing: (Located & { readonly node: string })[];
  /** The resources that are enabled and not active on any node. */
  readonly stopped: (Located & { readonly id: string })[];
  /** The resources that are active, but not promoted on any node. */
  readonly unpromoted: (Located & { readonly id: string })[];
  readonly failed: (Located & { readonly id: string; readonly node: string; readonly isBlocked: boolean })[];
  readonly noQuorum: Located[];
}

export function noFaults(): StatusFaults {
  return { actions: [], fencing: [], stopped: [], unpromoted: [], failed: [], noQuorum: [] };
}

/** How Pacemaker recovers: `hard` bans the resource from the node and `fatal` from all nodes (Pacemaker Administration, OCF Return Codes). */
export function recoveryOf({ code }: Pick<FailedAction, 'code'>): 'soft' | 'hard' | 'fatal' {
  return code === 6 ? 'fatal' : code !== undefined && code >= 2 && code <= 5 ? 'hard' : 'soft';
}

/** The most failed actions, and nodes for each, that the simulation takes into account. */
const MAX_BANS = 100;

/** The fail counts that keep a resource off the nodes after a hard or fatal error, and optionally after any failed start. */
export function bansOf(
  failures: readonly FailedAction[],
  nodes: readonly string[],
  { isStartFatal = false }: { readonly isStartFatal?: boolean } = {},
): readonly (Setting & { readonly node: string })[] {
  return failures
    .filter((one) => recoveryOf(one) !== 'soft' || (isStartFatal && one.action === 'start'))
    .slice(0, MAX_BANS)
    .flatMap((one) =>
      (recoveryOf(one) === 'fatal' ? nodes.slice(0, MAX_BANS) : [one.node].filter(Boolean)).map((node) => ({
        node,
        name: `fail-count-${one.resourceId}`,
        value: 'INFINITY',
        at: one.at,
      })),
    );
}

/** The name of each exit code, at the index of the code. */
export const EXIT_NAMES = [
  'ok',
  'error',
  'invalid parameter',
  'unimplemented feature',
  'insufficient privileges',
  'not installed',
  'not configured',
  'not running',
  'promoted',
  'promoted (failed)',
] as const;

/** The exit code that has this name in any Pacemaker version. */
export function exitCodeOf(name: string): number | undefined {
  const current = name.toLowerCase().replace('unknown error', 'error').replace('master', 'promoted');
  const code = EXIT_NAMES.findIndex((one) => one === current);
  return code < 0 ? undefined : code;
}

/** Removes the instance number that follows the id of a clone's instance. */
export function withoutInstance(id: string): string {
  return id.replace(/:\d{1,9}$/, '');
}

/** Splits an operation key, such as `data_monitor_0`, into the resource and the action. */
export function readOperationKey(key: string): Pick<FailedAction, 'resourceId' | 'action'> {
  const [, id = key, action = 'operation', interval] =
    /^(.+?)_(migrate_(?:to|from)|[a-z-]+)_(\d+)$/.exec(key.slice(0, 300)) ?? [];
  return { resourceId: withoutInstance(id), action: action === 'monitor' && interval === '0' ? 'probe' : action };
}

/** Builds a failed action from the values that Pacemaker prints, which include placeholders for "completed" and "no reason". */
export function failedAction(given: FailedAction): FailedAction {
  const execution = /^(?:complete|done|)$/i.test(given.execution ?? '') ? undefined : given.execution;
  return {
    ...given,
    // After a timeout, the code comes from Pacemaker and not from the agent.
    code: /^not installed$/i.test(execution ?? '') ? 5 : /^timed? ?out/i.test(execution ?? '') ? undefined : given.code,
    execution,
    reason: given.reason === '' || given.reason === 'none' ? undefined : given.reason,
  };
}
