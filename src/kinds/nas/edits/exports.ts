import { firstUnclaimed } from '#core/claims/allocate.ts';
import { buildEdit, type EditBuilder } from '#core/edits/editBuilder.ts';
import { firstUnusedName } from '#core/edits/unused.ts';
import { allow, refuse, type Verdict } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import {
  addSharedMount,
  assignAddress,
  joinNetwork,
  mountsOf,
  Server,
  nextFreeAddress,
  HOST_NAMES,
  continueHostNames,
  type Mount,
} from '#kinds/common/index.ts';
import { EXPORT_FSID, EXPORT_PATH } from '../model/claims.ts';
import { Export, Filer } from '../model/elements.ts';
import { networkIdOf, nfsHostOf } from '../model/nfsHosts.ts';
import { nfsServersOn } from '../model/nfsServersOn.ts';

/** The first host number for the addresses of storage devices. */
export const FIRST_DEVICE_HOST_NUMBER = 41;
const TIB = 1024 ** 4;

/** Adds a filer with two heads and an address in the storage network, and creates that network if necessary. */
export function addFiler(builder: EditBuilder, siteId?: ElementId): Filer {
  const hostName =
    continueHostNames(builder.index.all(Filer), builder.index) ??
    firstUnusedName(builder.index, (at) => `nas${at + 1}`, HOST_NAMES);
  const count = builder.index.all(Filer).length;
  const filer = builder.add(Filer, count === 0 ? 'NAS' : `NAS ${count + 1}`, {
    hostName,
    ip: '',
    heads: 'pair',
    ...(siteId === undefined ? {} : { siteId }),
  });
  const network = joinNetwork(builder, 'storage', []);
  builder.patch(filer, {
    networkId: network.id,
    ip: nextFreeAddress(builder.index, network, FIRST_DEVICE_HOST_NUMBER) ?? '',
  });
  return filer;
}

/** Adds an NFS export below a directory, with `sync` writes and `hard` mounts (exports(5), nfs(5)). */
export function addExport(builder: EditBuilder, filerId: ElementId, root = '/export'): Export {
  const path = firstUnclaimed(builder.index, EXPORT_PATH, (at) =>
    at === 0 ? `${root}/data` : `${root}/data-${at + 1}`,
  );
  return builder.add(Export, path, {
    filerId,
    path,
    // The export of an NFS server is as large as the storage below its mount.
    ...(builder.index.find(Filer, filerId) && { size: TIB }),
    clientIds: [],
    commit: 'sync',
    rootSquash: 'root_squash',
    fsid: firstUnclaimed(builder.index, EXPORT_FSID, (at) => at + 1),
    version: '4.2',
    recovery: 'hard',
  });
}

/** Allows a server as a client, with an address in the network of the NFS server. */
export function allowClient(builder: EditBuilder, exportId: ElementId, serverId: ElementId): void {
  const share = builder.index.find(Export, exportId);
  if (!share) return;
  if (!share.clientIds.includes(serverId)) builder.patch(share, { clientIds: [...share.clientIds, serverId] });
  const networkId = networkIdOf(nfsHostOf(share, builder.index), builder.index);
  if (networkId !== undefined) assignAddress(builder, serverId, networkId);
}

/** Mounts an export on a server, at the same path as on other servers. */
export function mountExport(share: Export, server: Server, index: DesignIndex): Verdict {
  if (mountsOf(index, share.id).some((mount) => mount.serverId === server.id)) {
    return refuse(`${share.name} is already mounted on ${server.name}.`);
  }
  return (
    refuseOwnExport(share, server, index) ??
    allow(
      `Mount ${share.name} on ${server.name}`,
      buildEdit(index.catalog, (builder) => {
        allowClient(builder, share.id, server.id);
        addSharedMount(builder, share.id, { serverId: server.id, stem: share.path.replace(/^.*\//, '') });
      }),
    )
  );
}

/** Makes the export the source of an existing mount. */
export function linkMount(mount: Mount, share: Export, index: DesignIndex): Verdict {
  if (mount.sourceId === share.id) return refuse(`${mount.name} already mounts ${share.name}.`);
  const server = index.find(Server, mount.serverId);
  return (
    (server && refuseOwnExport(share, server, index)) ??
    allow(
      `Mount ${share.name} at ${mount.path}${server ? ` on ${server.name}` : ''}`,
      buildEdit(index.catalog, (builder) => {
        for (const serverId of [mount.serverId, ...mount.standbyIds]) allowClient(builder, share.id, serverId);
        builder.patch(mount, { sourceId: share.id });
      }),
    )
  );
}

function refuseOwnExport(share: Export, server: Server, index: DesignIndex): Verdict | undefined {
  if (nfsServersOn(server.id, index).every(({ id }) => id !== share.filerId)) return undefined;
  return refuse(
    `${server.name} serves ${share.name}, now or after a failover, and cannot also mount it. Mount it on another server.`,
  );
}
