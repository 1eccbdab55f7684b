import { formatAllNames, formatName } from '#core/rules/formatNames.ts';
import { defineRule, type Violation } from '#core/rules/rule.ts';
import { candidateServersOf } from '../../model/storage/dataMount.ts';
import { Disk, Service } from '../../model/elements/index.ts';
import { rawStorageOf } from '../../model/storage/rawVolumes.ts';

export const rule = defineRule({
  id: 'common/raw-volume-inaccessible',
  title: 'Raw volume is not usable on a server of the service',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Choose a block device that all servers of the service can access, or remove the servers that cannot.',
  sources: [{ title: 'ocf_heartbeat_VirtualDomain(7)' }],
  field: 'rawVolumes',
  appliesTo: [Service],
  check(service, { index, paths, offerOf }) {
    return rawStorageOf(service).flatMap((storageId): readonly Violation[] => {
      const what = `${service.name} has a raw volume on ${formatName(index, storageId)}`;
      const related = [storageId];
      if (offerOf(storageId, service.serverId).medium !== 'block')
        return [{ message: `${what}, which is not a block device.`, related }];
      if (index.find(Disk, storageId)?.purpose === 'os')
        return [{ message: `${what}, which contains the operating system.`, related, effect: 'corrupts-data' }];
      const others = candidateServersOf(service).filter((id) => !paths.reaches(storageId).includes(id));
      return others.length === 0
        ? []
        : [{ message: `${what}, which ${formatAllNames(index, others)} cannot access.`, related, effect: null }];
    });
  },
});
