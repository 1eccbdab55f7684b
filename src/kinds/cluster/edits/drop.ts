import { buildEdit } from '#core/edits/editBuilder.ts';
import { allow, refuse, choiceOf, type Verdict } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { formatNames, joinNames } from '#core/rules/formatNames.ts';
import {
  addServer,
  FloatingAddress,
  Mount,
  Server,
  Service,
  Site,
  MAX_TARGETS,
  Tier,
  addServerAmong,
  serversAt,
  mountsOf,
  isConfigured,
} from '#kinds/common/index.ts';
import { addingMissing, afterAdding } from '#kinds/contract/composeGestures.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { Cluster, FenceDevice, Member, QuorumDevice } from '../model/elements.ts';
import { isInsideTarget } from '../model/fenceMethod.ts';
import { isReactor } from '../model/managers.ts';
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

/** A service goes onto the first node that accepts it, and a mount onto the storage of the nodes. */
function dropOnCluster(item: string, cluster: Cluster, context: EditContext): Verdict | undefined {
  const nodes = memberServers(context.index, cluster.id);
  if (item === 'mount') {
    const { index, paths } = context;
    const shared = index.elements.filter(
      (one) =>
        context.isStorage(one) &&
        mountsOf(index, one.id).length === 0 &&
        nodes.filter(({ id }) => paths.reaches(one.id).includes(id)).length > 1,
    );
    return choiceOf(shared.map(({ id }) => context.drop({ new: item }, id)));
  }
  if (!item.startsWith('service-')) return undefined;
  if (nodes.length === 0) {
    const label = `Add a server with this service to ${cluster.name}`;
    return afterAdding(context, { label, item: 'server', into: cluster }, (later, id) => later.drop({ new: item }, id));
  }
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
  // Other containers, such as a tier or a pool, stand for their servers.
  if (!isA(Server, target) && !isA(Site, target) && !isA(Tier, target) && !hasMembers(target, index)) return undefined;
  const own = clusterOf(index, target.id);
  if (own) return refuse(`${target.name} is already a node of ${own.name}.`);
  const candidates = isA(Server, target)
    ? withPartners(target, context)
    : !isA(Site, target)
      ? serversAt(target, context)
      : index
          .by(Server, 'siteId', target.id)
          .filter(
            ({ id }) => context.containerOf(id) === target.id && index.by(QuorumDevice, 'serverId', id).length === 0,
          );
  const nodes = candidates.filter(({ id }) => !clusterOf(index, id));
  if (nodes.length === 0) return isA(Site, target) ? addPairIn(target, context) : undefined;
  return (isA(Server, target) ? allow : addingMissing)(
    `Add a cluster with ${formatNames(nodes)}`,
    buildEdit(index.catalog, (builder) => {
      const { id } = addCluster(
        builder,
        nodes.map((node) => node.id),
      );
      for (const node of nodes) joinCluster(builder, id, node.id);
    }),
  );
}

function hasMembers({ id }: ElementBase, index: DesignIndex): boolean {
  return index.children(id).some(({ type }) => index.catalog.get(type)?.namedAfter !== undefined);
}

/** A cluster is where its nodes are. */
function addPairIn(site: Site, { index }: EditContext): Verdict {
  return addingMissing(
    `Add a cluster of two new servers in ${site.name}`,
    buildEdit(index.catalog, (builder) => {
      const { id } = addCluster(builder);
      for (let count = 0; count < 2; count += 1) joinCluster(builder, id, addServer(builder, { siteId: site.id }).id);
    }),
  );
}

/** For an item that is dropped outside any cluster: the only cluster, or a choice. */
function inAnyCluster(what: string, { index }: EditContext, add: (cluster: Cluster) => Verdict): Verdict {
  return (
    choiceOf(index.all(Cluster).slice(0, MAX_TARGETS).map(add)) ??
    refuse(`${what} must belong to a cluster, and the design has none. Add a cluster first.`)
  );
}

function addMember(cluster: Cluster, { index }: EditContext): Verdict {
  return allow(
    `Add a server to ${cluster.name}`,
    buildEdit(index.catalog, (builder) =>
      joinCluster(
        builder,
        cluster.id,
        addServerAmong(
          builder,
          memberServers(index, cluster.id).map(({ id }) => id),
        ).id,
      ),
    ),
  );
}

function dropFenceDevice(target: ElementBase | undefined, context: EditContext): Verdict | undefined {
  const { index } = context;
  if (isA(Cluster, target) && !isReactor(target) && memberServers(index, target.id).length === 0)
    return afterAdding(
      context,
      { label: `Add a server with a fence device to ${target.name}`, item: 'server', into: target },
      () => undefined,
    );
  if (isA(Cluster, target)) return addClusterFencing(target, context);
  if (!target) return inAnyCluster('A fence device', context, (one) => addClusterFencing(one, context));
  const server = isA(Member, target) ? index.find(Server, target.serverId) : target;
  if (!isA(Server, server)) return dropOnSharedDisk(target, context);
  const cluster = clusterOf(index, server.id);
  // Each node of a new cluster gets a fence device.
  if (!cluster)
    return afterAdding(
      context,
      { label: `Add a cluster with fencing for ${server.name}`, item: 'cluster', into: server },
      () => undefined,
    );
  return addServerFencing(cluster, server, index);
}

function dropQuorumDevice(target: ElementBase | undefined, context: EditContext): Verdict | undefined {
  if (isA(Cluster, target)) return addQuorumDevice(target, {}, context);
  if (target && !isA(Server, target) && !isA(Site, target)) return undefined;
  const own = isA(Server, target) ? clusterOf(context.index, target.id) : undefined;
  const place = isA(Server, target) ? { host: target } : isA(Site, target) ? { site: target } : {};
  const add = (cluster: Cluster): Verdict => addQuorumDevice(cluster, place, context);
  return own ? add(own) : inAnyCluster('A quorum device', context, add);
}

function dropFloatingAddress(target: ElementBase | undefined, context: EditContext): Verdict | undefined {
  const { index } = context;
  if (isA(Cluster, target)) return addFloatingAddress(target, undefined, context);
  if (isA(Mount, target) || isA(Service, target) || isA(Server, target)) {
    const server = isA(Server, target) ? target : index.find(Server, target.serverId);
    const cluster = server && clusterOf(index, server.id);
    if (isA(Service, target) && !isConfigured(target)) return addFloatingAddress(undefined, target, context);
    if (!cluster) {
      const label = `Add a cluster with a virtual IP address for ${target.name}`;
      return (
        server &&
        afterAdding(context, { label, item: 'cluster', into: server }, (later) => dropFloatingAddress(target, later))
      );
    }
    return addFloatingAddress(cluster, isA(Server, target) ? undefined : target, context);
  }
  if (target) return undefined;
  return inAnyCluster('A virtual IP address', context, (one) => addFloatingAddress(one, undefined, context));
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
  if (address.clusterId !== undefined && cluster?.id !== address.clusterId)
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
