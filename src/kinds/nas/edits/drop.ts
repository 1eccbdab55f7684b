import { firstUnclaimed } from '#core/claims/allocate.ts';
import { inSequence } from '#core/edits/edit.ts';
import { buildEdit } from '#core/edits/editBuilder.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { allow, refuse, mapEdit, type Verdict } from '#core/edits/verdict.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import {
  Mount,
  Server,
  Site,
  groupOf,
  floatingAddressesOf,
  mountsOf,
  dropSharedStorage,
  mountOnAnyServer,
  serversAt,
} from '#kinds/common/index.ts';
import { laterStep } from '#kinds/contract/composeGestures.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { daemonOf, EXPORT_FSID } from '../model/claims.ts';
import { Export, Filer, NfsServer } from '../model/elements.ts';
import { exportRootOf } from '../model/exportRoot.ts';
import { nfsHosts, type NfsHost } from '../model/nfsHosts.ts';
import { nfsServersOn } from '../model/nfsServersOn.ts';
import { addExport, addFiler, mountExport } from './exports.ts';
import { addNfsService, pathOn, addNfsServerForMount } from './nfsServers.ts';

/** Decides what dropping a new palette item on `target` does: the resulting edit, or the reason why it is refused. */
export function dropNew(item: string, target: ElementBase | undefined, context: EditContext): Verdict | undefined {
  const { index } = context;
  if (item === 'filer') {
    const site = isA(Site, target) ? target : undefined;
    if (target && !site) return undefined;
    return allow(
      site ? `Add a NAS filer in ${site.name}` : 'Add a NAS filer',
      buildEdit(index.catalog, (builder) => addFiler(builder, site?.id)),
    );
  }
  if (item === 'nfs-server') return dropNfsServer(target, context);
  if (item === 'export') return dropExport(target, context);
  return item === 'mount' && isA(Export, target) ? mountOnAnyServer(target, index.all(Server), context) : undefined;
}

function dropExport(host: ElementBase | undefined, context: EditContext): Verdict | undefined {
  const { index } = context;
  if (!isNfsHost(host)) {
    const own = host && serversAt(host, context).flatMap(({ id }) => nfsServersOn(id, index))[0];
    if (own) return dropExport(own, context);
    return dropSharedStorage(
      { storage: ['export', 'an export'], device: ['filer', 'a NAS filer'], devices: nfsHosts(index) },
      host,
      context,
    );
  }
  return allow(
    `Add an export to ${host.name}`,
    buildEdit(index.catalog, (builder) => {
      addExport(builder, host.id, isA(NfsServer, host) ? exportRootOf(host, builder.index) : undefined);
    }),
  );
}

/** An NFS server gets the mount and the virtual IP address that it needs. */
function dropNfsServer(target: ElementBase | undefined, context: EditContext): Verdict | undefined {
  const verdict = serveFrom(target, context);
  const addAddress = laterStep(context, (later) => {
    const added = later.index.all(NfsServer).find(({ id }) => !context.index.get(id));
    const group = added && groupOf(added.mountId, later.index);
    const isMissing = group !== undefined && floatingAddressesOf(group, later.index).length === 0;
    return isMissing ? later.drop({ new: 'floating-address' }, added?.mountId) : undefined;
  });
  return verdict && mapEdit(verdict, (edit) => inSequence([edit, addAddress]));
}

function serveFrom(target: ElementBase | undefined, context: EditContext): Verdict | undefined {
  const { index, paths } = context;
  if (isA(Mount, target)) return addNfsServerForMount(target, index);
  if (!target || isA(Server, target)) return addNfsService(target, index);
  const [storage = target] = context.representedBy(target);
  const isShareable = context.isStorage(storage) && paths.needs(storage.id).length > 0 && !isA(Export, storage);
  if (!isShareable) return undefined;
  const serve = (later: EditContext): Verdict | undefined => {
    const [mount] = mountsOf(later.index, storage.id);
    return mount && addNfsServerForMount(mount, later.index);
  };
  const mounting = context.drop({ new: 'mount' }, storage.id);
  if (mountsOf(index, storage.id).length > 0 || !mounting.ok) return serve(context) ?? mounting;
  const tried = serve(context.at(mounting.edit(index.design, sequentialIds(index.design.elements))));
  if (tried?.ok !== true) return tried;
  return allow(`Mount ${storage.name} and export it over NFS`, inSequence([mounting.edit, laterStep(context, serve)]));
}

function isNfsHost(element: ElementBase | undefined): element is NfsHost {
  return isA(Filer, element) || isA(NfsServer, element);
}

/** The edit for dropping an existing element. An NFS export that is dropped on a server is mounted there. */
export function dropMoved(
  moved: ElementBase,
  target: ElementBase | undefined,
  { index }: EditContext,
): Verdict | undefined {
  if (isA(Export, moved)) {
    if (isA(Server, target)) return mountExport(moved, target, index);
    if (isNfsHost(target)) return moveExport(moved, target, index);
    return target
      ? undefined
      : refuse(
          'An export must belong to a NAS filer or an NFS server. Drop it onto another one to move it, or onto a server to mount it.',
        );
  }
  if (isA(Server, moved) && isA(Export, target)) {
    // A node that can serve the export is being arranged among its peers.
    const isNode = nfsServersOn(moved.id, index).some(({ id }) => id === target.filerId);
    return isNode ? undefined : mountExport(target, moved, index);
  }
  if (!isA(Filer, moved)) return undefined;
  if (isA(Site, target) && moved.siteId !== target.id) {
    return allow(
      `Move ${moved.name} to ${target.name}`,
      buildEdit(index.catalog, (builder) => builder.patch(moved, { siteId: target.id })),
    );
  }
  const site = target ? undefined : index.find(Site, moved.siteId);
  return (
    site &&
    allow(
      `Remove ${moved.name} from ${site.name}`,
      buildEdit(index.catalog, (builder) => builder.patch(moved, { siteId: undefined })),
    )
  );
}

function moveExport(share: Export, host: NfsHost, index: EditContext['index']): Verdict {
  if (share.filerId === host.id) return refuse(`${share.name} is already on ${host.name}.`);
  const daemon = { ...EXPORT_FSID, scopes: daemonOf({ filerId: host.id }, index) };
  const fsid = firstUnclaimed(index, daemon, (at) => at || share.fsid);
  return allow(
    `Move ${share.name} to ${host.name}`,
    buildEdit(index.catalog, (builder) => {
      const path = isA(NfsServer, host) ? pathOn(share, host, builder.index) : share.path;
      builder.patch(share, { filerId: host.id, fsid, path });
    }),
  );
}
