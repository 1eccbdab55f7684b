import type { Identifier } from '#core/model/identifiers.ts';
import { isSameValue } from '#core/model/isSameValue.ts';
import { slugOf } from '#core/model/slug.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { Filesystem, type Service } from '../model/elements/index.ts';
import { isIscsiTarget, logicalUnitsOf } from '../model/services/iscsiTarget.ts';
import { logicalVolumesOn, VOLUME_KEY } from '../model/storage/logicalVolumes.ts';
import { serialNumberOf } from '../model/services/serialNumberOf.ts';
import { NAME_KEY, workloadOf } from '../model/presets/workload.ts';
import { configuredServices } from '../model/services/configuredServices.ts';

/** The names from which services derive defaults, the serial numbers of iSCSI LUNs, and the default names of the logical volumes of filesystems. */
export function identifiers({ index, paths }: ViewContext): readonly Identifier[] {
  const targets = configuredServices(index).filter((service) => isIscsiTarget(service, index.design.targetOs));
  const dependsOnName = (service: Service): boolean => {
    const [one, other] = ['a', 'b'].map((name) =>
      workloadOf({ ...service, name, identifiers: {} }, index.design.targetOs),
    );
    return !isSameValue(one, other);
  };
  return [
    ...configuredServices(index)
      .filter(dependsOnName)
      .map(({ id, name, identifiers: stored }) => ({
        id: slugOf(stored?.[NAME_KEY] ?? name),
        identity: { ownerIds: [id], key: NAME_KEY },
        scopeId: id,
      })),
    ...targets.flatMap((service) => logicalUnitsOf(service, paths).map((unit) => serialNumberOf(service, unit, index))),
    ...index.all(Filesystem).flatMap(({ id, backingId, logicalVolume }) => {
      const volume = logicalVolumesOn(backingId, index).find(({ ownerId }) => ownerId === id);
      if (!volume || logicalVolume !== undefined) return [];
      return { id: volume.name, identity: { ownerIds: [id], key: VOLUME_KEY }, scopeId: backingId };
    }),
  ];
}
