import { buildEdit, type EditBuilder } from '#core/edits/editBuilder.ts';
import type { Action } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import type { Fix } from '#core/rules/rule.ts';
import { addServer, Disk, findOrAddMatchingDisk, freeDataDisks, MAX_TARGETS, Server } from '#kinds/common/index.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { diskfulReplicas } from '../model/diskfulReplicas.ts';
import type { Resource } from '../model/elements.ts';
import { refuseForeignReplica, whyNoMoreReplicas } from './replicate.ts';
import { addReplica, addResource, replicasOf, versionSuffix } from './resources.ts';

/**
 * The "Replicate alice to bob" actions. Each free data disk of the server gets a resource with a disk on the other server,
 * reusing free disks that are large enough. A new server is offered only if it would not have to join a cluster.
 */
export function replicateServerActions(server: Server, { index, managers }: EditContext): Action[] {
  const disks = freeDataDisks(index, server.id);
  if (disks.length === 0) return [];
  const manager = managerOn(server.id, managers);
  // A server of another cluster would be a second authority for the volume.
  const others = index
    .all(Server)
    .filter(({ id }) => id !== server.id && (!manager || (managerOn(id, managers) ?? manager) === manager));
  const targets = [
    ...others.slice(0, MAX_TARGETS).map((other) => ({ id: other.id, name: other.name, in: (): Server => other })),
    ...(manager ? [] : [{ id: 'new', name: 'a new server', in: (builder: EditBuilder) => addServer(builder) }]),
  ];
  return targets.map((target) => ({
    id: `replicate-server-${target.id}`,
    label: `Replicate ${server.name} to ${target.name}`,
    edit: buildEdit(index.catalog, (builder) => replicateAll(builder, disks, target.in(builder))),
  }));
}

function replicateAll(builder: EditBuilder, disks: readonly Disk[], { id }: Server): void {
  for (const disk of disks) {
    addResource(builder, [disk, findOrAddMatchingDisk(builder, disk, id)]);
  }
}

/** The "Add a replica on charlie" actions, if the resource can have another replica. They use a free data disk or add one. */
export function replicaActions(resource: Resource, index: DesignIndex): Action[] {
  const known = replicasOf(index, resource.id);
  const [model] = diskfulReplicas(resource.id, index).flatMap(({ disks }) =>
    disks.flatMap(({ backingId }) => index.find(Disk, backingId) ?? []),
  );
  if (!model || whyNoMoreReplicas(resource, index) !== undefined) return [];
  return index
    .all(Server)
    .filter((server) => known.every((replica) => replica.serverId !== server.id))
    .filter(({ id }) => !refuseForeignReplica(resource, id, index))
    .slice(0, MAX_TARGETS)
    .map((server) => ({
      id: `add-replica-${server.id}`,
      label: `Add a replica on ${server.name}${versionSuffix(resource, index)}`,
      edit: buildEdit(index.catalog, (builder) => {
        addReplica(builder, resource, findOrAddMatchingDisk(builder, model, server.id));
      }),
    }));
}

/** Offers to add a replica on a new server. */
export function offerReplica(resource: Resource, index: DesignIndex): readonly Fix[] {
  const [model] = diskfulReplicas(resource.id, index).flatMap(({ disks }) => disks);
  const edit = buildEdit(index.catalog, (builder) => {
    const like = builder.index.find(Disk, model?.backingId);
    addReplica(builder, resource, findOrAddMatchingDisk(builder, like, addServer(builder).id));
  });
  return [{ label: `Add a replica of ${resource.resourceName} on a new server`, edit }];
}
