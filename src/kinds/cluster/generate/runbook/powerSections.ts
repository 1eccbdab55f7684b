import { linesOf } from '#bundle/files/configFragment.ts';
import type { RunbookSection } from '#bundle/runbook/deployment.ts';
import { commandBlock, powerSteps } from '#bundle/runbook/powerProcedure.ts';
import { mountsOn, RETRY_SECONDS, Server } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { isReactor } from '../../model/managers.ts';
import { usesLocks } from '../config/dlmFiles.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import { RETRY_TIMER } from '../config/recoveryUnits.ts';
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
      down: `Find the active hosts among ${list} with \`drbd-reactorctl status\`. On every other host, run \`systemctl stop drbd-reactor\`, so that it
cannot take over. Then run \`drbd-reactorctl evict --keep-masked\` and \`systemctl stop drbd-reactor\` on one active host after the other. When
\`drbdadm status\` shows no primary, run \`systemctl poweroff\` on each host.`,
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

function retries({ name }: ClusterPlan): string {
  return `## Cluster ${name}: a resource stays stopped

Every ${RETRY_SECONDS} s, \`${RETRY_TIMER}\` repeats each failed start, unless that would interrupt a running service or the resource has its own
\`failure-timeout\`. It also clears a failure from before the network mount or LUN of that resource had reached the node after its boot. \`journalctl -u quorate-starts\` shows what it did.

Any other failure stays, and \`80-verify.sh --health\` warns of it. Once the cause is gone, run \`crm_resource --cleanup\`. That can move services.

At boot, the start of Pacemaker and of each network mount is repeated until it succeeds, or until you stop that unit.
\`systemctl stop 'quorate-retry@*'\` ends all of these retries on a host.`;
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
