import { buildEdit, type EditBuilder } from '#core/edits/editBuilder.ts';
import { unusedName } from '#core/edits/unused.ts';
import { allow, refuse, choiceOf, type Verdict } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import {
  isExclusiveMount,
  isFloating,
  Mount,
  Server,
  nextFreeHostName,
  groupOf,
  candidateServersOf,
} from '#kinds/common/index.ts';
import { NfsServer, type Export } from '../model/elements.ts';
import { exportRootOf } from '../model/exportRoot.ts';
import { nfsServersOn } from '../model/nfsServersOn.ts';
import { addExport } from './exports.ts';

/** Adds an NFS server for a mount, with one export. */
export function addNfsServerForMount(mount: Mount, index: DesignIndex): Verdict {
  const why = whyNotServed(mount, index);
  if (why !== undefined) return refuse(why);
  return allow(
    `Export ${mount.name} over NFS`,
    buildEdit(index.catalog, (builder) => {
      const server = addNfsServer(builder, mount);
      addExport(builder, server.id, exportRootOf(server, builder.index));
    }),
  );
}

/** Adds an NFS server for one of the mounts of a server, or of the whole design. */
export function addNfsService(server: Server | undefined, index: DesignIndex): Verdict {
  const mounts = server ? index.by(Mount, 'serverId', server.id) : index.all(Mount);
  const floating = mounts.filter(isFloating);
  return (
    choiceOf(floating.map((mount) => addNfsServerForMount(mount, index))) ??
    refuse('An NFS server requires a mount that can fail over. Drop it onto a replicated disk or a LUN.')
  );
}

function whyNotServed(mount: Mount, index: DesignIndex): string | undefined {
  if (!isFloating(mount)) {
    return isExclusiveMount(mount, index)
      ? `${mount.name} cannot fail over. Link it to a standby server first.`
      : `An NFS server requires a filesystem that one server mounts at a time, which ${mount.name} is not. Use another replicated disk or LUN.`;
  }
  for (const serverId of [mount.serverId, ...mount.standbyIds]) {
    // Kernel NFS servers of different resource groups share one daemon.
    const other = nfsServersOn(serverId, index).find(
      ({ implementation, mountId }) =>
        implementation !== 'kernel' || groupOf(mountId, index) === groupOf(mount.id, index),
    );
    if (other) return `${index.find(Server, serverId)?.name ?? 'The server'} already has ${other.name}.`;
  }
  return undefined;
}

function addNfsServer(builder: EditBuilder, mount: Mount): NfsServer {
  // NFS servers that share a daemon must have the same settings.
  const [{ leaseSeconds, graceSeconds, idDomain } = {}] = candidateServersOf(mount).flatMap((id) =>
    nfsServersOn(id, builder.index),
  );
  const shared = Object.entries({ leaseSeconds, graceSeconds, idDomain }).filter(([, value]) => value !== undefined);
  return builder.add(NfsServer, unusedName(builder.index.all(NfsServer), 'NFS'), {
    mountId: mount.id,
    hostName: nextFreeHostName(builder.index, ['nfs1', 'nfs2', 'nfs3'], 'nfs'),
    implementation: 'kernel',
    ...Object.fromEntries(shared),
  });
}

/** The path of an export that is moved to a clustered NFS server. It must be inside that server's mount. */
export function pathOn(share: Export, server: NfsServer, index: DesignIndex): string {
  const root = exportRootOf(server, index);
  return share.path.startsWith(`${root}/`) ? share.path : `${root}/${share.path.replace(/^.*\//, '')}`;
}
