import { nextOrder, patchElement, putElements, type Edit } from '#core/edits/edit.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA } from '#core/model/element.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { candidateServersOf, isClusterMount, isFloating } from '../../model/storage/dataMount.ts';
import { Filesystem, Mount } from '../../model/elements/index.ts';
import { mountsOn } from '../../model/storage/mountsOf.ts';

export const rule = defineRule({
  id: 'common/cluster-filesystem-moves',
  title: 'Cluster filesystem configured as a failover mount',
  severity: 'warning',
  remedy: 'Mount the cluster filesystem on both servers at the same time.',
  sources: [{ title: 'gfs2(5)' }, { title: 'Clusters from Scratch, convert storage to active/active' }],
  appliesTo: [Mount],
  check(mount, { index, offerOf }) {
    if (!isFloating(mount) || !isClusterMount(mount, index)) return [];
    // What runs inside a mount, such as an NFS server, needs it to fail over.
    if (index.referrers(mount.id).some(({ element }) => index.parentOf(element) === mount)) return [];
    const isSafe =
      hasRoom(mount, index) &&
      offerOf(mount.sourceId, mount.serverId).access === 'read-write' &&
      mount.standbyIds.every(
        (id) =>
          id !== mount.serverId &&
          offerOf(mount.sourceId, id).access === 'read-write' &&
          mountsOn(index, id).every((other) => other.id === mount.id || other.path !== mount.path),
      );
    return [
      {
        message: `${mount.name} fails over between servers, but ${formatName(index, mount.sourceId ?? '')} is designed to be mounted on all of them at the same time.`,
        related: mount.standbyIds,
        fix: isSafe ? { label: `Mount ${mount.name} on all of its servers`, edit: mountEverywhere(mount) } : undefined,
      },
    ];
  },
});

/** False if the filesystem has no locking, or too few journals for all of its servers to mount it concurrently. */
function hasRoom(mount: Mount, index: DesignIndex): boolean {
  const filesystem = index.find(Filesystem, mount.sourceId);
  const serverIds = new Set(index.by(Mount, 'sourceId', mount.sourceId ?? '').flatMap(candidateServersOf));
  return filesystem?.locking !== 'lock_nolock' && (filesystem?.journals ?? serverIds.size) >= serverIds.size;
}

function mountEverywhere(mount: Mount): Edit {
  return (design, newId) => {
    const now = design.elements[mount.id];
    if (!isA(Mount, now) || !isFloating(now)) return design;
    const further = now.standbyIds.map((serverId, at) => ({
      ...now,
      id: newId('mount'),
      order: nextOrder(design) + at,
      serverId,
      standbyIds: [],
    }));
    return putElements(patchElement(design, mount.id, { standbyIds: [] }), further);
  };
}
