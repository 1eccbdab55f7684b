import type { ManagedResource } from '../../../core/resources/managedResource.ts';
import type { PathContext } from '../../../core/storage/offer.ts';
import type { Service } from '../model/elements/index.ts';
import { migratesLive, rawStorageOf } from '../model/rawVolumes.ts';
import { lossOf, needStorage } from './lostStorage.ts';

/**
 * Adds what the raw volumes of a service require. Its agent does not monitor them, so it stays on a server that loses one, but
 * is not started there.
 */
export function withRawVolumes(resource: ManagedResource, service: Service, paths: PathContext): ManagedResource {
  const storageIds = rawStorageOf(service);
  if (storageIds.length === 0) return resource;
  const checks = storageIds.map((id) => needStorage(lossOf(id, paths), resource.serverIds, resource.id));
  const needs = [...resource.needs, ...storageIds.flatMap((id) => paths.needs(id))];
  const failureTimeout = checks.find((check) => check.failureTimeout !== undefined)?.failureTimeout;
  return {
    ...resource,
    ...(failureTimeout !== undefined && { failureTimeout }),
    needs: [...new Map(needs.map((need) => [`${need.action} ${need.managedId}`, need])).values()],
    eligible: (serverId, simulation, index) => {
      const answers = [resource, ...checks].flatMap((check) => check.eligible?.(serverId, simulation, index) ?? []);
      return answers.find(({ score }) => score === null) ?? answers[0] ?? { score: 0, why: '' };
    },
  };
}

/** Without a transport, libvirt uses TLS, which needs certificates (ocf_heartbeat_VirtualDomain(7), migration_transport). */
export function withLiveMigration(resource: ManagedResource, service: Service): ManagedResource {
  if (!migratesLive(service) || resource.agent.type !== 'VirtualDomain') return resource;
  return {
    ...resource,
    allowsMigration: true,
    parameters: { migration_transport: 'ssh', ...resource.parameters },
  };
}
