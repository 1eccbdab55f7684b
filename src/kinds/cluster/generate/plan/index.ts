import { ConfigProblem } from '#bundle/files/configProblem.ts';
import { type ChangeStep, type ExpectedConfig, type HealthCheck } from '#bundle/plan/changeStep.ts';
import { placeOfFile } from '#bundle/plan/installFiles.ts';
import type { ElementId } from '#core/model/element.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { ChangeContext, ChangePart, ElementChange } from '#kinds/contract/kindPlanner.ts';
import { FenceDevice } from '../../model/fenceDevice.ts';
import { importedCibOf } from '../../model/importedCib.ts';
import { isReactor } from '../../model/managers.ts';
import { clusterPlans } from '../config/clusterPlans.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import { cibSteps, type ClusterChange } from './cibSteps.ts';
import functions from './cluster.sh?raw';
import { clusterFacts } from './clusterFacts.ts';
import { corosyncSteps, type CorosyncChange } from './corosyncSteps.ts';
import { cleanupSteps, expectedFaults, type ExpectedFaults } from './expectedFaults.ts';
import { findNodeChange, otherNodes, type NodeChange } from './findNodeChange.ts';
import { manualNodeSteps, procedureFor } from './manualSteps.ts';
import { nodeSteps } from './nodeSteps.ts';
import { reactorSteps } from './reactorSteps.ts';
import { sbdSteps } from './sbdSteps.ts';

/** The mistakes of imported files whose correction is not a change to the CIB. */
const NOT_IN_CIB =
  /^cluster\/(?:two-node-setting-wrong|expected-votes-wrong|corosync-node-incomplete|mount-also-in-fstab)$/;

/** The runbook's steps that start a node with generated keys. */
const STARTING = /^(?:other-cluster|authkeys|qdevice-certificates|corosync|qdevice|pacemaker)$/;

interface PlannedCluster extends ClusterChange {
  readonly node: NodeChange | undefined;
  readonly faults: ExpectedFaults;
  readonly cib: ReturnType<typeof cibSteps>;
  readonly corosync: CorosyncChange;
}

/** Changes to the CIB and to corosync.conf of running Pacemaker clusters, and a node that joins one or replaces another node. */
export function plan(context: ChangeContext): ChangePart {
  const clusters = clusterChanges(context).map((change) => planClusterChange(change, context));
  const clusterOf = ({ id, before, after }: ElementChange): PlannedCluster | undefined => {
    const element = after ?? before;
    const clusterId = element && 'clusterId' in element ? element.clusterId : id;
    return clusters.find((one) => one.before.cluster.id === clusterId);
  };
  const hasNewStatements = context.changes.some(({ fields }) => fields.includes('statements'));
  const handles = (change: ElementChange, field?: string): boolean => {
    if (field?.includes('/')) return field.startsWith('cluster/') && hasNewStatements && !NOT_IN_CIB.test(field);
    const type = (change.after ?? change.before)?.type;
    const cluster = clusterOf(change);
    if (type === 'fence-device')
      return cluster !== undefined && field !== 'domainIds' && !changesSbd(change, field, context);
    if (type === 'member')
      return cluster !== undefined && (field === undefined || cluster.node?.joining.member.id === change.id);
    if (type === 'quorum-device') return cluster?.corosync.isCovered === true;
    return type === 'cluster' && cluster !== undefined && field !== undefined && field !== 'manager';
  };
  const editedHosts = clusters.flatMap(({ corosync, before, node }) =>
    corosync.isCovered ? [...before.members, ...(node ? [node.joining] : [])].map(({ host }) => host) : [],
  );
  const steps = clusters.flatMap((one) => [
    ...(one.node ? nodeSteps(one, one.node, context) : manualNodeSteps(one)),
    ...sbdSteps(one, context),
    ...one.cib.steps,
    ...one.corosync.steps,
    ...cleanupSteps(one, one.faults, one.node !== undefined),
  ]);
  const changing = clusters.flatMap(({ faults }) => faults.hosts);
  const joining = clusters.flatMap(({ after, hostIds }) => otherNodes(after, hostIds));
  return {
    steps: [...steps, ...reactorSteps(context)],
    expected: clusters.flatMap(({ cib, corosync }) => [...cib.expected, ...corosync.expected]),
    health: clusters.flatMap((one) => healthChecks(one)),
    ...(clusters.length > 0 && {
      functions: changing.length > 0 ? `CHANGING_NODES=${quoteShell(changing.join(' '))}\n\n${functions}` : functions,
    }),
    caveats: [
      ...clusters.flatMap(({ cib }) => cib.caveats),
      ...(joining.length > 0 ||
      context.changes.some((change) => (change.after ?? change.before)?.type === 'fence-device')
        ? ['The plan does not fence a node. Test the changed fencing afterward, with stonith_admin --reboot.']
        : []),
    ],
    handles,
    procedureFor,
    handlesStep: ({ stage }, hostId) =>
      (STARTING.test(stage) && joining.some(({ member }) => member.serverId === hostId)) ||
      (/^sbd-(?:disks|unit)$/.test(stage) && clusters.some(({ hostIds }) => hostIds.includes(hostId))),
    handlesFile: (file) => {
      const place = placeOfFile(file);
      return (
        place?.path === '/etc/corosync/corosync.conf' &&
        editedHosts.includes(place.host) &&
        context.after.files.has(file)
      );
    },
  };
}

/** @throws ConfigProblem if a node was replaced with a blank server that the plan cannot join. */
function planClusterChange(change: ClusterChange, context: ChangeContext): PlannedCluster {
  const found = findNodeChange(change, context);
  const joined = corosyncSteps(change, found, context);
  const node = joined.isCovered ? found : undefined;
  const corosync = node === found ? joined : corosyncSteps(change, undefined, context);
  if (!node) requireNothingBlank(change.before, context);
  const faults = expectedFaults(change, context);
  const { steps, expected, caveats } = cibSteps(change, context);
  const withFact = (step: ChangeStep): ChangeStep =>
    step.stage === 'load-cib'
      ? { ...step, provides: [...(step.provides ?? []), clusterFacts(change.after).cib] }
      : step;
  const isRepair = faults.hosts.length + faults.repaired.length > 0;
  const cib = {
    caveats,
    steps: steps.map(withFact),
    expected: isRepair ? expected.map((one) => withoutRepaired(one, node)) : expected,
  };
  return { ...change, node, faults, cib, corosync };
}

/** DRBD's fencing constraint comes and goes with the failure, and the attributes of a node go with the node. */
function withoutRepaired(expected: ExpectedConfig, node: NodeChange | undefined): ExpectedConfig {
  const leaving = node?.leaving ? [`^node ${node.leaving.host.replaceAll('.', '[.]')} `] : [];
  return { ...expected, ignored: [expected.ignored ?? [], '^constraint drbd-fence-by-', leaving].flat().join('|') };
}

function requireNothingBlank({ cluster, members }: ClusterPlan, { blankIds }: ChangeContext): void {
  const blank = members.find(({ member }) => blankIds.has(member.serverId));
  if (!blank) return;
  const message = `The plan cannot join the blank ${blank.host} to ${cluster.name}. It replaces one node at a time, needs corosync.conf from another node, and does not cover drbd-reactor, SBD, SCSI reservations, DLM, or a change to the links or the quorum device in the same plan.`;
  throw new ConfigProblem(message, cluster.id, 'manager');
}

/** No step changes a cluster that is removed, so none can stop its resources for another step. */
function requireNothingHeld({ cluster, units }: ClusterPlan, { stoppedIds }: ChangeContext): void {
  if (!units.some(({ resources }) => resources.some(({ elementIds }) => stoppedIds.has(elementIds[0] ?? '')))) return;
  const message = `The plan cannot move data away from ${cluster.name} and remove that cluster at once. Add the new storage beside it, and remove the cluster in a second plan.`;
  throw new ConfigProblem(message, cluster.id, 'manager');
}

/** The Pacemaker clusters that exist on both sides. */
function clusterChanges(context: ChangeContext): readonly ClusterChange[] {
  const { current, before, after, blankIds } = context;
  const plansOf = (view: ViewContext): ReadonlyMap<ElementId, ClusterPlan> =>
    new Map(
      clusterPlans(view).flatMap((one) => (isReactor(one.plan.cluster) ? [] : [[one.plan.cluster.id, one.plan]])),
    );
  for (const { plan: one } of clusterPlans(before)) if (isReactor(one.cluster)) requireNothingBlank(one, context);
  const [old, now] = [plansOf(before), plansOf(after)];
  return [...plansOf(current)].flatMap(([id, given]) => {
    const [from, to] = [old.get(id), now.get(id)];
    const staying = new Set(to?.members.map(({ member }) => member.serverId));
    const hostIds = given.members
      .map(({ member }) => member.serverId)
      .filter((one) => staying.has(one) && !blankIds.has(one));
    if (hostIds.length === 0) requireNothingBlank(given, context);
    if (from && !to) requireNothingHeld(from, context);
    return from && to && hostIds.length > 0 ? { current: given, before: from, after: to, hostIds } : [];
  });
}

/** SBD and SCSI reservations need changes to disks and a restart of the cluster, unlike their delays and levels. */
function changesSbd({ id }: ElementChange, field: string | undefined, { before, after }: ChangeContext): boolean {
  const usesDisks = [before, after].some(({ index }) =>
    /^fence_(?:sbd|scsi|mpath)$/.test(index.find(FenceDevice, id)?.agent ?? ''),
  );
  return usesDisks && !/^(?:delay|randomDelay|level|parameters|fencingTimeout)$/.test(field ?? '');
}

function healthChecks({ before, after, hostIds, faults, cib: { steps } }: PlannedCluster): readonly HealthCheck[] {
  const [old = [], now = []] = [before, after].map(({ cluster }) =>
    importedCibOf(cluster)?.locations.map(({ id }) => id),
  );
  const lifted = old.filter((id) => id.startsWith('drbd-fence-by-') && !now.includes(id));
  const first = hostIds.slice(0, 1);
  const exempt = [...faults.changed, ...faults.repaired];
  const shells = ['pcs', 'crm'].filter((name) =>
    steps.some(({ commands }) => commands.some((line) => new RegExp(`^(?:CIB_file=\\S+ )?${name} `).test(line))),
  );
  return [
    {
      title: `${before.cluster.name} has quorum, all its nodes are online, and no action has failed${faults.hosts.length + exempt.length > 0 ? ', apart from what the plan changes' : ''}`,
      hostIds: first,
      test: ['cib_is_healthy', ...exempt].map(quoteShell).join(' '),
    },
    ...lifted.map((id) => ({
      title: `DRBD is up to date on all nodes, so that ${id} no longer protects any data`,
      hostIds,
      test: "drbdadm dstate all >/dev/null && ! drbdadm dstate all | grep -E 'Outdated|Inconsistent|DUnknown|Unconfigured'",
    })),
    ...shells.map((name) => ({ title: `${name} is installed`, hostIds: first, test: `command -v ${name}` })),
  ];
}
