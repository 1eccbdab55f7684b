import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { slugOf } from '#core/model/slug.ts';
import { detailOf, enclosing, type DrawnPart } from '#import/exported/drawnTopology.ts';
import { checkStandbys, drawnAddresses, drawnHostName, drawnSize, siteOf } from '#import/exported/drawnValues.ts';
import type { TopologyImport } from '#import/exported/topologyImport.ts';
import { FloatingAddress, isBelow, Mount } from '#kinds/common/index.ts';
import type { KindImporter } from '#kinds/contract/kindImporter.ts';
import { FIRST_DEVICE_HOST_NUMBER } from '../edits/exports.ts';
import { nas } from '../index.ts';
import { Export, Filer, NfsServer } from '../model/elements.ts';

export const importer: KindImporter = {
  title: nas.title,
  importProviders: importExports,
  importUsers: connectNfsHosts,
};

const DEFAULT_SIZE = 100 * 1024 ** 3;
const FIRST_VIRTUAL = 10;

/** Imports the filers, NFS servers and NFS exports of a diagram. `connectNfsHosts` completes them. */
function importExports(context: TopologyImport): void {
  for (const part of context.parts('filer')) {
    const heads = detailOf(part, /^(\d) heads?$/);
    if (heads === undefined) context.assume('The graph does not show how many heads a filer has. One was assumed.');
    const fields = { hostName: drawnHostName(part, context), ip: '', ...siteOf(part, context) };
    context.add(Filer, part, { ...fields, heads: heads === '2' ? 'pair' : 'single' });
  }
  const servers = context.parts('nfs-server').filter((part) => context.serverIdOf(part) !== undefined);
  for (const part of servers) {
    const hostName = drawnHostName(part, context);
    context.add(NfsServer, part, { mountId: '', hostName, implementation: 'kernel' });
  }
  const serversOn = groupBy(servers, (part) => enclosing(part, 'server'));
  const sourceOf = (part: DrawnPart): DrawnPart | undefined => context.linksFrom(part, 'use')[0]?.to;
  context.parts('export').forEach((part, at) => {
    const beside = serversOn.get(enclosing(part, 'server')) ?? [];
    const known =
      enclosing(part, 'filer') ??
      enclosing(part, 'nfs-server') ??
      beside.find((server) => sourceOf(server) === sourceOf(part));
    const filerId = context.idOf(known ?? beside[0]);
    if (filerId === undefined) return;
    if (!known && beside.length > 1)
      context.builder.report(
        part.place,
        'The graph does not show which NFS server has this export. The first was assumed.',
      );
    addExport(
      part,
      { filerId, fsid: at + 1, path: part.name.startsWith('/') ? part.name : `/export/${slugOf(part.name)}` },
      context,
    );
  });
}

function addExport(part: DrawnPart, fields: Pick<Export, 'filerId' | 'fsid' | 'path'>, context: TopologyImport): void {
  const [size, shown] = [drawnSize(part), detailOf(part, /^NFS (.*)/)];
  context.assume(
    'NFS settings that the graph does not show have their defaults: version 4.2, 100 GiB, and access for the servers that mount the export.',
  );
  const id = context.add(Export, part, {
    ...fields,
    size: size ?? DEFAULT_SIZE,
    clientIds: [],
    commit: 'sync',
    rootSquash: 'root_squash',
    version: shown === '3' || shown === '4.1' ? shown : '4.2',
    recovery: 'hard',
  });
  const clientIds = new Set<ElementId>();
  const addClient = (serverId: ElementId): void =>
    context.builder.update(Export, id, { clientIds: [...clientIds.add(serverId)] });
  context.storage.set(part, { id, name: part.name, form: 'files', addClient });
}

/** Gives each filer an address that its clients reach, and each NFS server its mount and a virtual IP address. */
function connectNfsHosts(context: TopologyImport): void {
  const { builder } = context;
  const exportsOf = groupBy(builder.all(Export), ({ filerId }) => filerId);
  const parts = new Map(context.parts('export').map((part) => [context.idOf(part), part]));
  const clientsOf = (id: ElementId): ElementId[] => exportsOf.get(id)?.flatMap(({ clientIds }) => clientIds) ?? [];
  for (const part of context.parts('filer')) {
    const id = context.idOf(part) ?? '';
    const [drawn] = drawnAddresses(part, context);
    const networkId = drawn?.networkId ?? context.networks.shared('storage', clientsOf(id));
    builder.update(Filer, id, {
      networkId,
      ip: drawn?.ip ?? context.networks.freeAddress(networkId, FIRST_DEVICE_HOST_NUMBER),
    });
  }
  for (const part of context.parts('nfs-server')) {
    const id = context.idOf(part);
    if (id === undefined) continue;
    const served = (exportsOf.get(id) ?? []).map(({ id: exportId, path }) => ({ path, part: parts.get(exportId) }));
    const mount = findMount(part, served, context);
    builder.update(NfsServer, id, { mountId: mount.id });
    for (const row of [part, ...served.flatMap((one) => one.part ?? [])]) checkStandbys(row, mount, context);
    const clusterId = context.clusterIds.get(mount.serverId);
    const address = builder.all(FloatingAddress).find(({ followsId }) => followsId === mount.id);
    if (address && context.parts('network').length === 0) context.networks.attach(address.networkId, clientsOf(id));
    if (clusterId === undefined || address) continue;
    const networkId = context.networks.shared('storage', [mount.serverId, ...mount.standbyIds, ...clientsOf(id)]);
    const ip = context.networks.freeAddress(networkId, FIRST_VIRTUAL);
    builder.add(FloatingAddress, ip, { clusterId, networkId, ip, followsId: mount.id });
    builder.report(part.place, `The graph shows no virtual IP address for the NFS server. ${ip} was assigned.`);
  }
}

/** An NFS server's mount: the target of an arrow from its exports, or else the mount on its server that contains the export paths. */
function findMount(
  server: DrawnPart,
  served: readonly { readonly path: string; readonly part: DrawnPart | undefined }[],
  context: TopologyImport,
): Pick<Mount, 'id' | 'name' | 'serverId' | 'standbyIds'> {
  const { builder } = context;
  const serverId = context.serverIdOf(server) ?? '';
  const mounts = builder
    .all(Mount)
    .filter((mount) => mount.serverId === serverId)
    .sort((a, b) => b.path.length - a.path.length);
  const arrows = [server, ...served.flatMap(({ part }) => part ?? [])].flatMap((part) =>
    context.linksFrom(part, 'use'),
  );
  const drawn = mounts.find(({ id }) => arrows.some(({ to }) => context.idOf(to) === id));
  if (drawn) {
    context.take(...arrows.filter(({ to }) => context.idOf(to) === drawn.id).map(({ link }) => link));
    return drawn;
  }
  const around = mounts.find((mount) => served.some(({ path }) => isBelow(path, mount.path)));
  const assumed = around ?? mounts[0];
  const path = assumed?.path ?? '/srv/nfs';
  builder.report(server.place, `The graph does not show which mount the NFS server exports. ${path} was assumed.`);
  return (
    assumed ?? {
      id: builder.add(Mount, path, { serverId, standbyIds: [], path, options: [] }),
      name: path,
      serverId,
      standbyIds: [],
    }
  );
}
