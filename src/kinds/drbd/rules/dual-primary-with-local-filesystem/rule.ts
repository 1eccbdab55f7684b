import { patchElement } from '#core/edits/edit.ts';
import { nameAfterFieldChange } from '#core/edits/rename.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { defineRule, type Fix } from '#core/rules/rule.ts';
import { Filesystem, isClusterFilesystem, mountsOf } from '#kinds/common/index.ts';
import { modeAction } from '../../edits/roles.ts';
import { diskfulReplicas } from '../../model/diskfulReplicas.ts';
import { Volume, type Resource } from '../../model/elements.ts';
import { resourceUnder } from '../../model/resourceUnder.ts';
import { holdsData } from '../holdsData.ts';
import { runsDualPrimary } from '../runsDualPrimary.ts';

export const rule = defineRule({
  id: 'drbd/dual-primary-with-local-filesystem',
  title: 'Local filesystem on a dual-primary resource',
  severity: 'error',
  effect: 'corrupts-data',
  remedy: 'Change the filesystem to GFS2 or OCFS2, or make the resource single-primary.',
  sources: [
    { title: 'drbd.conf(5), allow-two-primaries' },
    {
      title: "DRBD user's guide, dual-primary mode",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-dual-primary-mode',
    },
  ],
  appliesTo: [Filesystem],
  check(filesystem, context) {
    const { index, managers } = context;
    const resource = resourceUnder(filesystem.id, index);
    if (!resource || !runsDualPrimary(resource, context) || isClusterFilesystem(filesystem)) return [];
    const replicas = diskfulReplicas(resource.id, index);
    const outside = replicas.filter(({ serverId }) => !managerOn(serverId, managers));
    const useGfs2: Fix = {
      label:
        outside.length === 0
          ? `Change ${filesystem.fsType} on ${resource.name} to GFS2`
          : `Use GFS2 on ${resource.name}, with a cluster and its lock manager`,
      edit: (design) =>
        patchElement(design, filesystem.id, { fsType: 'gfs2', ...nameAfterFieldChange(filesystem, 'fsType', 'gfs2') }),
      followUps: outside.map(({ serverId }) => ({
        ruleId: 'cluster/shared-writer-outside-cluster',
        elementId: serverId,
      })),
    };
    return [
      {
        message: `${resource.name} allows two primaries, but its filesystem is ${filesystem.fsType}, which is not a cluster filesystem.`,
        related: [resource.id],
        // No fix if the disks hold data, because changing the filesystem type requires mkfs.
        fix: replicas.some((replica) => holdsData(replica, index)) ? undefined : useGfs2,
        alternatives: backToSinglePrimary(resource, index),
      },
    ];
  },
});

/** The fix that returns to single-primary mode. Not offered while two servers mount the resource, because one would lose access to its data. */
function backToSinglePrimary(resource: Resource, index: DesignIndex): readonly Fix[] {
  const mounts = index.by(Volume, 'resourceId', resource.id).flatMap(({ id }) => mountsOf(index, id));
  if (new Set(mounts.map(({ serverId }) => serverId)).size > 1) return [];
  return modeAction(resource, index).map(({ edit }) => ({
    label: `Go back to single-primary on ${resource.name}`,
    edit,
  }));
}
