import { linesOf } from '#bundle/files/configFragment.ts';
import type { RunbookSection } from '#bundle/runbook/deployment.ts';
import { commandBlock, powerSteps } from '#bundle/runbook/powerProcedure.ts';
import { mountsOn, Server, TRY_AGAIN } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { isReactor } from '../../model/managers.ts';
import { metaAttributes } from '../../model/metaAttributes.ts';
import { usesLocks } from '../config/dlmFiles.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import { clusterHosts } from './clusterHosts.ts';

const STOP_ALL = 'crm_attribute --type crm_config --name stop-all-resources';

/** Tells Pacemaker that a node is off, in place of a fence device that may have no power itself. */
export function confirmOffCommand(host: string): string {
  return `stonith_admin --confirm ${host}`;
}

/** Gives quorum to the nodes that are there (votequorum(5), wait_for_all and expected_votes). */
export const UNBLOCK_COMMANDS: readonly string[] = [
  'corosync-cmapctl -s quorum.cancel_wait_for_all u8 1',
  `corosync-quorumtool -s || corosync-quorumtool -e "$(corosync-quorumtool -s | sed -n 's/^Total votes: *//p')"`,
];

/** How a cluster is shut down and started, what it retries, and how one of its nodes starts alone. */
export function powerSections(plan: ClusterPlan, { index, paths }: ViewContext): readonly RunbookSection[] {
  const { cluster, name, device } = plan;
  const hosts = clusterHosts(plan, index);
  const list = hosts.map(({ host }) => `\`${host}\``).join(', ');
  const elementIds = [cluster.id, ...hosts.map(({ id }) => id)];
  const usesShare = hosts.some(({ id }) =>
    mountsOn(index, id).some(({ sourceId }) => paths.systemPath(sourceId, id)?.share),
  );
  const layer = usesShare ? 'client-clusters' : 'storage-clusters';
  if (isReactor(cluster))
    return powerSteps(layer, elementIds, {
      down: `On ${list}, run \`drbd-reactorctl evict --keep-masked\`, last on the host that runs the services. Then run \`systemctl poweroff\` on each.`,
      up: `Power on ${list}. drbd-reactor starts the services once DRBD has quorum.`,
    });
  const witness = `\`${index.find(Server, device?.serverId)?.hostName}\``;
  return [
    ...powerSteps(layer, elementIds, {
      down: `Stop the cluster ${name}. On one node, run \`${STOP_ALL} --update true\`, and then
\`crm_resource --wait\`. When \`crm_mon -1\` lists no running resource except fence devices, run \`systemctl poweroff\` on ${list}.`,
      up: `Power on ${list}. When \`crm_mon -1\` lists all nodes as online, run
\`${STOP_ALL} --delete\` on one of them.`,
    }),
    ...(device
      ? powerSteps('servers', [device.id, device.serverId], {
          down: `On ${witness}, which has the quorum device of ${name}, run \`systemctl poweroff\`.`,
          up: `Power on ${witness}.`,
        })
      : []),
    { page: 'power', topic: 'cluster', lines: linesOf(`${retries(plan)}\n\n${survivor(plan)}`, cluster.id) },
  ];
}

function retries({ name, units, cluster, ids }: ClusterPlan): string {
  const left = units
    .flatMap(({ resources }) => resources)
    .filter((resource) => !resource.isAuxiliary && metaAttributes(resource)['failure-timeout'] === undefined)
    .flatMap(({ id }) => ids.primitiveOf(id) ?? []);
  const cleanup = 'Once the cause is gone, `crm_resource --cleanup` starts it at once.';
  const rule = cluster.imported
    ? 'The cluster keeps its imported settings. Pacemaker repeats a failed start only for a resource with a `failure-timeout`.'
    : `Pacemaker repeats a failed start after ${TRY_AGAIN / 60} minutes, unless the resource has another \`failure-timeout\`.`;
  const exceptions =
    cluster.imported || left.length === 0
      ? ''
      : `\n\nThese resources need that command, because an automatic retry could move a healthy service: ${left.map((id) => `\`${id}\``).join(', ')}.`;
  return `## Cluster ${name}: a resource stays stopped\n\n${rule}\n${cleanup}${exceptions}`;
}

function survivor(plan: ClusterPlan): string {
  const replicates = plan.units.some(({ resources }) => resources[0].storageQuorum);
  const steps = [
    `Make sure that each missing node is off, and stays off: disconnect its power. **If one is only unreachable and still runs, these steps
   corrupt the data.**`,
    `When \`crm_mon -1\` shows a current DC, confirm that for each missing node:\n\n${commandBlock([confirmOffCommand('NODE')])}\n`,
    ...(replicates ? ['Follow **DRBD** below for each resource. It says which writes may be lost.'] : []),
    `Give the node quorum. Pacemaker then starts the services.\n\n${commandBlock(UNBLOCK_COMMANDS)}\n`,
    ...(usesLocks(plan)
      ? [
          'If a mount hangs and `dlm_tool status` shows that it waits for fencing, run `dlm_tool fence_ack ID` with the ID of the missing node.',
        ]
      : []),
    'Power on the other nodes when they are repaired. They join by themselves, and the votes return to normal. If the survivor reboots\n   before that, repeat these steps.',
  ];
  const loss = replicates
    ? ''
    : ' The data is not on the nodes, so only what a crash loses is lost: writes that were never flushed.';
  return `## Cluster ${plan.name}: only one node survives

A node that boots without quorum starts nothing, because the others might be running. \`corosync-quorumtool -s\` then shows
\`Quorate: No\`.${loss} Run the commands on the survivor.

${steps.map((step) => `1. ${step}`).join('\n')}`;
}
