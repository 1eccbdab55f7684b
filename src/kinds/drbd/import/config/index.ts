import { isA } from '#core/model/element.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';
import type { ConfigImporter } from '#kinds/contract/configImporter.ts';
import type { ReplicatedResource, StorageProvider } from '#kinds/common/import/config/storageProviders.ts';
import { Filesystem, Service } from '#kinds/common/index.ts';
import { Resource, Volume } from '../../index.ts';
import { checkOwnHost } from './checkOwnHost.ts';
import { drbdComparisons } from './comparisons.ts';
import { importDrbd } from './importDrbd.ts';
import { addUndefinedResource, toReplicated, type ImportedResource } from './importedResource.ts';
import { reviewResources, type Reviewed } from './reviewResources.ts';
import { createShownRoles, type ShownRoles } from './shownRoles.ts';

export const configImporter: ConfigImporter<ImportContext> = {
  start: (context) => {
    const imported: ImportedResource[] = [];
    let defined: readonly Reviewed[] = [];
    let roles: ShownRoles | undefined;
    return {
      storage: () => {
        const resources = importDrbd(context);
        defined = resources;
        for (const one of resources) imported.push(one);
        adoptFstab(context, imported);
        roles = createShownRoles(context);
        context.storage.providers.push(provideDrbd(context, imported, roles));
      },
      finish: () => {
        roles?.apply(imported);
        checkOwnHost(context, imported);
        finish(context);
      },
      review: (design) => reviewResources(context.draft, defined, design),
    };
  },
  comparisons: { storage: drbdComparisons },
  mainType: Resource,
  uniqueFields: [[Resource, 'resourceName']],
};

/** An fstab without a host that mounts a DRBD device is that of a replica, if possible the primary. */
function adoptFstab({ hosts, devices }: ImportContext, all: readonly ImportedResource[]): void {
  const replicas = all.flatMap((one) => one.replicas).filter(({ replica }) => replica.role !== 'tie-breaker');
  const ordered = replicas.toSorted(
    (a, b) => Number(b.replica.role === 'primary') - Number(a.replica.role === 'primary'),
  );
  const servers = [...new Set(ordered.map(({ server }) => server))];
  hosts.adoptFstab(({ source, at }) =>
    source.startsWith('/dev/drbd') ? servers.filter((server) => devices.findShared(server, source, at)) : [],
  );
}

/** The storage provider for DRBD. Resources that the cluster manager import adds later are appended to `all`. */
function provideDrbd(context: ImportContext, all: ImportedResource[], roles: ShownRoles): StorageProvider {
  const replicated = (imported: ImportedResource): ReplicatedResource => {
    const shown = [...roles.of(imported)];
    return toReplicated(
      context,
      imported,
      shown.flatMap(([server, { role }]) => (role === 'primary' ? server : [])),
    );
  };
  const add = (imported: ImportedResource): ReplicatedResource => {
    all.push(imported);
    return replicated(imported);
  };
  const resources = all.map(replicated);
  const byId = new Map(resources.map((one) => [one.resource.id, one]));
  return {
    replication: {
      resources,
      addUndefined: (name, servers, at) => add(addUndefinedResource(context, name, servers, at)),
    },
    mounted: ({ storage, server, entry }) => {
      const found = isA(Volume, storage) ? byId.get(storage.resourceId) : undefined;
      if (found?.resource.mode === 'single-primary' && !entry.options.includes('noauto'))
        found.setPrimaries([server], entry.at);
    },
  };
}

function finish({ draft, documents, managers }: ImportContext): void {
  const raw = draft
    .all(Service)
    .flatMap((service) => (draft.isUnknown(service, 'rawVolumes') ? [] : (service.rawVolumes ?? [])));
  const used = new Set([
    ...draft.all(Filesystem).map(({ backingId }) => backingId),
    ...raw.map(({ storageId }) => storageId),
  ]);
  for (const volume of draft.all(Volume))
    if (!used.has(volume.id) && volume.volumeGroup === undefined) draft.markUnknown(volume, 'volumeGroup');
  const [undecided] = managers.length === 0 ? documents('drbd').flatMap(({ content }) => content.resources) : [];
  if (undecided)
    draft.report(
      undecided.at,
      'No cluster configuration was given, so DRBD was imported as switched manually. If a cluster runs it, add its files.',
    );
}
