import { inSequence, type Edit } from '#core/edits/edit.ts';
import { buildEdit } from '#core/edits/editBuilder.ts';
import { changedElements } from '#core/model/changedElements.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA } from '#core/model/element.ts';
import type { ResourceManager } from '#core/resources/managedResource.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { Mount, mountsOf } from '#kinds/common/index.ts';
import type { ManagerInfo } from '#kinds/contract/kind.ts';
import { defaultGeneration } from '../model/defaultGeneration.ts';
import { diskfulReplicas } from '../model/diskfulReplicas.ts';
import { Replica, Resource, Volume } from '../model/elements.ts';
import { failsWritesWhileFencing } from '../model/failsWritesWhileFencing.ts';
import { replicaOn } from '../model/replicaOn.ts';
import { resourceUnder } from '../model/resourceUnder.ts';
import { resourcesToSwitch } from '../model/switchToDrbd9.ts';
import { usesDrbdQuorumManager } from '../model/usesDrbdQuorumManager.ts';
import { replicasOf } from './resources.ts';
import { assignRoles, swapPrimary } from './roles.ts';

/** Applies follow-up changes when an edit requires DRBD 9, or changes the cluster manager, mode or preferred server. */
export function settle(before: ManagerInfo, after: ManagerInfo): Edit {
  const outgrown = after.index.all(Resource).filter((resource) => hasOutgrown84(resource, before, after));
  const switched = resourcesToSwitch(outgrown, after.index);
  const edits = [
    buildEdit(after.index.catalog, (builder) => {
      for (const resource of switched) builder.patch(resource, { generation: '9' });
    }),
    followManager(before, after, switched),
    followFencing(before, after),
    followMode(before.index, after.index),
    followLostParts(before.index, after.index),
    followVolumeNames(before.index, after.index),
    followPreferredServer(before.index, after.index),
  ];
  return inSequence(edits);
}

/**
 * True if the edit added a DRBD 9 feature to a DRBD 8.4 resource. Existing features do not count, so that neither an unrelated edit nor choosing
 * DRBD 8.4 triggers an upgrade.
 */
function hasOutgrown84(resource: Resource, before: ManagerInfo, after: ManagerInfo): boolean {
  if (resource.generation !== '8.4') return false;
  const isUnderReactor = usesDrbdQuorumManager(resource, after);
  const old = before.index.find(Resource, resource.id);
  if (!old) return isUnderReactor;
  const { targetOs } = after.index.design;
  return (
    replicasOf(after.index, resource.id).length > Math.max(2, replicasOf(before.index, old.id).length) ||
    resource.networkIds.length > Math.max(1, old.networkIds.length) ||
    (isUnderReactor && !usesDrbdQuorumManager(old, before)) ||
    (defaultGeneration(before.index.design.targetOs) === '8.4' && defaultGeneration(targetOs) === '9')
  );
}

/** When its primary is deleted, a resource gets another one. It is deleted with its last replica or volume, because nothing would show it. */
function followLostParts(before: DesignIndex, after: DesignIndex): Edit {
  const lost = changedElements(before.design.elements, after.design.elements).removed.flatMap(({ id }) =>
    after.get(id) ? [] : (before.find(Replica, id) ?? before.find(Volume, id) ?? []),
  );
  return buildEdit(after.catalog, (builder) => {
    for (const part of lost) {
      const resource = builder.index.find(Resource, part.resourceId);
      if (!resource) continue;
      if (builder.index.children(resource.id).every(({ type }) => type !== part.type)) builder.remove([resource.id]);
      else if (isA(Replica, part) && part.role === 'primary') assignRoles(builder, resource);
    }
  });
}

/** A volume that is named after its resource and number, such as r0/1, follows a change of either. */
function followVolumeNames(before: DesignIndex, after: DesignIndex): Edit {
  const nameOf = ({ resourceId, number }: Volume, index: DesignIndex): string =>
    `${index.find(Resource, resourceId)?.resourceName}/${number}`;
  const stale = after.all(Volume).filter((volume) => {
    const old = before.find(Volume, volume.id);
    return old && old !== volume && volume.name === nameOf(old, before) && volume.name !== nameOf(volume, after);
  });
  return buildEdit(after.catalog, (builder) => {
    for (const volume of stale) builder.patch(volume, { name: nameOf(volume, after) });
  });
}

/** A resource that changes its mode gets the matching number of primaries. */
function followMode(before: DesignIndex, after: DesignIndex): Edit {
  const changed = after.all(Resource).filter(({ id, mode }) => (before.find(Resource, id)?.mode ?? mode) !== mode);
  return buildEdit(after.catalog, (builder) => {
    for (const resource of changed) assignRoles(builder, resource);
  });
}

/**
 * Adapts resources that are new or have a new cluster manager. drbd-reactor needs quorum, I/O errors instead of suspended I/O,
 * and no fencing policy (drbd-reactor, promoter.md, DRBD resource configuration). Under Pacemaker the fencing policy is restored.
 */
function followManager(before: ManagerInfo, after: ManagerInfo, switched: readonly Resource[]): Edit {
  const ofNine = after.index
    .all(Resource)
    .filter(
      (resource) => (resource.generation === '9' || switched.includes(resource)) && resource.mode === 'single-primary',
    );
  return buildEdit(after.index.catalog, (builder) => {
    for (const resource of ofNine) {
      const old = before.index.find(Resource, resource.id);
      const [was, is] = [
        old !== undefined && usesDrbdQuorumManager(old, before),
        usesDrbdQuorumManager(resource, after),
      ];
      if (is && !was) {
        builder.patch(resource, {
          fencing: 'dont-care',
          onNoQuorum: 'io-error',
          onNoData: undefined,
          ...(resource.quorum === 'off' ? { quorum: 'majority' } : {}),
        });
      } else if (was && !is && isVotedOn(resource, after) && resource.fencing === 'dont-care') {
        // With two replicas, losing either one loses the majority.
        const isPair = replicasOf(after.index, resource.id).length < 3 && resource.quorum === 'majority';
        builder.patch(resource, { fencing: 'resource-and-stonith', ...(isPair ? { quorum: 'off' } : {}) });
      }
    }
  });
}

/** A resource that comes to have both quorum and a fence-peer handler suspends its writes, unless the edit chose I/O errors. */
function followFencing(before: ManagerInfo, after: ManagerInfo): Edit {
  return buildEdit(after.index.catalog, (builder) => {
    for (const resource of builder.index.all(Resource)) {
      const old = before.index.find(Resource, resource.id);
      if (old?.onNoQuorum !== resource.onNoQuorum || failsWritesWhileFencing(old, before)) continue;
      if (failsWritesWhileFencing(resource, after))
        builder.patch(resource, { onNoQuorum: 'suspend-io', onNoData: undefined });
    }
  });
}

function isVotedOn(resource: Resource, { index, managers }: ManagerInfo): boolean {
  const decidesBy = ({ serverId }: { serverId: string }): ResourceManager['decidesBy'] | undefined =>
    managerOn(serverId, managers)?.decidesBy;
  return diskfulReplicas(resource.id, index).some((replica) => decidesBy(replica) === 'votes');
}

/** When a mount gets another preferred server, the primary role follows, and so do the other mounts of the resource. */
function followPreferredServer(before: DesignIndex, after: DesignIndex): Edit {
  const moves = after.all(Mount).flatMap((mount) => moveOf(mount, before, after));
  return buildEdit(after.catalog, (builder) => {
    for (const { replica, resource } of moves) swapPrimary(builder, replica, resource);
  });
}

function moveOf(
  mount: Mount,
  before: DesignIndex,
  after: DesignIndex,
): readonly { readonly replica: Replica; readonly resource: Resource }[] {
  const home = before.find(Mount, mount.id)?.serverId;
  if (home === undefined || home === mount.serverId) return [];
  const resource = resourceUnder(mount.sourceId, after);
  if (resource?.mode !== 'single-primary') return [];
  const [old, next] = [replicaOn(home, resource.id, after), replicaOn(mount.serverId, resource.id, after)];
  // A mount that cannot move to the new primary would lose its storage.
  const stays = after
    .by(Volume, 'resourceId', resource.id)
    .flatMap((volume) => mountsOf(after, volume.id))
    .some((other) => other.serverId === home && !other.standbyIds.includes(mount.serverId));
  // Leave the roles alone if the edit has set them explicitly.
  return old?.role === 'primary' && next?.role === 'secondary' && !stays ? [{ replica: next, resource }] : [];
}
