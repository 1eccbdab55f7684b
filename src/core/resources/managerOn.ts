import { memoize } from '../lazy.ts';
import type { ElementId } from '../model/element.ts';
import type { ResourceManager } from './managedResource.ts';

/** For each array of managers, maps a server to its manager. Cached because every resource needs this lookup. */
const managersByServer = memoize((managers: readonly ResourceManager[]) => {
  const lastWins = managers.toSorted((a, b) => (a.decidesBy < b.decidesBy ? -1 : a.decidesBy > b.decidesBy ? 1 : 0));
  return new Map(lastWins.flatMap((manager) => manager.serverIds.map((id) => [id, manager] as const)));
});

/** The cluster manager of a server's resources, if any. Among several, a manager that uses node votes takes precedence. */
export function managerOn(serverId: ElementId, managers: readonly ResourceManager[]): ResourceManager | undefined {
  return managersByServer(managers).get(serverId);
}
