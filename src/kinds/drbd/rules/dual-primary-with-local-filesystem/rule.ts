import { patchElement } from '../../../../core/edits/edit.ts';
import { followName } from '../../../../core/edits/rename.ts';
import { defineRule } from '../../../../core/rules/rule.ts';
import { Filesystem, isClusterFilesystem } from '../../../common/index.ts';
import { diskfulReplicas } from '../../model/diskfulReplicas.ts';
import { resourceUnder } from '../../model/resourceUnder.ts';
import { holdsData } from '../holdsData.ts';

export const rule = defineRule({
  id: 'drbd/dual-primary-with-local-filesystem',
  title: 'Local filesystem on a dual-primary resource',
  severity: 'error',
  remedy: 'Change the filesystem to GFS2 or OCFS2, or make the resource single-primary.',
  sources: [
    { title: 'drbd.conf(5), allow-two-primaries' },
    {
      title: "DRBD user's guide, dual-primary mode",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-dual-primary-mode',
    },
  ],
  appliesTo: [Filesystem],
  check(filesystem, { index }) {
    const resource = resourceUnder(filesystem.id, index);
    if (resource?.mode !== 'dual-primary' || isClusterFilesystem(filesystem)) return [];
    const hasData = diskfulReplicas(resource.id, index).some((replica) => holdsData(replica, index));
    return [
      {
        message: `${resource.name} is primary on two servers, but ${filesystem.name} uses ${filesystem.fsType}, which is not a cluster filesystem.`,
        related: [resource.id],
        // Changing the type requires mkfs.
        fix: hasData
          ? undefined
          : {
              label: `Change ${filesystem.fsType} on ${resource.name} to GFS2`,
              edit: (design) =>
                patchElement(design, filesystem.id, { fsType: 'gfs2', ...followName(filesystem, 'fsType', 'gfs2') }),
            },
      },
    ];
  },
});
