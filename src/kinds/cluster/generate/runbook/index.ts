import { linesOf } from '#bundle/files/configFragment.ts';
import { recordSteps } from '#bundle/runbook/deployedState.ts';
import type {
  DeploymentPart,
  Drill,
  RunbookSection,
  RunbookStep,
  Secret,
  MonitorCommand,
} from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { quoteShell } from '#formats/shell.ts';
import { filesystemStateKey, formatStep } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { QuorumDevice } from '../../model/elements.ts';
import { fenceAddress } from '../../model/fenceAddress.ts';
import { usesReservations } from '../../model/fenceMethod.ts';
import { isReactor } from '../../model/managers.ts';
import { tokenTimeout } from '../../model/tokenTimeout.ts';
import { clusterPlans, type PlacedPlan } from '../config/clusterPlans.ts';
import { fenceSecrets } from '../config/fenceSecrets.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import { isOnSharedGroup, plannedFilesystems } from '../config/plannedFilesystems.ts';
import { clusterHosts, clusterScopedName } from './clusterHosts.ts';
import { conflictSteps } from './conflictSteps.ts';
import { drillNodes, drillSteps } from './drillSteps.ts';
import { fenceSteps } from './fenceSteps.ts';
import { healthChecks } from './healthChecks.ts';
import { heldServices } from './heldServices.ts';
import { kdumpSteps } from './kdumpSteps.ts';
import { pacemakerLibrary } from './library/index.ts';
import { loadSteps } from './loadSteps.ts';
import { lockUnitSteps } from './lockUnitSteps.ts';
import { packages, repositorySteps } from './packages.ts';
import { ports } from './ports.ts';
import { powerSections } from './powerSections.ts';
import { qdeviceSecrets, qdeviceSteps } from './quorumDevice.ts';
import { reactorSteps } from './reactorSteps.ts';
import { resourceSteps } from './resourceSteps.ts';
import { updateSection } from './rollingUpdate.ts';
import { sbdSteps } from './sbdSteps.ts';
import { serviceSteps } from './serviceSteps.ts';
import { startSteps } from './startSteps.ts';
import { verifySteps } from './verifySteps.ts';

/** Deploys clusters: keys, configuration, fencing tests and resources. */
export function deploy(context: ViewContext): DeploymentPart {
  const { index } = context;
  const plans = clusterPlans(context);
  const ofPacemaker = plans.filter(({ plan }) => !isReactor(plan.cluster));
  return {
    packages: plans.flatMap(({ plan }) => packages(plan, index)),
    ports: plans.flatMap(({ plan }) => ports(plan, index)),
    secrets: ofPacemaker.flatMap((placed) => secrets(placed, index)),
    steps: [
      ...plans.flatMap((placed) => filesystemSteps(placed, context)),
      ...plans.flatMap((placed) =>
        isReactor(placed.plan.cluster) ? reactorSteps(placed.plan, index) : pacemakerSteps(placed, context),
      ),
    ],
    library: ofPacemaker.flatMap(({ plan }) => pacemakerLibrary(heldServices(plan, context).length > 0)),
    sections: plans.flatMap(({ plan }) => [
      updateSection(plan, index),
      ...powerSections(plan, context),
      teardown(plan, index),
    ]),
    health: plans.flatMap(({ plan }) => healthChecks(plan, context)),
    drills: drills(index),
    drillSteps: ofPacemaker.flatMap(({ plan }) => drillSteps(plan, index)),
    drillNodes: ofPacemaker.flatMap(({ plan }) => drillNodes(plan, index)),
    watches: plans.flatMap(({ plan }) => watches(plan, index)),
  };
}

function pacemakerSteps(placed: PlacedPlan, context: ViewContext): readonly RunbookStep[] {
  const { index } = context;
  return [
    ...repositorySteps(placed.plan, index),
    ...conflictSteps(placed.plan, index),
    ...lockUnitSteps(placed.plan, index),
    ...reachabilitySteps(placed.plan, index),
    ...kdumpSteps(placed.plan, index),
    ...startSteps(placed, index),
    ...qdeviceSteps(placed, index),
    ...sbdSteps(placed, index),
    ...loadSteps(placed, context),
    ...fenceSteps(placed.plan, index),
    ...resourceSteps(placed.plan, context),
    ...serviceSteps(placed.plan, context),
    ...verifySteps(placed.plan, context),
  ];
}

/** Failure drills for quorum devices. Their vote matters only if something else also fails. */
function drills(index: DesignIndex): readonly Drill[] {
  return index.all(QuorumDevice).map(({ id }) => ({
    elementId: id,
    how: 'On the quorum device host, run `systemctl stop corosync-qnetd`.',
    back: 'Start the quorum device again: `systemctl start corosync-qnetd`.',
  }));
}

/**
 * Creates each filesystem once, on its mount's preferred server. Filesystems in a shared volume group wait until the cluster has started the lock
 * manager.
 */
function filesystemSteps({ plan, folder }: PlacedPlan, context: ViewContext): readonly RunbookStep[] {
  return plannedFilesystems(plan, context).flatMap(({ name, filesystem, device, homes: [home, ...others] }) => {
    const { fsType, id } = filesystem;
    const isShared = isOnSharedGroup(filesystem, context.index);
    const thing = filesystemStateKey(device);
    return [
      formatStep({
        phase: isShared ? 'resources' : 'shared-storage',
        stage: 'filesystem',
        hostIds: [home],
        type: fsType,
        device,
        name,
        thing,
        // Some mkfs programs prompt for confirmation.
        run: `CONFIRM=${quoteShell(name)} bash "$BUNDLE/${folder}/mkfs.sh" <<<y`,
        elementIds: [id],
      }),
      ...recordSteps({
        phase: isShared ? 'clients' : 'cluster',
        title: `Record that ${fsType} on ${device} was created`,
        hostIds: others,
        things: [thing],
        elementIds: [id],
      }),
    ];
  });
}

const RESERVATIONS_REMAIN = `

The SCSI reservations remain, and reject writes from unregistered hosts. After you remove the cluster permanently, clear them
on one node: list the keys with \`sg_persist --in --read-keys DEVICE\`, then run
\`sg_persist --out --clear --param-rk=KEY DEVICE\` with the key of that node. For fence_mpath, use \`mpathpersist\` instead.`;

/** Checks early that fence devices are reachable from their nodes, long before 50-fencing-test.sh uses them. */
function reachabilitySteps(plan: ClusterPlan, index: DesignIndex): readonly RunbookStep[] {
  const hosts = clusterHosts(plan, index);
  const asked = plan.cluster.fencing === 'off' ? [] : plan.fences;
  return asked.flatMap(({ device, avoids, id }): RunbookStep[] => {
    const address = fenceAddress(device);
    if (address === '') return [];
    return [
      {
        phase: 'preflight',
        stage: 'fence-reachable',
        title: `Check that ${id} at ${address} is reachable`,
        requires: `Set up the fence device ${id} at ${address}, and a route to it. The fencing test checks its credentials.`,
        hostIds: hosts.flatMap(({ id: hostId, host }) => (host === avoids ? [] : [hostId])),
        run: `need_reach ${quoteShell(address)}`,
        elementIds: [device.id],
      },
    ];
  });
}

/** The cluster keys, fence device credentials and quorum device certificates. */
function secrets({ plan, folder }: PlacedPlan, index: DesignIndex): readonly Secret[] {
  const { cluster } = plan;
  const hostIds = clusterHosts(plan, index).map(({ id }) => id);
  const key = (name: string, title: string, bytes: number): Secret => ({
    name: clusterScopedName(name, plan, folder),
    title,
    hostIds,
    origin: { type: 'command', command: `make_key ${bytes}` },
    elementIds: [cluster.id],
  });
  return [
    // The same length as the keys of corosync-keygen(8) and pcs(8).
    ...(cluster.encryption === 'off'
      ? []
      : [key('corosync_authkey', `Corosync authentication key for ${plan.name}`, 256)]),
    key('pacemaker_authkey', `Pacemaker authentication key for ${plan.name}`, 256),
    ...fenceSecrets(plan),
    ...qdeviceSecrets({ plan, folder }, index),
  ];
}

/** How to remove a cluster: services first, nodes last. */
function teardown(plan: ClusterPlan, index: DesignIndex): RunbookSection {
  const hosts = clusterHosts(plan, index).map(({ host }) => `\`${host}\``);
  const list = hosts.join(', ');
  const text = isReactor(plan.cluster)
    ? `## Cluster ${plan.name}

Run these commands on ${list}. To prevent a failover, finish with the node that runs the services (see \`drbd-reactorctl status\`):

1. Stop the services on the node: \`drbd-reactorctl disable --now\`
1. Stop and disable drbd-reactor: \`systemctl disable --now drbd-reactor\`

The files in \`/etc/drbd-reactor.d\` and all data are preserved.`
    : `## Cluster ${plan.name}

1. On ${hosts[0] ?? ''}, stop all resources: run \`crm_attribute --type crm_config --name stop-all-resources --update true\`, then
   \`crm_resource --wait\`. Do not continue until \`crm_mon -1\` lists no running resources other than fence devices. A node
   that is stopped while it runs services is fenced.
1. On ${list}, run \`systemctl disable --now pacemaker${plan.device ? ' corosync-qdevice' : ''} corosync\`.
1. To remove the cluster permanently, delete \`/var/lib/pacemaker/cib\`, \`/etc/corosync\`, \`/etc/pacemaker/authkey\` and the
   secrets in \`/etc/quorate/secrets\`.

All data is preserved. To restart the cluster instead of removing it, enable and start the same services, then run
\`crm_attribute --type crm_config --name stop-all-resources --delete\`.${plan.fences.some(({ device }) => usesReservations(device)) ? RESERVATIONS_REMAIN : ''}`;
  return { page: 'teardown', topic: 'cluster', lines: linesOf(text, plan.cluster.id) };
}

/** Commands that show resource placement and membership. */
function watches(plan: ClusterPlan, index: DesignIndex): readonly MonitorCommand[] {
  const hostIds = clusterHosts(plan, index).map(({ id }) => id);
  if (isReactor(plan.cluster)) {
    return [{ command: 'drbd-reactorctl status', shows: 'Services that drbd-reactor runs on this host', hostIds }];
  }
  return [
    {
      command: 'crm_mon -1 -r',
      shows: `Nodes, resource locations and failures. A failed node is detected after about ${secondsToNotice(plan)} s.`,
      hostIds,
    },
    { command: 'corosync-quorumtool -s', shows: 'Votes and quorum', hostIds },
    { command: 'stonith_admin --history "*"', shows: 'Fencing history', hostIds },
  ];
}

/** The seconds until Corosync declares a node lost: token plus consensus timeout, by default 1.2 times the token (corosync.conf(5), consensus). */
function secondsToNotice({ cluster, members }: ClusterPlan): number {
  const token = tokenTimeout(cluster, members.length);
  return Math.ceil((token + (cluster.consensus ?? 1.2 * token)) / 1000);
}
