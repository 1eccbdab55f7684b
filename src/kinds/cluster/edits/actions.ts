import { putElements } from '#core/edits/edit.ts';
import { buildEdit } from '#core/edits/editBuilder.ts';
import { allow, refuse, type Action, type Verdict } from '#core/edits/verdict.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { actionOf, candidateServersOf, isFloating, MAX_TARGETS, Mount, Server, Service } from '#kinds/common/index.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { Cluster, Member, QuorumDevice } from '../model/elements.ts';
import { importedCibOf, withImportedCib } from '../model/importedCib.ts';
import { isReactor } from '../model/managers.ts';
import { memberServers } from '../model/memberServers.ts';
import { dropMoved, dropNew } from './drop.ts';
import { clusterOf, leaveCluster } from './members.ts';
import { partnersOf } from './withPartners.ts';

export function actions(element: ElementBase, context: EditContext): readonly Action[] {
  if (isA(Cluster, element)) return clusterActions(element, context);
  if (isA(Server, element)) return serverActions(element, context);
  if (isA(Member, element)) return addFence(element, context);
  if (isA(Mount, element) || isA(Service, element)) {
    return actionOf('add-floating-address', dropNew('floating-address', element, context), 'Add a virtual IP address');
  }
  return [];
}

function clusterActions(cluster: Cluster, context: EditContext): Action[] {
  const { index } = context;
  const outsiders = index
    .all(Server)
    .filter((server) => clusterOf(index, server.id) === undefined && suits(server, cluster, context));
  return [
    ...actionOf('add-server', dropNew('server', cluster, context), 'Add a server'),
    ...outsiders
      .slice(0, MAX_TARGETS)
      .flatMap((server) =>
        actionOf(`take-${server.id}`, dropMoved(server, cluster, context), `Add ${server.name} to the cluster`),
      ),
    ...actionOf('add-fence-device', dropNew('fence-device', cluster, context)),
    ...actionOf('add-quorum-device', dropNew('quorum-device', cluster, context)),
    ...actionOf('add-floating-address', dropNew('floating-address', cluster, context), 'Add a virtual IP address'),
    ...(importedCibOf(cluster)
      ? actionOf('discard-imported', discardImported(cluster), 'Discard imported configuration')
      : []),
    ...actionOf(
      'change-manager',
      changeManager(cluster, context),
      `Manage with ${isReactor(cluster) ? 'Pacemaker' : 'drbd-reactor'}`,
    ),
  ];
}

/** Discards the imported CIB statements, so that the bundle and the simulation use generated resources and constraints. */
function discardImported(cluster: Cluster): Verdict {
  return allow(`Discard the imported configuration of ${cluster.name}`, (design) =>
    putElements(design, [withImportedCib(cluster, undefined)]),
  );
}

function serverActions(server: Server, context: EditContext): Action[] {
  const { index } = context;
  const own = clusterOf(index, server.id);
  const joins = index
    .all(Cluster)
    .slice(0, MAX_TARGETS)
    .filter((cluster) => suits(server, cluster, context))
    .flatMap((cluster) => actionOf(`join-${cluster.id}`, dropMoved(server, cluster, context), `Join ${cluster.name}`));
  if (!own) return joins;
  const leave = allow(
    `Leave ${own.name}`,
    buildEdit(index.catalog, (builder) => leaveCluster(builder, own.id, server.id)),
  );
  return [...joins, ...addFence(server, context), ...actionOf('leave-cluster', leave)];
}

/** False if the server arbitrates the cluster, or has partners in another one. It can still be dragged there. */
function suits(server: Server, cluster: Cluster, context: EditContext): boolean {
  const { index } = context;
  return (
    index.by(QuorumDevice, 'serverId', server.id).every(({ clusterId }) => clusterId !== cluster.id) &&
    partnersOf(server.id, context).every((id) => id === server.id || (clusterOf(index, id) ?? cluster) === cluster)
  );
}

function addFence(whom: Server | Member, context: EditContext): Action[] {
  return actionOf('add-fence-device', dropNew('fence-device', whom, context), 'Add a fence device');
}

/** Switches a cluster between Pacemaker and drbd-reactor. The old manager's settings are kept, so switching back loses nothing. */
function changeManager(cluster: Cluster, { index, paths }: EditContext): Verdict {
  const back = isReactor(cluster);
  const memberIds = new Set(memberServers(index, cluster.id).map(({ id }) => id));
  const onDrbd = index
    .all(Mount)
    .some(
      (mount) =>
        isFloating(mount) &&
        candidateServersOf(mount).some((id) => memberIds.has(id)) &&
        paths.needs(mount.sourceId).some(({ action }) => action === 'promote'),
    );
  if (!back && !onDrbd) return refuse(`drbd-reactor manages only mounts on DRBD, and ${cluster.name} has none.`);
  return allow(
    `Manage ${cluster.name} with ${back ? 'Pacemaker' : 'drbd-reactor'}`,
    buildEdit(index.catalog, (builder) =>
      builder.patch(cluster, { manager: back ? undefined : ('drbd-reactor' as const) }),
    ),
  );
}
