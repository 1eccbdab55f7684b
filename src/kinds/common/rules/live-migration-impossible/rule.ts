import type { ManagedResource } from '#core/resources/managedResource.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { defineRule, type RuleContext, type Violation } from '#core/rules/rule.ts';
import { candidateServersOf, dataMountOf, isFloating } from '../../model/storage/dataMount.ts';
import { Service } from '../../model/elements/index.ts';
import { migratesLive, rawStorageOf } from '../../model/storage/rawVolumes.ts';
import { serviceResourceId } from '../../model/services/serviceGroups.ts';
import { isConfigured } from '../../model/services/configuredServices.ts';

export const rule = defineRule({
  id: 'common/live-migration-impossible',
  title: 'Guest cannot migrate live',
  severity: 'warning',
  remedy:
    'Use a LUN, a dual-primary DRBD volume or a shared filesystem, and let Pacemaker run the guest without a virtual IP address or directories. Otherwise, turn off live migration.',
  sources: [{ title: 'Pacemaker Explained, migrating resources' }, { title: 'drbd.conf(5), allow-two-primaries' }],
  appliesTo: [Service],
  check(guest, context) {
    if (!migratesLive(guest) || !isFloating(guest)) return [];
    const ofStorage = storageObstacles(guest, context);
    return (ofStorage.length > 0 || !isConfigured(guest) ? ofStorage : clusterObstacles(guest, context)).map(
      (obstacle) => ({
        ...obstacle,
        message: `${guest.name} is set to migrate live, but ${obstacle.message}.`,
      }),
    );
  },
});

function storageObstacles(guest: Service, { index, offerOf }: RuleContext): readonly Violation[] {
  const mount = dataMountOf(guest, guest.serverId, index);
  const isExclusive = (id: string | undefined): boolean =>
    offerOf(id, guest.serverId).access !== 'none' &&
    candidateServersOf(guest).some((serverId) => !offerOf(id, serverId).concurrent);
  const exclusiveIds = [
    ...rawStorageOf(guest).filter(isExclusive),
    ...(mount && (isFloating(mount) || isExclusive(mount.sourceId)) ? [mount.id] : []),
  ];
  return exclusiveIds.map((id) => ({
    message: `${formatName(index, id)} is not accessible on all of its servers at the same time`,
    related: [id],
  }));
}

function clusterObstacles(guest: Service, { index, managed, managers }: RuleContext): readonly Violation[] {
  const id = serviceResourceId(guest, index);
  const own = managed.find((resource) => resource.id === id);
  if (!own?.allowsMigration || managerOn(guest.serverId, managers)?.decidesBy !== 'votes') {
    return [{ message: 'that requires Pacemaker and the VirtualDomain agent' }];
  }
  return managed
    .filter((other) => restartsGuest(other, own))
    .map(({ title, elementIds }) => ({
      message: `an earlier member of its resource group moves by a stop and a start: ${title}`,
      related: elementIds.filter((elementId) => elementId !== guest.id),
    }));
}

/** True for an earlier member of the guest's group, which is never another guest. An order between groups does not prevent a migration. */
function restartsGuest(other: ManagedResource, { form }: ManagedResource): boolean {
  if (other.form.type !== 'member' || form.type !== 'member') return false;
  return other.form.group === form.group && other.form.rank < form.rank;
}
