import { isA, type ElementId } from '#core/model/element.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { Mount, type Service } from '../elements/index.ts';
import { candidateServersOf, mountsOfService } from '../storage/dataMount.ts';
import { rawStorageOf } from '../storage/rawVolumes.ts';
import { groupOf } from './serviceGroups.ts';

/** The servers on which a mount or service can run: its own, and after a site takeover those with a copy of the storage of its group. */
export function serversWithRecovery(element: Mount | Service, paths: PathContext): readonly ElementId[] {
  const { index } = paths;
  const group = groupOf(element.id, index);
  const storageIds = (group ? [...group.mounts, ...group.services] : [element]).flatMap((one) =>
    isA(Mount, one)
      ? [one.sourceId]
      : [...mountsOfService(one, one.serverId, index).map(({ sourceId }) => sourceId), ...rawStorageOf(one)],
  );
  return [...new Set([...candidateServersOf(element), ...storageIds.flatMap((id) => paths.recoveryServers(id))])];
}
