import { nextOrder, putElement, type Edit } from '#core/edits/edit.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Filesystem, rawUsersOf } from '#kinds/common/index.ts';
import { diskfulReplicas } from '../../model/diskfulReplicas.ts';
import { Resource, Volume } from '../../model/elements.ts';
import { holdsData } from '../holdsData.ts';
import { runsDualPrimary } from '../runsDualPrimary.ts';

export const rule = defineRule({
  id: 'drbd/dual-primary-without-cluster-filesystem',
  title: 'Dual-primary without a cluster filesystem',
  severity: 'warning',
  remedy: 'Add GFS2, OCFS2 or a virtual machine to the volume, or make the resource single-primary.',
  sources: [
    {
      title: "DRBD user's guide, dual-primary mode",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-dual-primary-mode',
    },
    { title: 'drbd.conf(5), allow-two-primaries' },
  ],
  appliesTo: [Volume],
  originFields: ['drbd-volume.volumeGroup'],
  check(volume, context) {
    const { index } = context;
    const resource = index.find(Resource, volume.resourceId);
    if (!resource || !runsDualPrimary(resource, context) || index.by(Filesystem, 'backingId', volume.id).length > 0)
      return [];
    // A guest writes from one server at a time, also during live migration.
    if (rawUsersOf(index, volume.id).length > 0) return [];
    const isFree =
      usersOf(volume.id, index).length === 0 &&
      !diskfulReplicas(resource.id, index).some((replica) => holdsData(replica, index));
    return [
      {
        message: `${resource.name} allows two primaries, but ${volume.name} has no cluster filesystem.`,
        related: [resource.id],
        fix: isFree ? { label: `Add GFS2 to ${volume.name}`, edit: putGfs2On(volume.id) } : undefined,
      },
    ];
  },
});

/** Users of the volume other than filesystems: a mount of the raw device, a brick, another replica. */
function usersOf(volumeId: ElementId, index: DesignIndex): readonly ElementId[] {
  return index.referrers(volumeId).flatMap(({ spec, element }) => (spec.to === 'storage' ? [element.id] : []));
}

function putGfs2On(volumeId: ElementId): Edit {
  return (design, newId) => {
    const isTaken = Object.values(design.elements).some(
      (element) => isA(Filesystem, element) && element.backingId === volumeId,
    );
    if (isTaken || !design.elements[volumeId]) return design;
    return putElement<Filesystem>(design, {
      id: newId('filesystem'),
      type: 'filesystem',
      name: 'GFS2',
      order: nextOrder(design),
      backingId: volumeId,
      fsType: 'gfs2',
    });
  };
}
