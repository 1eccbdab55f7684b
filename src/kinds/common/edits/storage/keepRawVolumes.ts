import { patchElement, type Edit } from '#core/edits/edit.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { Service } from '../../model/elements/index.ts';
import { matchRawVolumes, withKeptDefaults } from '../../model/storage/matchRawVolumes.ts';

/** When a raw volume is removed, the others keep their LUNs and logical volumes, whose defaults depend on the position. */
export function keepRawVolumes(before: DesignIndex, after: DesignIndex): Edit {
  const patches = after.all(Service).flatMap((service) => {
    const old = before.find(Service, service.id);
    if (!old?.rawVolumes || !service.rawVolumes || old.rawVolumes.length <= service.rawVolumes.length) return [];
    const rawVolumes = matchRawVolumes([old, before], [service, after]).map((row) => withKeptDefaults(row, service));
    return rawVolumes.some((row, at) => row !== service.rawVolumes?.[at]) ? [{ id: service.id, rawVolumes }] : [];
  });
  return (design) => patches.reduce((current, { id, rawVolumes }) => patchElement(current, id, { rawVolumes }), design);
}
