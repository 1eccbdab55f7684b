import { isA } from '#core/model/element.ts';
import { quoteValue } from '#core/rules/explainNotation.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Filesystem, Service } from '../../model/elements/index.ts';
import { isLogicalVolumeName, logicalVolumesOf } from '../../model/storage/logicalVolumes.ts';
import { volumeGroupOn } from '../../model/storage/volumeGroups.ts';
import { FILESYSTEM_VOLUME, RAW_VOLUMES } from '../../model/claims.ts';
import { findConflicts } from '#core/claims/findConflicts.ts';

export const rule = defineRule<Filesystem | Service>({
  id: 'common/logical-volume-malformed',
  title: 'Invalid or duplicate logical volume name',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Enter a name that is unique in the volume group and consists of letters, digits and + _ . -.',
  sources: [{ title: 'lvm(8), valid names' }],
  appliesTo: [Filesystem, Service],
  check(element, { index }) {
    const volumes = logicalVolumesOf(element, index);
    if (volumes.length === 0) return [];
    const [claim, field] = isA(Service, element) ? [RAW_VOLUMES, 'rawVolumes'] : [FILESYSTEM_VOLUME, 'logicalVolume'];
    const taken = new Set(findConflicts(element, claim, index).map(({ own }) => own.text));
    const messages = volumes.flatMap(({ storageId, name }) => {
      const what = `The logical volume ${quoteValue(name)} of ${element.name}`;
      if (!isLogicalVolumeName(name)) return [`${what} has a name that LVM rejects.`];
      if (isTooLong(volumeGroupOn(index.get(storageId)), name))
        return [`${what} and its volume group have names that are too long together. Shorten one of them.`];
      return taken.has(`${storageId}/${name}`) ? [`${what} has the same name as another volume in its group.`] : [];
    });
    return [...new Set(messages)].map((message) => ({ message, field }));
  },
});

/** LVM allows 124 characters for both names (`vg_validate`). The device mapper allows 127 for `group-volume`, with their own hyphens doubled. */
function isTooLong(group: string, volume: string): boolean {
  const both = group + volume;
  return both.length > 124 || both.replaceAll('-', '--').length > 126;
}
