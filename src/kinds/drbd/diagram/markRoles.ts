import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { DiagramMark, DiagramPart } from '#diagram/model/diagram.ts';
import { Disk, mayName, Server } from '#kinds/common/index.ts';
import type { DrawContext, ViewContext } from '#kinds/contract/kind.ts';
import { Replica, Resource } from '../model/elements.ts';
import { volumeFacts } from '../simulation/facts.ts';
import { isAhead } from '../simulation/isAhead.ts';
import { primariesOf } from '../simulation/primaries.ts';
import { findMasters } from './findMasters.ts';

/** Marks each replica's server with its role, and its replicated disks with their access, in the simulated state. */
export function markRoles(context: DrawContext): DiagramPart[] {
  const { index, simulation } = context;
  const resources = index.all(Resource).map((resource) => ({
    resource,
    serverIds: replicasWithDisk(context, resource.id).map((replica) => replica.serverId),
    primaries: primariesOf(resource, simulation),
  }));
  const inOrder = index.all(Server).map((server) => server.id);
  const masters = findMasters(resources, inOrder);
  const replicas = resources.flatMap(({ resource, serverIds, primaries }) =>
    serverIds.map((serverId) => ({ resource, serverId, isPrimary: primaries.includes(serverId) })),
  );
  const roleOf = (own: Readonly<typeof replicas>): Pick<DiagramMark, 'role' | 'roleName'> => {
    const led = own.filter(({ isPrimary }) => isPrimary).map(({ resource }) => resource);
    if (led.length === 0) return { role: 'passive', roleName: 'Slave' };
    const isNamed = led.length <= 2 && led.every(({ id }) => mayName(id, context));
    const some = isNamed ? led.map(({ resourceName }) => resourceName).join(', ') : `${led.length} of ${own.length}`;
    const share = led.length === own.length ? '' : ` for ${some}`;
    return { role: 'active', roleName: `Master${share}` };
  };
  return [
    ...[...groupBy(replicas, ({ serverId }) => serverId)].flatMap(([serverId, own]): DiagramPart[] => [
      { part: 'mark', elementId: serverId, ...roleOf(own), roleTitle: masters.has(serverId) ? 'Master' : 'Slave' },
      ...index
        .by(Disk, 'serverId', serverId)
        .map((disk): DiagramPart => ({ part: 'mark', elementId: disk.id, fillInDocs: true })),
    ]),
    ...index.all(Resource).flatMap((resource) => markBackings(context, resource.id)),
  ];
}

function replicasWithDisk({ index }: ViewContext, resourceId: ElementId): readonly Replica[] {
  return index.by(Replica, 'resourceId', resourceId).filter((replica) => replica.role !== 'tie-breaker');
}

/** A backing disk shows its server's access to the DRBD volume: a secondary cannot access the data at all. */
function markBackings(context: ViewContext, resourceId: ElementId): DiagramPart[] {
  const { index, simulation } = context;
  const resource = index.find(Resource, resourceId);
  const primaries = resource ? primariesOf(resource, simulation) : [];
  return replicasWithDisk(context, resourceId).flatMap(({ id, serverId, disks }) =>
    disks.flatMap(({ volumeId, backingId }) => {
      const facts = volumeFacts(simulation, resourceId, volumeId)?.replicas ?? {};
      const { disk, generations = [] } = facts[serverId] ?? {};
      const isPrimary = primaries.includes(serverId);
      const isSecondary = !isPrimary && !simulation.failed.has(serverId) && disk === 'UpToDate';
      const isOutdated = !isPrimary && Object.values(facts).some((other) => isAhead(other.generations, generations));
      return [backingId, `${id}~${volumeId}`].map((elementId): DiagramPart => ({
        part: 'mark',
        elementId,
        access: context.offerOf(volumeId, serverId).access,
        fillInDocs: true,
        ...(isSecondary && { isSecondary }),
        ...(isOutdated && { isOutdated }),
      }));
    }),
  );
}
