import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { unknownFields } from '#core/model/unknownFields.ts';
import { isIpv4 } from '#core/network/isIpAddress.ts';
import {
  noOffer,
  type NetworkShare,
  type Offer,
  type PathContext,
  type StorageContext,
  type StorageLayer,
  type StorageLayers,
} from '#core/storage/offer.ts';
import {
  ANY_CLIENT,
  FloatingAddress,
  isConnected,
  isOnNetwork,
  Mount,
  wiringOf,
  isSeparated,
} from '#kinds/common/index.ts';
import { NfsServer, type Export, type Filer } from '../model/elements.ts';
import { networkIdOf, nfsHostOf, type NfsHost } from '../model/nfsHosts.ts';
import { servingNodes } from './serving.ts';

const HEALTHY: ReadonlySet<ElementId> = new Set();

const nfsExport: StorageLayer<Export> = {
  technology: 'NFS',
  restsOn: (element, index) => {
    const sourceId = mountBelow(element, index)?.sourceId;
    return sourceId === undefined ? [] : [sourceId];
  },
  offer: offerExport,
  systemPath: (element, serverId, paths) => {
    const host = nfsHostOf(element, paths.index);
    if (!host || !element.clientIds.includes(serverId)) return undefined;
    return {
      device: `${mountNameOf(host, paths.index)}:${element.path}`,
      fstype: element.version === '3' ? 'nfs' : 'nfs4',
      options: mountOptions(element),
      share: shareOf(element, host),
    };
  },
  reaches: (element, paths) => clientsOf(element, paths),
  servesOverNetwork: true,
  size: ({ size }) => size,
};

/** Clients mount a clustered server by its IPv4 address if an import has found no name for that. */
function mountNameOf(host: NfsHost, index: DesignIndex): string {
  const isNameless = isA(NfsServer, host) && unknownFields(host, index.design).includes('hostName');
  const ip = isNameless ? index.find(FloatingAddress, host.addressId)?.ip : undefined;
  return ip !== undefined && isIpv4(ip) ? ip : host.hostName;
}

/** The default lease time, in seconds (nfs.conf(5), lease-time). */
const DEFAULT_LEASE = 90;

/** NFSv3 has no leases: its server releases the locks of a client when that reports a reboot (sm-notify(8)). */
function shareOf({ version, rootSquash }: Export, { leaseSeconds = DEFAULT_LEASE }: NfsHost): NetworkShare {
  const squashesRoot = rootSquash === 'root_squash';
  return version === '3'
    ? { squashesRoot, localLockOptions: ['nolock', 'local_lock=all'] }
    : { squashesRoot, lease: { seconds: leaseSeconds, setting: 'the NFS lease time' } };
}

/** The mount that contains an export of a clustered NFS server. */
function mountBelow(element: Export, index: DesignIndex): Mount | undefined {
  const host = nfsHostOf(element, index);
  return isA(NfsServer, host) ? index.find(Mount, host.mountId) : undefined;
}

/** The nfs(5) options for every mount of the export. Unspecified options keep the client's defaults. */
function mountOptions({ recovery, version, security, transport }: Export): readonly string[] {
  return [
    recovery,
    '_netdev',
    'noatime',
    'nosuid',
    `nfsvers=${version}`,
    ...(security === undefined ? [] : [`sec=${security}`]),
    ...(transport === undefined ? [] : [`proto=${transport}`]),
  ];
}

/** The storage layers of this kind, by element type. */
export const storage: StorageLayers = { export: nfsExport };

/** The element types that provide no storage, with the reason. */
export const noStorage: Readonly<Record<string, string>> = {
  filer: 'A filer provides storage through its exports.',
  'nfs-server': 'An NFS server provides storage through its exports. The underlying mount contains the data.',
};

function clientsOf(element: Export, { index }: PathContext): readonly ElementId[] {
  const networkId = networkIdOf(nfsHostOf(element, index), index);
  return element.clientIds.filter((serverId) => isOnNetwork({ index, failed: HEALTHY }, serverId, networkId));
}

function offerExport(element: Export, serverId: ElementId, context: StorageContext): Offer {
  const { failed } = context.simulation;
  const host = nfsHostOf(element, context.index);
  if (!host || failed.has(host.id)) return noOffer('file', `${host?.name ?? 'The filer'} is down.`);
  if (failed.has(element.id)) return noOffer('file', `${element.name} is not being exported.`);
  if (failed.has(serverId)) return noOffer('file', 'The server is down.');
  if (serverId !== ANY_CLIENT && !element.clientIds.includes(serverId))
    return noOffer('file', `${element.name} is not exported to the server.`);
  return isA(NfsServer, host) ? offerOwn(host, serverId, context) : offerGiven(host, serverId, context);
}

function offerGiven(filer: Filer, serverId: ElementId, { index, simulation }: StorageContext): Offer {
  const wiring = wiringOf(index, simulation);
  if (!isOnNetwork(wiring, serverId, filer.networkId) || isSeparated(wiring, serverId, filer.id, filer.networkId)) {
    return noOffer('file', `The server has no network connection to ${filer.name}.`);
  }
  return { medium: 'file', access: 'read-write', concurrent: true, why: `Exported by ${filer.name}.` };
}

/** A client's access through a clustered NFS server. It connects to a reachable node that has the address; that node's mount decides. */
function offerOwn(server: NfsServer, serverId: ElementId, context: StorageContext): Offer {
  const { index, simulation } = context;
  const { places, why } = servingNodes(server, context);
  if (places.length === 0) return noOffer('file', why);
  const networkId = networkIdOf(server, index);
  const wiring = wiringOf(index, simulation);
  const place = places.find((candidate) => isConnected(wiring, serverId, candidate.serverId, networkId));
  if (!place) return noOffer('file', `The server has no network connection to ${server.name}.`);
  const { access } = place.offer;
  const at = index.get(place.serverId)?.name ?? place.serverId;
  return { medium: 'file', access, concurrent: true, why: `Exported by ${server.name} on ${at}.` };
}
