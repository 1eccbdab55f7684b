import type { ChangeStep, Outage } from '#bundle/plan/changeStep.ts';
import type { ElementId } from '#core/model/element.ts';
import { assumptionsOf } from '#core/resilience/assumptions.ts';
import { kindOf } from '#formats/pacemaker/agents.ts';
import { isYes, lastOptionValue, type Cib, type CibPrimitive } from '#formats/pacemaker/cib.ts';
import { primitivesOf } from '#formats/pacemaker/relations.ts';
import { quoteShell } from '#formats/shell.ts';
import { systemFamily } from '#kinds/common/index.ts';
import type { ChangeContext } from '#kinds/contract/kindPlanner.ts';
import { monitorAttribute } from '../../simulation/scheduler/nodesOf.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import { cibEdits, type ClusterShell } from './cibEdits.ts';
import { onlyIn, servesClients } from './interimCib.ts';
import { newMonitors } from './monitorStep.ts';
import { predictActions, type Placement } from './predictActions.ts';

const MAX_SUMMARIES = 12;

const EITHER_SIDE = 'It joins resources that run on different nodes. Either side may move, so both are listed.';

interface Push {
  /** The cluster in the current design. */
  readonly plan: ClusterPlan;
  readonly context: ChangeContext;
  readonly hostIds: readonly ElementId[];
  /** Where the resources run at the end of the plan. */
  readonly final: Placement;
  /** A shell test for whether the cluster has the changes. */
  readonly reached?: string;
}

export interface Pushed {
  readonly step: ChangeStep;
  readonly placement: Placement;
  readonly startedIds: readonly string[];
}

/** The step that applies the difference between two configurations as one change. Undefined if there is none. */
export function pushStep(push: Push, from: Cib, to: Cib, running: Placement): Pushed | undefined {
  const { plan, context, hostIds, final, reached } = push;
  const { imported, targetOs } = context.after.index.design;
  const shell: ClusterShell = imported?.targetOsUnknown ? undefined : systemFamily(targetOs) === 'suse' ? 'crm' : 'pcs';
  const edits = cibEdits(from, to, shell);
  if (edits.length === 0) return undefined;
  const { placement, interrupted, isUpperBound } = predictActions(from, to, running);
  const isActive = (id: string, places: Placement): boolean => (places.get(id)?.started.length ?? 0) > 0;
  const outage = outageOf(
    primitivesOf(from).filter((one) => interrupted.includes(one.id) && servesClients(one)),
    (id) => isActive(id, final),
    push,
  );
  const started = primitivesOf(to).filter(({ id }) => isActive(id, placement) && !isActive(id, running));
  const stopped = primitivesOf(to).filter(
    ({ id, meta }) => lastOptionValue(meta, 'target-role') === 'Stopped' && isActive(id, running),
  );
  const prepare = [
    shell === 'pcs' ? 'pcs cluster cib "$WORK/before.xml"' : 'cibadmin --query >"$WORK/before.xml"',
    'cp "$WORK/before.xml" "$WORK/after.xml"',
    ...edits.map(({ command }) => command),
  ];
  const harmless = primitivesOf(from).flatMap((one) => (servesClients(one) ? [] : one.id));
  const summaries = [...new Set(edits.map(({ summary }) => summary))];
  const more = summaries.length > MAX_SUMMARIES ? `, and makes ${summaries.length - MAX_SUMMARIES} more changes` : '';
  const added = onlyIn(to, from).filter(servesClients);
  const changedIds = new Set(context.changes.map(({ id }) => id));
  const step: ChangeStep = {
    phase: 'cluster',
    stage: 'load-cib',
    title: `Change the Pacemaker configuration of ${plan.cluster.name}`,
    impact: outage ? 'interrupts' : 'none',
    explanation: `This step ${summaries.slice(0, MAX_SUMMARIES).join(', ')}${more}.${isUpperBound ? ` ${EITHER_SIDE}` : ''}`,
    hostIds,
    preview: [
      ...prepare,
      ...newMonitors(from, to).flatMap((one) =>
        to.nodes.map(({ name }) => ['cib_assume', name, ...monitorAttribute(one)].map(quoteShell).join(' ')),
      ),
      ['cib_predict', ...new Set([...interrupted, ...harmless])].join(' '),
    ].join('\n'),
    ...(reached !== undefined && { done: reached }),
    commands: [
      ...prepare,
      shell === 'pcs'
        ? 'pcs cluster cib-push "$WORK/after.xml" diff-against="$WORK/before.xml"'
        : 'cib_push before after',
      ': >"$WORK/pushed"',
    ],
    check: [
      reached ?? [],
      ['cib_settles', ...started.map(({ id }) => id)].join(' '),
      stopped.length > 0 ? ['cib_has_stopped', ...stopped.map(({ id }) => id)].join(' ') : [],
    ]
      .flat()
      .join(' && '),
    undo: [
      '[ -e "$WORK/pushed" ] || return 0',
      ...(added.length > 1 ? [['cib_stop', ...added.map(({ id }) => id)].join(' ')] : []),
      'cib_push after before',
      'crm_resource --wait --timeout=900s',
    ],
    restarts: interrupted,
    push: { clusterId: plan.cluster.id, from, cib: to },
    ...(outage && { outage }),
    elementIds: [plan.cluster.id, ...ownersOf(from, to)].filter((id) => changedIds.has(id)),
  };
  return { step, placement, startedIds: started.map(({ id }) => id) };
}

function ownersOf(...cibs: readonly Cib[]): readonly ElementId[] {
  return [...new Set(cibs.flatMap(({ resources }) => resources.flatMap(({ elementIds = [] }) => elementIds)))];
}

/** The outage lasts from the stop until the last of the resources has started again, with the durations of the resilience report. */
function outageOf(
  interrupted: readonly CibPrimitive[],
  returns: (id: string) => boolean,
  { plan, context }: Push,
): Outage | undefined {
  if (interrupted.length === 0) return undefined;
  const { units, ids } = plan;
  const managed = new Map(
    units.flatMap(({ resources }) => resources.map((one) => [ids.primitiveOf(one.id), one] as const)),
  );
  const main = interrupted.filter(({ id }) => !managed.get(id)?.isAuxiliary);
  const named = main.length > 0 ? main : interrupted;
  const services = named.map(({ id }) => managed.get(id)?.title ?? id);
  const back = named.filter(({ id }) => returns(id));
  if (back.length === 0) return { services };
  const times = assumptionsOf(context.after.index.design);
  const durations: Readonly<Record<string, number>> = {
    drbd: times.promoteSeconds,
    filesystem: times.mountSeconds,
    service: times.startSeconds,
  };
  // The agent of an export can wait until the leases of the clients have expired, and for two more seconds.
  const leases = interrupted.flatMap(({ id, parameters }) =>
    isYes(lastOptionValue(parameters, 'wait_for_leasetime_on_stop')) ? (managed.get(id)?.leaseSeconds ?? 0) + 2 : [],
  );
  const seconds = back.reduce(
    (sum, one) => sum + (durations[kindOf(one)] ?? 0),
    leases.reduce((sum, one) => sum + one, times.stopSeconds + times.clientSeconds),
  );
  return { services, seconds };
}
