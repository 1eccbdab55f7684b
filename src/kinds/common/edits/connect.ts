import { buildEdit } from '#core/edits/editBuilder.ts';
import { allow, choiceOf, refuse, type Verdict } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { formatName } from '#core/rules/formatNames.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import {
  Subnet,
  Site,
  Address,
  Disk,
  FailureDomain,
  Filesystem,
  Mount,
  Network,
  Server,
  Service,
} from '../model/elements/index.ts';
import { mountsOf } from '../model/storage/mountsOf.ts';
import { nameWithServer, whyDiskIsTaken } from './storage/disks.ts';
import { isExclusiveMount } from './servers/failoverServers.ts';
import { addDomainDependency, canDependOnDomain } from './servers/failureDomains.ts';
import { addStandbyToService, linkMountToServer } from './services/linkStandby.ts';
import { ensureFilesystem, removeMountStandby } from './storage/mounts.ts';
import { assignAddress, hasAddress, nextFreeAddress } from './networks/networks.ts';
import { linkServiceTo, storeInMount } from './services/storeData.ts';
import { linkRawVolume } from './services/volumeActions.ts';
import { splitNetwork } from './networks/routedSubnets.ts';
import { routedSubnetAt } from '../model/servers/subnets.ts';

/** The edit for connecting two elements in the editor, in either direction. Returns undefined to let other kinds decide. */
export function connectPair(a: ElementBase, b: ElementBase, context: EditContext): Verdict | undefined {
  return connectOneWay(a, b, context) ?? connectOneWay(b, a, context);
}

function connectOneWay(from: ElementBase, to: ElementBase, context: EditContext): Verdict | undefined {
  if (isA(FailureDomain, from) && canDependOnDomain(to, context.index)) return addDomainDependency(to, from, context);
  if (isA(Service, from)) return linkService(from, to, context);
  if (isA(Mount, from)) return linkMount(from, to, context);
  if (isA(Site, from) && isA(Network, to)) return splitNetwork(to, from, context.index);
  if (isA(Server, from) && isA(Network, to)) return joinSubnet(from, to, context);
  if (isA(Server, from) && isA(Subnet, to)) return joinRoutedSubnet(from, to, context);
  return undefined;
}

function linkService(service: Service, to: ElementBase, context: EditContext): Verdict | undefined {
  if (isA(Server, to)) return addStandbyToService(service, to, context);
  if (isA(Mount, to)) return linkServiceToMount(service, to, context);
  if (!context.isStorage(to) || isA(Filesystem, to)) return undefined;
  const raw = linkRawVolume(service, to, context);
  const isMounted = mountsOf(context.index, to.id).length > 0;
  if (raw && (service.role === 'iscsi' || !isMounted)) return raw;
  return choiceOf([raw, linkServiceTo(service, to, context)]);
}

function linkServiceToMount(service: Service, mount: Mount, context: EditContext): Verdict {
  if (mount.serverId === service.serverId) return storeInMount(service, mount, context);
  const { index } = context;
  const source = index.get(index.find(Filesystem, mount.sourceId)?.backingId ?? mount.sourceId);
  if (source && !isExclusiveMount(mount, index)) return linkServiceTo(service, source, context);
  return refuse(
    `${mount.name} is on ${formatName(index, mount.serverId)}. To move ${service.name} there, drag ${service.name} itself onto the mount.`,
  );
}

function linkMount(mount: Mount, to: ElementBase, context: EditContext): Verdict | undefined {
  if (isA(Disk, to)) return mountSource(mount, to, context);
  if (isA(Filesystem, to)) return linkSource(mount, to, context);
  if (isA(Server, to)) return linkMountToServer(mount, to, context);
  if (!isA(Mount, to) || mount.sourceId !== undefined || to.sourceId === undefined) return undefined;
  const { index } = context;
  const source = index.get(index.find(Filesystem, to.sourceId)?.backingId ?? to.sourceId);
  return source && !isA(Mount, source) ? context.link(mount.id, source.id) : undefined;
}

/** The element that a subnet, an address or a filesystem is drawn as part of. */
export function represents(element: ElementBase, index: DesignIndex): readonly ElementBase[] {
  const id = isA(Subnet, element)
    ? element.networkId
    : isA(Address, element)
      ? element.serverId
      : isA(Filesystem, element)
        ? element.backingId
        : undefined;
  const whole = index.get(id);
  return whole ? [whole] : [];
}

export const linkAdvice: Readonly<Record<string, string>> = {
  server: 'Link a server to a network, a SAN switch or storage to mount. To replicate, link two data disks.',
  disk: 'Link a data disk to a data disk on another server, a GlusterFS volume, a mount or a service.',
  mount: 'Link a mount to its storage, to a service that stores data in it, or to a standby server.',
  service: 'Link a service to the storage for its data, to a standby server, or to a service that it depends on.',
  network: 'Link a network to a server, a cluster or a filer.',
  'floating-address': 'Link a virtual IP address to a network, or to the mount or service that it follows.',
  'failure-domain': 'Link it to the servers and devices that depend on it.',
  subnet: 'Drag servers into the location of a subnet.',
  site: 'Drag servers and devices into a location.',
};

function mountSource(mount: Mount, disk: Disk, context: EditContext): Verdict {
  const { index } = context;
  const [filesystem] = index.by(Filesystem, 'backingId', disk.id);
  if (filesystem && mountsOf(index, disk.id).length > 0) return linkSource(mount, filesystem, context);
  const why = filesystem ? undefined : whyDiskIsTaken(index, disk);
  if (why !== undefined) return refuse(why);
  if (disk.serverId !== mount.serverId)
    return refuse(
      `${nameWithServer(index, disk)} and ${mount.name} are on different servers. Use a disk of the same server.`,
    );
  return allow(
    `Mount ${nameWithServer(index, disk)} at ${mount.path}`,
    buildEdit(index.catalog, (builder) => {
      // No other server can mount a local disk.
      removeMountStandby(builder, mount, mount.standbyIds);
      builder.patch(mount, { sourceId: ensureFilesystem(builder, disk.id, 'xfs').id });
    }),
  );
}

function linkSource(mount: Mount, filesystem: Filesystem, { index, paths }: EditContext): Verdict {
  if (mount.sourceId === filesystem.id) return refuse(`${mount.name} already mounts ${filesystem.name}.`);
  const reach = paths.reaches(filesystem.id);
  if (reach.length > 0 && !reach.includes(mount.serverId)) {
    return refuse(
      `${index.get(mount.serverId)?.name ?? 'The server'} cannot access ${filesystem.name}. Use one of its own disks, or shared storage.`,
    );
  }
  const [known] = index.by(Mount, 'sourceId', filesystem.id);
  if (known && isExclusiveMount(known, index))
    return refuse(`${filesystem.name} is already mounted at ${known.path}. Use other storage for ${mount.name}.`);
  return allow(
    `Mount ${filesystem.name} at ${mount.path}`,
    buildEdit(index.catalog, (builder) => builder.patch(mount, { sourceId: filesystem.id })),
  );
}

function joinSubnet(server: Server, network: Network, { index }: EditContext): Verdict {
  if (hasAddress(index, server.id, network.id))
    return refuse(`${server.name} already has an address in ${network.name}.`);
  if (nextFreeAddress(index, network) === undefined)
    return refuse(`${network.name} (${network.cidr}) has no free address. Enlarge its subnet first.`);
  return allow(
    `Assign ${server.name} an address in ${network.name}`,
    buildEdit(index.catalog, (builder) => assignAddress(builder, server.id, network.id)),
  );
}

function joinRoutedSubnet(server: Server, subnet: Subnet, context: EditContext): Verdict {
  const network = context.index.find(Network, subnet.networkId);
  return network && routedSubnetAt(server.id, network.id, context.index) === subnet
    ? joinSubnet(server, network, context)
    : refuse(`${server.name} is not at the location of ${subnet.name}. Move it there first.`);
}
