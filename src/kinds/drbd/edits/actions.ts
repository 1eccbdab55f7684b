import { buildEdit } from '#core/edits/editBuilder.ts';
import type { Action } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import type { ResourceManager } from '#core/resources/managedResource.ts';
import { actionOf, addServer, Disk, formatActions, MAX_TARGETS, Server } from '#kinds/common/index.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { diskfulReplicas } from '../model/diskfulReplicas.ts';
import { Replica, Resource, Volume } from '../model/elements.ts';
import { addVolumeTo } from './addVolumeTo.ts';
import { volumeOf } from './drop.ts';
import { mountVolume } from './mountVolume.ts';
import { replicateToServer } from './replicate.ts';
import { replicaActions, replicateServerActions } from './replicateServer.ts';
import { addTieBreaker, replicasOf, resourceOn, versionSuffix } from './resources.ts';
import { modeAction, primaryAction } from './roles.ts';
import { remoteCopiesOf } from '../model/remoteCopies.ts';

/** The menu actions for DRBD resources, volumes and replicas, and for the servers and disks that can hold them. */
export function actions(element: ElementBase, context: EditContext): readonly Action[] {
  const { index, managers } = context;
  const manager = managers.find(({ elementId }) => elementId === element.id);
  if (manager) return managedResources(manager, index).flatMap((resource) => tieBreakerActions(resource, index, true));
  if (isA(Resource, element)) return resourceActions(element, index);
  if (isA(Volume, element)) return volumeActions(element, index);
  if (isA(Server, element)) return replicateServerActions(element, context);
  if (isA(Replica, element)) {
    const resource = index.find(Resource, element.resourceId);
    return resource ? [...primaryAction(element, resource, index), ...modeAction(resource, index)] : [];
  }
  return isA(Disk, element) ? diskActions(element, index) : [];
}

function resourceActions(resource: Resource, index: DesignIndex): Action[] {
  return [
    ...modeAction(resource, index),
    ...diskfulReplicas(resource.id, index).flatMap((replica) => primaryAction(replica, resource, index)),
    ...index
      .by(Volume, 'resourceId', resource.id)
      .slice(0, 1)
      .flatMap((volume) => volumeActions(volume, index)),
    ...tieBreakerActions(resource, index),
    ...replicaActions(resource, index),
    ...actionOf('add-volume', addVolumeTo(resource, index)),
  ];
}

function volumeActions(volume: Volume, index: DesignIndex): Action[] {
  const resource = index.find(Resource, volume.resourceId);
  return [
    ...(resource ? actionOf('mount', mountVolume(volume, resource, index)) : []),
    ...formatActions(volume.id, index),
  ];
}

/** The resources with replicas on the manager's servers. */
function managedResources({ serverIds }: ResourceManager, index: DesignIndex): Resource[] {
  return index
    .all(Resource)
    .filter(({ id }) => diskfulReplicas(id, index).some(({ serverId }) => serverIds.includes(serverId)));
}

/** The menu actions that add a tiebreaker. With `isNamed`, the label names the resource, for use in the menu of another element. */
function tieBreakerActions(resource: Resource, index: DesignIndex, isNamed = false): Action[] {
  const replicas = replicasOf(index, resource.id);
  if (replicas.length !== 2 || replicas.some((replica) => replica.role === 'tie-breaker')) return [];
  if (remoteCopiesOf(resource.id, index).length > 0) return [];
  const taken = new Set(replicas.map((replica) => replica.serverId));
  const offer = (server: Server | undefined): Action => ({
    id: `add-tie-breaker-${isNamed ? `${resource.id}-` : ''}${server?.id ?? 'new'}`,
    label: `Add a diskless tiebreaker${isNamed ? ` for ${resource.name}` : ''} on ${server?.name ?? 'a new server'}${versionSuffix(resource, index)}`,
    edit: buildEdit(index.catalog, (builder) => {
      addTieBreaker(builder, resource, server?.id ?? addServer(builder).id);
    }),
  });
  const others = index.all(Server).filter((server) => !taken.has(server.id));
  return [...others.slice(0, MAX_TARGETS).map(offer), offer(undefined)];
}

function diskActions(disk: Disk, index: DesignIndex): Action[] {
  const resource = resourceOn(index, disk.id);
  if (!resource) {
    return index
      .all(Server)
      .filter((server) => server.id !== disk.serverId)
      .slice(0, MAX_TARGETS)
      .flatMap((server) =>
        actionOf(
          `replicate-${server.id}`,
          disk.purpose === 'data' ? replicateToServer(disk, server, index) : undefined,
        ),
      );
  }
  const own = diskfulReplicas(resource.id, index).find((replica) => replica.serverId === disk.serverId);
  const found = volumeOf(disk, index);
  return [
    ...(own ? primaryAction(own, resource, index) : []),
    ...(found ? volumeActions(found.volume, index) : []),
    ...modeAction(resource, index),
    ...actionOf('add-volume', addVolumeTo(resource, index)),
  ];
}
