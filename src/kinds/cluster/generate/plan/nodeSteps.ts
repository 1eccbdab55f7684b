import type { ChangeStep } from '#bundle/plan/changeStep.ts';
import { facts } from '#bundle/runbook/hostFact.ts';
import { placementOf } from '#core/model/simulationState.ts';
import { primitivesOf } from '#formats/pacemaker/relations.ts';
import { quoteShell } from '#formats/shell.ts';
import { Mount } from '#kinds/common/index.ts';
import type { ChangeContext } from '#kinds/contract/kindPlanner.ts';
import { importedCibOf } from '../../model/importedCib.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import { awaitMembersCommand } from '../runbook/clusterHosts.ts';
import type { ClusterChange } from './cibSteps.ts';
import { clusterFacts } from './clusterFacts.ts';
import type { Node, NodeChange } from './findNodeChange.ts';
import { servesClients } from './interimCib.ts';
import { cibOf } from './runningState.ts';

const FILES = [
  '/etc/corosync/corosync.conf',
  '/etc/corosync/authkey',
  '/etc/corosync/uidgid.d',
  '/etc/pacemaker/authkey',
  '/var/lib/pacemaker/lrm/secrets',
];

/**
 * Joins a node to a running cluster, with the files and keys of another node. Pacemaker starts only after Corosync has found all
 * other nodes, so the new one never forms a partition of its own that could fence them.
 */
export function nodeSteps(change: ClusterChange, node: NodeChange, context: ChangeContext): readonly ChangeStep[] {
  const { after, hostIds } = change;
  const { member, host } = node.joining;
  const [fromId = ''] = hostIds;
  const name = after.cluster.name;
  const units = ['corosync', ...(after.device ? ['corosync-qdevice'] : []), 'pacemaker'];
  const stop = `systemctl disable --now ${units.toReversed().join(' ')}`;
  const own = { phase: 'cluster', stage: 'load-cib', impact: 'none', hostIds: [member.serverId] } as const;
  const { cib, nodeList } = clusterFacts(after);
  return [
    blankCheck(after, node.joining, context),
    ...(node.leaving ? [stopStep(change, node.leaving, context)] : []),
    {
      ...own,
      rank: 2,
      title: `Copy corosync.conf and the keys of ${name} from ${after.hostOf(fromId)}`,
      explanation: `A CIB that ${host} has is set aside, so that it cannot replace that of the cluster.`,
      copied: { fromId, paths: [...FILES, ...(after.device ? ['/etc/corosync/qdevice'] : []), ...fenceFiles(after)] },
      commands: [
        stop,
        'cib_set_aside',
        'install_copies',
        `accepts_corosync ${FILES[0]} || { restore_files; fail 'Corosync rejects the copied files on this host, so they were removed again'; }`,
      ],
      undo: ['restore_files'],
      needs: [facts.packages, nodeList],
      provides: [facts.file('/etc/corosync/corosync.conf')],
      elementIds: [member.id],
    },
    {
      ...own,
      rank: 3,
      title: `Start ${host} as a node of ${name}`,
      explanation: `Pacemaker starts only after Corosync has found all other nodes, so that ${host} cannot fence them.`,
      commands: [
        `corosync_join ${after.members.length}`,
        ...units.map((unit) => `systemctl enable --now ${unit}`),
        awaitMembersCommand([{ id: member.serverId, host }], 300),
      ],
      check: `have_joined ${host} && crm_resource --wait --timeout=900s`,
      undo: [stop],
      joiningId: member.serverId,
      needs: [
        cib,
        facts.file('/etc/corosync/corosync.conf'),
        facts.replicas,
        facts.names,
        // The cluster can start a service here at once.
        ...context.after.index.by(Mount, 'serverId', member.serverId).map(({ path }) => facts.mount(path)),
        { ...facts.ports, on: [member.serverId, ...hostIds] },
      ],
      elementIds: [member.id],
    },
  ];
}

/** The runbook's test for another cluster accepts a node of this one, which a plan must never take for a blank host. */
function blankCheck({ cluster, name }: ClusterPlan, { member, host }: Node, { after }: ChangeContext): ChangeStep {
  const conflicts = after.deployment.steps.filter(
    ({ stage, done, elementIds }) => stage === 'other-cluster' && done && elementIds.includes(cluster.id),
  );
  return {
    phase: 'preflight',
    stage: 'other-cluster',
    title: `Check that ${host} runs no cluster`,
    impact: 'none',
    hostIds: [member.serverId],
    commands: [
      `! corosync-cmapctl -g totem.cluster_name 2>/dev/null | grep ' = ${name}$' >/dev/null || fail '${host} is a running node of ${name}, not a blank server'`,
      ...conflicts.map(({ run }) => run),
    ],
    undo: 'It changes nothing.',
    elementIds: [],
  };
}

function stopStep({ before: plan }: ClusterChange, { member, host }: Node, { before }: ChangeContext): ChangeStep {
  const { serverId } = member;
  const moved = plan.units
    .flatMap(({ resources }) => resources)
    .filter(({ id, form }) => {
      const { startedOn, promotedOn } = placementOf(before.simulation, id);
      return (form.type === 'promotable' ? promotedOn : form.type === 'clone' ? [] : startedOn).includes(serverId);
    });
  // Clients notice neither a fence device that moves, nor the stop of one instance of a clone.
  const cib = cibOf(plan, before);
  const membersOf = (form: string, ids?: readonly string[]): readonly string[] =>
    cib.resources.flatMap((one) =>
      one.form !== 'primitive' && one.form === form && (ids?.includes(one.id) ?? true) ? one.memberIds : [],
    );
  const restarts = moved.flatMap(({ id }) => plan.ids.primitiveOf(id) ?? []);
  const expected = [
    ...restarts,
    ...membersOf('clone'),
    ...membersOf('group', membersOf('clone')),
    ...primitivesOf(cib).flatMap((one) => (servesClients(one) ? [] : one.id)),
  ];
  const effect =
    moved.length > 0
      ? ' Otherwise its services are interrupted while they move to another node.'
      : ' The script tests what runs there, and asks before it interrupts a service.';
  return {
    phase: 'storage',
    stage: 'drbd-unit',
    rank: -1,
    title: `Stop the cluster on ${host}`,
    impact: moved.length > 0 ? 'interrupts' : 'degraded',
    explanation: `The step is skipped if ${host} cannot be reached.${effect}`,
    hostIds: [serverId],
    commands: [`systemctl disable --now pacemaker${plan.device ? ' corosync-qdevice' : ''} corosync`],
    check: '! systemctl is-active --quiet corosync',
    undo: 'A node that was replaced is not started again.',
    preview: ['cib_predict_leaving', ...new Set(expected)].join(' '),
    restarts,
    provides: [facts.idle],
    elementIds: [],
  };
}

/** The password scripts and keys that the imported fence devices read, without the programs of the system. */
function fenceFiles({ cluster }: ClusterPlan): readonly string[] {
  const values = (importedCibOf(cluster)?.resources ?? [])
    .flatMap((one) => (one.form === 'primitive' && one.fence ? one.parameters : []))
    .flatMap(({ name, value }) => (/_script$|^identity_file$/.test(name) ? value.split(/\s+/) : []));
  return [...new Set(values.filter((word) => /^\/(?!(?:usr\/)?s?bin\/)[\w./-]+[^/]$/.test(word)))].map(quoteShell);
}
