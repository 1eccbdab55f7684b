import { buildEdit } from '#core/edits/editBuilder.ts';
import { allow, refuse, type Verdict } from '#core/edits/verdict.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { formatNames, joinNames } from '#core/rules/formatNames.ts';
import { addServer, FloatingAddress, Mount, Server, Service, Site } from '#kinds/common/index.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { Cluster, FenceDevice, Member } from '../model/elements.ts';
import { isInsideTarget } from '../model/fenceMethod.ts';
import { memberServers } from '../model/memberServers.ts';
import { addClusterFencing, addFloatingAddress, addQuorumDevice, addServerFencing } from './guards.ts';
import { addCluster, clusterOf, joinCluster, leaveCluster, ownFenceDevices } from './members.ts';
import { dropOnSharedDisk } from './sbdDisk.ts';
import { withPartners } from './withPartners.ts';

/** Decides what dropping a new palette item on `target` does: the resulting edit, or the reason why it is refused. */
export function dropNew(item: string, target: ElementBase | undefined, context: EditContext): Verdict | undefined {
  switch (item) {
    case 'cluster':
      return dropCluster(target, context);
    case 'server':
      return isA(Cluster, target) ? addMember(target, context) : undefined;
    case 'fence-device':
      return dropFenceDevice(target, context);
    case 'quorum-device':
      return dropQuorumDevice(target, context);
    case 'floating-address':
      return dropFloatingAddress(target, context);
    default:
      return isA(Cluster, target) ? dropOnCluster(item, target, context) : undefined;
  }
}

/** A service goes onto the first node that accepts it. */
function dropOnCluster(item: string, cluster: Cluster, context: EditContext): Verdict | undefined {
  const nodes = memberServers(context.index, cluster.id);
  if (!item.startsWith('service-')) return undefined;
  const verdicts = nodes.map(({ id }) => context.drop({ new: item }, id));
  return verdicts.find(({ ok }) => ok) ?? verdicts[0];
}

function dropCluster(target: ElementBase | undefined, context: EditContext): Verdict | undefined {
  const { index } = context;
  if (!target)
    return allow(
      'Add a cluster',
      buildEdit(index.catalog, (builder) => addCluster(builder)),
    );
  if (!isA(Server, target)) return undefined;
  const own = clusterOf(index, target.id);
  if (own) return refuse(`${target.name} is already a node of ${own.name}.`);
  const nodes = withPartners(target, context);
  return allow(
    `Add a cluster with ${formatNames(nodes)}`,
    buildEdit(index.catalog, (builder) => {
      const { id } = addCluster(builder);
      for (const node of nodes) joinCluster(builder, id, node.id);
    }),
  );
}

function addMember(cluster: Cluster, { index }: EditContext): Verdict {
  return allow(
    `Add a server to ${cluster.name}`,
    buildEdit(index.catalog, (builder) => joinCluster(builder, cluster.id, addServer(builder).id)),
  );
}

function dropFenceDevice(target: ElementBase | undefined, context: EditContext): Verdict | undefined {
  const { index } = context;
  const only = onlyCluster(context);
  if (isA(Cluster, target)) return addClusterFencing(target, context);
  if (!target)
    return only
      ? addClusterFencing(only, context)
      : refuse('A fence device must belong to a cluster. Drop it onto a cluster.');
  const server = isA(Member, target) ? index.find(Server, target.serverId) : target;
  if (!isA(Server, server)) return dropOnSharedDisk(target, context);
  const cluster = clusterOf(index, server.id);
  if (!cluster)
    return refuse(
      `${server.name} is not in a cluster. Only cluster nodes can be fenced, so drop a cluster onto it first.`,
    );
  return addServerFencing(cluster, server, index);
}

function dropQuorumDevice(target: ElementBase | undefined, context: EditContext): Verdict | undefined {
  if (isA(Cluster, target)) return addQuorumDevice(target, {}, context);
  if (target && !isA(Server, target) && !isA(Site, target)) return undefined;
  const own = isA(Server, target) ? clusterOf(context.index, target.id) : undefined;
  const cluster = own ?? onlyCluster(context);
  if (!cluster) return refuse('A quorum device must belong to a cluster. Drop it onto a cluster.');
  const place = isA(Server, target) ? { host: target } : isA(Site, target) ? { site: target } : {};
  return addQuorumDevice(cluster, place, context);
}

function dropFloatingAddress(target: ElementBase | undefined, context: EditContext): Verdict | undefined {
  const { index } = context;
  if (isA(Cluster, target)) return addFloatingAddress(target, undefined, context);
  if (isA(Mount, target) || isA(Service, target) || isA(Server, target)) {
    const server = isA(Server, target) ? target : index.find(Server, target.serverId);
    const cluster = server && clusterOf(index, server.id);
    if (!cluster) return refuse(`${server?.name ?? 'The server'} is not in a cluster. Drop a cluster onto it first.`);
    return addFloatingAddress(cluster, isA(Server, target) ? undefined : target, context);
  }
  if (target) return undefined;
  const only = onlyCluster(context);
  return only
    ? addFloatingAddress(only, undefined, context)
    : refuse('A virtual IP address must belong to a cluster. Drop it onto a cluster.');
}

function onlyCluster({ index }: EditContext): Cluster | undefined {
  const [first, second] = index.all(Cluster);
  return second ? undefined : first;
}

/** Decides what moving an existing element does, including the updates to memberships, fence devices and virtual IP addresses. */
export function dropMoved(
  moved: ElementBase,
  target: ElementBase | undefined,
  context: EditContext,
): Verdict | undefined {
  if (isA(Server, moved)) return moveServer(moved, target, context);
  if (isA(FloatingAddress, moved)) return follow(moved, target, context);
  if (isA(FenceDevice, moved) && isA(Server, target)) return aim(moved, target, context);
  return undefined;
}

function moveServer(
  server: Server,
  target: ElementBase | undefined,
  { index, containerOf }: EditContext,
): Verdict | undefined {
  const own = clusterOf(index, server.id);
  if (!target) {
    if (!own || containerOf(server.id) !== own.id) return undefined;
    const lost = ownFenceDevices(index, own.id, server.id).map(({ name }) => name);
    return allow(
      `Remove ${server.name} from ${own.name}${lost.length > 0 ? ` and delete ${joinNames(lost)}` : ''}`,
      buildEdit(index.catalog, (builder) => leaveCluster(builder, own.id, server.id)),
    );
  }
  if (!isA(Cluster, target)) return undefined;
  if (own?.id === target.id) return refuse(`${server.name} is already a node of ${target.name}.`);
  return allow(
    own ? `Move ${server.name} from ${own.name} to ${target.name}` : `Add ${server.name} to ${target.name}`,
    buildEdit(index.catalog, (builder) => joinCluster(builder, target.id, server.id)),
  );
}

function follow(
  address: FloatingAddress,
  target: ElementBase | undefined,
  { index }: EditContext,
): Verdict | undefined {
  if (!isA(Mount, target) && !isA(Service, target)) return undefined;
  if (address.followsId === target.id) return refuse(`${address.name} is already colocated with ${target.name}.`);
  const cluster = clusterOf(index, target.serverId);
  if (cluster?.id !== address.clusterId)
    return refuse(
      `${target.name} is not in the same cluster as ${address.name}. Drag its server into that cluster first.`,
    );
  return allow(
    `Colocate ${address.name} with ${target.name}`,
    buildEdit(index.catalog, (builder) => builder.patch(address, { followsId: target.id })),
  );
}

function aim(device: FenceDevice, server: Server, { index }: EditContext): Verdict {
  if (device.targetIds.includes(server.id)) return refuse(`${device.name} already fences ${server.name}.`);
  if (clusterOf(index, server.id)?.id !== device.clusterId)
    return refuse(`${server.name} is not in the same cluster as ${device.name}. Drag it into that cluster first.`);
  if (isInsideTarget(device) && device.targetIds.length > 0)
    return refuse(
      `${device.name} is a BMC, which controls only its own server. Drop a new fence device onto ${server.name}.`,
    );
  return allow(
    `Use ${device.name} to fence ${server.name}`,
    buildEdit(index.catalog, (builder) => builder.patch(device, { targetIds: [...device.targetIds, server.id] })),
  );
}
