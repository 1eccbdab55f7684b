import { placementOf } from '../../src/core/model/simulationState.ts';
import type { Analysis } from '../../src/engine/analysis.ts';
import { Service } from '../../src/kinds/common/index.ts';
import { staleLocksOf } from '../../src/kinds/common/model/services/staleLocks.ts';
import { isWritable } from '../plan/faultPlan.ts';
import type { LabPlan } from '../plan/planLab.ts';
import { attributesOf } from './crmMon.ts';
import { list } from './probes.ts';
import type { Check } from './stage.ts';

interface FailedAction {
  readonly resourceId: string;
  readonly task: string;
  readonly node: string;
}

/** Collects Pacemaker's failed actions over a run. A resource that recovers by itself would otherwise look healthy. */
export class FailedActions {
  readonly #plan: LabPlan;
  readonly #seen: string[];
  readonly #unexpected: string[] = [];

  /** @param seen The failures of earlier stages. New ones are added to it. */
  constructor(plan: LabPlan, seen: string[] = []) {
    this.#plan = plan;
    this.#seen = seen;
  }

  /** Adds the new failures in the output of crm_mon, during an event that leads from `before` to one of `outcomes`. */
  check(xml: string | undefined, before: Analysis, outcomes: readonly Analysis[]): Check {
    for (const failure of xml === undefined ? [] : attributesOf(xml, 'failure')) {
      const { op_key: key = '', task = '', node = '', call = '', exitstatus = '' } = failure;
      const identity = `${key} ${node} ${call} ${failure['last-rc-change']}`;
      if (this.#seen.includes(identity)) continue;
      this.#seen.push(identity);
      if (isFromShutdown(failure, xml ?? '')) continue;
      const action = { resourceId: key.slice(0, key.lastIndexOf(`_${task}_`)), task, node };
      if (!outcomes.some((after) => isCaused(action, this.#plan, before, after)))
        this.#unexpected.push(`${task} of ${action.resourceId} on ${node} (${exitstatus})`);
    }
    return { subject: 'Unexpected failed actions', expected: 'none', observed: list(this.#unexpected) };
  }
}

/**
 * During a shutdown, systemd stops the units that an OCF agent has started, such as the NFS server, without waiting for Pacemaker. A monitor
 * can notice that. Pacemaker lists it only while the node rejoins, and then discards it.
 */
function isFromShutdown({ task, node, exitcode }: Readonly<Record<string, string>>, xml: string): boolean {
  const isJoining = attributesOf(xml, 'node').some(({ name, pending }) => name === node && pending === 'true');
  return isJoining && task === 'monitor' && exitcode === NOT_RUNNING;
}

const NOT_RUNNING = '7';

/** True if the fault takes the node, the resource or all storage away, or leaves locks that the resource cannot wait for. */
function isCaused({ resourceId, task, node }: FailedAction, plan: LabPlan, before: Analysis, after: Analysis): boolean {
  if (after.simulation.failed.size === 0) return false;
  const serverId = plan.guests.find(({ hostName }) => hostName === node)?.id ?? '';
  if (
    after.simulation.failed.has(serverId) ||
    plan.writers.some((writer) => !writer.serverId && !isWritable(writer, after))
  )
    return true;
  const runsIn = ({ simulation }: Analysis): boolean =>
    placementOf(simulation, resourceId).startedOn.includes(serverId);
  if (runsIn(before)) return !runsIn(after);
  const service = after.index.find(Service, after.managed.find(({ id }) => id === resourceId)?.elementIds[0]);
  return (
    task === 'start' && service !== undefined && staleLocksOf(service, after.view.paths)?.retrySeconds !== undefined
  );
}
