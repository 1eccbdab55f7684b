import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { Service, type Mount } from '../elements/index.ts';
import { mountsOf } from './mountsOf.ts';

/** The distinct block devices that a service uses without a filesystem. */
export function rawStorageOf({ rawVolumes = [] }: Service): readonly ElementId[] {
  return [...new Set(rawVolumes.map(({ storageId }) => storageId))];
}

/** The services that have a raw volume on a block device. */
export function rawUsersOf(index: DesignIndex, storageId: ElementId): readonly Service[] {
  return [...new Set(index.referrers(storageId).flatMap(({ element }) => (isA(Service, element) ? [element] : [])))];
}

/** Everything that opens a block device on a server: its mounts, then the services with a raw volume on it. */
export function storageUsersOf(index: DesignIndex, storageId: ElementId): readonly (Mount | Service)[] {
  return [...mountsOf(index, storageId), ...rawUsersOf(index, storageId)];
}

export function migratesLive({ role, liveMigration }: Service): boolean {
  return role === 'guest' && liveMigration === true;
}
