import { formatName } from '../../../../core/rules/formatNames.ts';
import { defineRule } from '../../../../core/rules/rule.ts';
import { candidateServersOf, dataMountOf, isFloating } from '../../model/dataMount.ts';
import { Service } from '../../model/elements/index.ts';
import { migratesLive, rawStorageOf } from '../../model/rawVolumes.ts';

export const rule = defineRule({
  id: 'common/live-migration-impossible',
  title: 'Live migration without concurrent access to the storage',
  severity: 'warning',
  remedy: 'Use a LUN, a dual-primary DRBD volume or a shared filesystem, or turn off live migration.',
  sources: [{ title: 'Pacemaker Explained, migrating resources' }, { title: 'drbd.conf(5), allow-two-primaries' }],
  appliesTo: [Service],
  check(guest, { index, offerOf }) {
    if (!migratesLive(guest) || !isFloating(guest)) return [];
    const mount = dataMountOf(guest, guest.serverId, index);
    const isExclusive = (id: string | undefined): boolean =>
      offerOf(id, guest.serverId).access !== 'none' &&
      candidateServersOf(guest).some((serverId) => !offerOf(id, serverId).concurrent);
    const exclusiveIds = [
      ...rawStorageOf(guest).filter(isExclusive),
      ...(mount && (isFloating(mount) || isExclusive(mount.sourceId)) ? [mount.id] : []),
    ];
    return exclusiveIds.map((id) => ({
      message: `${guest.name} is set to migrate live, but ${formatName(index, id)} is not accessible on all of its servers at the same time.`,
      related: [id],
    }));
  },
});
