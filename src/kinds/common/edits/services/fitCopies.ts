import { inSequence, patchElement, removeElements, type Edit } from '#core/edits/edit.ts';
import { buildEdit, type EditBuilder } from '#core/edits/editBuilder.ts';
import type { ElementId } from '#core/model/element.ts';
import { laterStep } from '#kinds/contract/composeGestures.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { candidateServersOf, dataMountOf } from '../../model/storage/dataMount.ts';
import { ownersOf } from '../../model/services/dataOwners.ts';
import { Site, Filesystem, Mount, Service } from '../../model/elements/index.ts';
import { FloatingAddress } from '../../model/services/floatingAddresses.ts';
import { storageUsersOf } from '../../model/storage/rawVolumes.ts';
import { presetOf } from '../../model/presets/servicePresets.ts';
import { isExclusiveMount } from '../servers/failoverServers.ts';
import { servicesOf } from '../storage/mounts.ts';
import { refuseOtherCluster } from '../servers/refuseOtherCluster.ts';
import { freeDataPath } from './services.ts';
import { addSubnet, networksAt } from '../networks/routedSubnets.ts';

/**
 * A copied server keeps what it runs by itself, and gets access to the shared storage that it mounts. What fails over to servers outside the copy
 * exists once per cluster and is discarded, and so is the second mount of a local filesystem, with its services. A copy in another cluster
 * gets none of the original's block devices.
 */
export function fitCopies(copyIds: ReadonlySet<ElementId>, context: EditContext): Edit {
  const { index } = context;
  const isOnCopy = ({ id, serverId }: Mount | Service): boolean => copyIds.has(id) && copyIds.has(serverId);
  const failsOverOutside = ({ standbyIds }: Mount | Service): boolean => standbyIds.some((id) => !copyIds.has(id));
  const outward = index.all(Mount).filter((mount) => isOnCopy(mount) && !copyIds.has(mount.sourceId ?? mount.id));
  const isForeign = (storageId: ElementId | undefined, serverId: ElementId): boolean => {
    const users = storageUsersOf(index, storageId ?? '').filter(({ id }) => !copyIds.has(id));
    return refuseOtherCluster(serverId, users.flatMap(candidateServersOf), index) !== undefined;
  };
  const second = outward.filter(
    (mount) =>
      isExclusiveMount(mount, index) ||
      isForeign(index.find(Filesystem, mount.sourceId)?.backingId, mount.serverId) ||
      failsOverOutside(mount),
  );
  const gone = [
    ...second.flatMap((mount) => [mount, ...servicesOf(index, mount)]),
    ...index.all(Service).filter((service) => isOnCopy(service) && failsOverOutside(service)),
  ].map(({ id }) => id);
  const addresses = index
    .all(FloatingAddress)
    .filter(({ id, followsId }) => copyIds.has(id) && gone.includes(followsId ?? ''))
    .map(({ id }) => id);
  return inSequence([
    (design) => removeElements(index.catalog, design, [...gone, ...addresses]),
    ...outward.filter((mount) => !second.includes(mount)).map((mount) => grantAccess(mount, context)),
    buildEdit(index.catalog, (builder) => {
      for (const site of index.all(Site).filter(({ id, scale }) => copyIds.has(id) && scale === 'site'))
        for (const network of networksAt(site, index)) if (!copyIds.has(network.id)) addSubnet(builder, network, site);
      separateData(builder, copyIds);
      for (const service of builder.index.all(Service).filter(isOnCopy)) {
        const rawVolumes = service.rawVolumes?.filter(({ storageId }) => !isForeign(storageId, service.serverId));
        if (rawVolumes?.length !== service.rawVolumes?.length) builder.patch(service, { rawVolumes });
      }
    }),
  ]);
}

/** A copied service whose data only one instance may use, such as a database, gets a directory of its own. */
export function separateData(builder: EditBuilder, copyIds: ReadonlySet<ElementId>): void {
  for (const service of builder.index.all(Service).filter(({ id }) => copyIds.has(id))) {
    const { index } = builder;
    const mount = dataMountOf(service, service.serverId, index);
    if (mount && (ownersOf(index).get(service.id)?.serverCount ?? 0) > 1)
      builder.patch(service, { dataPath: freeDataPath(index, mount, presetOf(service).dataPath.inMount, service.id) });
  }
}

/** Links the mount to its source again, which adds the address, the client entry or the mapping that its server needs. */
function grantAccess({ id, sourceId }: Mount, context: EditContext): Edit {
  const storageId = context.index.find(Filesystem, sourceId)?.backingId ?? sourceId ?? '';
  return inSequence([
    (design) => patchElement(design, id, { sourceId: undefined }),
    laterStep(context, (later) => later.link(id, storageId)),
    (design) => patchElement(design, id, { sourceId }),
  ]);
}
