import { isA } from '../../../../core/model/element.ts';
import type { ImportContext } from '../../../common/import/config/context.ts';
import type { ConfigImporter } from '../../../contract/configImporter.ts';
import type { StorageProvider } from '../../../common/import/config/storageProviders.ts';
import { Filesystem } from '../../../common/index.ts';
import { Resource, Volume } from '../../index.ts';
import { drbdComparisons } from './comparisons.ts';
import { importDrbd } from './importDrbd.ts';
import { addUndefinedResource, toReplicated } from './importedResource.ts';

export const configImporter: ConfigImporter<ImportContext> = {
  start: (context) => ({
    storage: () => void context.storage.providers.push(provideDrbd(context)),
    finish: () => finish(context),
  }),
  comparisons: { storage: drbdComparisons },
  mainType: Resource,
  uniqueFields: [
    [Resource, 'resourceName'],
    [Volume, 'volumeGroup'],
  ],
};

function provideDrbd(context: ImportContext): StorageProvider {
  const resources = importDrbd(context).map((imported) => toReplicated(context, imported));
  const byId = new Map(resources.map((one) => [one.resource.id, one]));
  return {
    replication: {
      resources,
      addUndefined: (name, servers, at) => toReplicated(context, addUndefinedResource(context, name, servers, at)),
    },
    mounted: ({ storage, server, entry }) => {
      const found = isA(Volume, storage) ? byId.get(storage.resourceId) : undefined;
      if (found?.resource.mode === 'single-primary' && !entry.options.includes('noauto'))
        found.setPrimaries([server], entry.at);
    },
  };
}

function finish({ draft, documents, managers }: ImportContext): void {
  const used = new Set(draft.all(Filesystem).map(({ backingId }) => backingId));
  for (const volume of draft.all(Volume))
    if (!used.has(volume.id) && volume.volumeGroup === undefined) draft.markUnknown(volume, 'volumeGroup');
  const [undecided] = managers.length === 0 ? documents('drbd').flatMap(({ content }) => content.resources) : [];
  if (undecided)
    draft.report(
      undecided.at,
      'No cluster configuration was given, so DRBD was imported as switched manually. If a cluster runs it, add its files.',
    );
}
