import { ConfigProblem, requireGrammar, requireNoProblems } from '#bundle/files/configProblem.ts';
import type { ElementId } from '#core/model/element.ts';
import { isPlainPath } from '#core/model/isPlainPath.ts';
import { isHostName } from '#core/network/isHostName.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { Address, Server } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { Replica, Volume, type Resource } from '../../model/elements.ts';
import { isResourceName } from '../../model/isResourceName.ts';
import { isSwitchedManually } from '../../model/isSwitchedManually.ts';
import { drbdOptionProblems } from '../../model/optionSyntax.ts';
import { usedNetworkIds } from '../../model/usedNetworkIds.ts';
import { usesDrbdQuorumManager } from '../../model/usesDrbdQuorumManager.ts';
import { hasSlowFenceHandler } from '../../model/hasSlowFenceHandler.ts';
import { remoteCopiesOf } from '#kinds/drbd/model/remoteCopies.ts';
import type { RemoteCopy } from '#kinds/drbd/model/elements.ts';

/** A replica as written to the resource file. All strings are validated. */
export interface ReplicaPlan {
  readonly replica: Replica;
  /** It stands for a remote copy. */
  readonly isRemote?: true;
  readonly host: string;
  /** `address:port` in each replication network, in order. */
  readonly endpoints: readonly string[];
  readonly disks: readonly DiskPlan[];
}

export interface DiskPlan {
  readonly volume: Volume;
  /** The backing device, or "none". */
  readonly path: string;
  /** "internal", or the device of the metadata, with its index in brackets if it has one (drbd.conf(5), meta-disk). */
  readonly meta: string;
}

/** A resource with everything that its file refers to. */
export interface ResourcePlan {
  readonly resource: Resource;
  readonly name: string;
  readonly volumes: readonly Volume[];
  /** Sorted by node id, and followed by the remote copies. */
  readonly replicas: readonly ReplicaPlan[];
  /** True if an administrator switches the primary. */
  readonly isManual: boolean;
  /** True if its cluster manager relies on DRBD quorum to choose the primary. */
  readonly decidesItself: boolean;
  readonly needsFenceWrapper: boolean;
  /** The replicas that Pacemaker never promotes: tiebreakers, and those outside the cluster. */
  readonly unpromotedIds: readonly ElementId[];
}

/**
 * Collects everything that the file of a resource refers to.
 *
 * @throws ConfigProblem if a name, address or device is missing or invalid.
 */
export function planResource(resource: Resource, context: ViewContext): ResourcePlan {
  requireNoProblems(drbdOptionProblems(resource), { elementId: resource.id, field: 'extraOptions' });
  requireGrammar(resource.resourceName, isResourceName, { elementId: resource.id, field: 'resourceName' });
  return planWith(planReplica, resource, context);
}

/** The plan of a resource whose replicas `planOne` describes. It validates nothing. */
export function planWith<Context extends Pick<ViewContext, 'index' | 'managers'>>(
  planOne: (replica: Replica, surroundings: Surroundings<Context>) => ReplicaPlan,
  designed: Resource,
  context: Context,
): ResourcePlan {
  const { index } = context;
  const isManual = isSwitchedManually(designed, context);
  // The fence handlers require Pacemaker. Without it they fail, and resource-and-stonith suspends I/O indefinitely.
  const resource: Resource = isManual ? { ...designed, fencing: 'dont-care' } : designed;
  const volumes = [...index.by(Volume, 'resourceId', resource.id)].sort((a, b) => a.number - b.number);
  const replicas = [...index.by(Replica, 'resourceId', resource.id)].sort((a, b) => a.nodeId - b.nodeId);
  const isManaged = ({ serverId }: Replica): boolean => managerOn(serverId, context.managers) !== undefined;
  const isOutside = (replica: Replica): boolean => !isManaged(replica) && replicas.filter(isManaged).length > 1;
  const onePath = { ...resource, networkIds: resource.networkIds.slice(0, 1) };
  const planCopy = (copy: RemoteCopy): ReplicaPlan => ({
    ...planOne({ ...copy, type: 'drbd-replica', role: 'secondary' }, { resource: onePath, volumes, context }),
    isRemote: true,
  });
  return {
    resource,
    name: resource.resourceName,
    volumes,
    replicas: [
      ...replicas.map((replica) => planOne(replica, { resource, volumes, context })),
      ...remoteCopiesOf(resource.id, index).map(planCopy),
    ],
    isManual,
    decidesItself: usesDrbdQuorumManager(resource, context),
    needsFenceWrapper: hasSlowFenceHandler(resource, index.design.targetOs),
    unpromotedIds: replicas.flatMap((one) => (one.role === 'tie-breaker' || isOutside(one) ? one.id : [])),
  };
}

interface Surroundings<Context = ViewContext> {
  readonly resource: Resource;
  readonly volumes: readonly Volume[];
  readonly context: Context;
}

function planReplica(replica: Replica, { resource, volumes, context }: Surroundings): ReplicaPlan {
  const { index } = context;
  const hostName = index.find(Server, replica.serverId)?.hostName ?? '';
  const host = requireGrammar(hostName, isHostName, { elementId: replica.serverId, field: 'hostName' });
  const disks = volumes.map((volume) => planDisk(replica, volume, context));
  return { replica, host, endpoints: endpointsOf(replica, resource, context), disks };
}

function planDisk(replica: Replica, volume: Volume, { paths }: ViewContext): DiskPlan {
  if (replica.role === 'tie-breaker') return { volume, path: 'none', meta: 'internal' };
  const share = replica.disks.find((disk) => disk.volumeId === volume.id);
  const deviceOf = (storageId: ElementId | undefined): string => {
    const device = paths.systemPath(storageId, replica.serverId)?.device ?? '';
    return requireGrammar(device, isPlainPath, { elementId: replica.id, field: 'disks' });
  };
  const index = share?.metaIndex === undefined ? '' : ` [${share.metaIndex}]`;
  const meta = share?.metaId === undefined ? 'internal' : `${deviceOf(share.metaId)}${index}`;
  return { volume, path: deviceOf(share?.backingId), meta };
}

export function endpointOf(ip: string, { port }: Resource): string {
  return ip.includes(':') ? `ipv6 [${ip}]:${port}` : `${ip}:${port}`;
}

function endpointsOf(replica: Replica, resource: Resource, { index }: ViewContext): readonly string[] {
  const addresses = index.by(Address, 'serverId', replica.serverId);
  const networkIds = usedNetworkIds(resource);
  const endpoints = networkIds.flatMap((networkId) => {
    const address = addresses.find((candidate) => candidate.networkId === networkId);
    if (!address) return [];
    const ip = requireGrammar(address.ip, isIpAddress, { elementId: address.id, field: 'ip' });
    return [endpointOf(ip, resource)];
  });
  if (endpoints.length < Math.max(1, networkIds.length)) {
    const server = index.get(replica.serverId)?.name ?? replica.serverId;
    throw new ConfigProblem(
      `${server} has no address in a replication network of ${resource.resourceName}.`,
      replica.id,
      'serverId',
    );
  }
  return endpoints;
}
