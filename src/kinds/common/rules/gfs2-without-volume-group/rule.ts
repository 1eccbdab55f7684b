import { TARGET_OS } from '#core/model/design.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Filesystem, Mount } from '../../model/elements/index.ts';
import { volumeGroupOn } from '../../model/storage/volumeGroups.ts';
import { formatStorageName } from '../../model/storage/formatStorageName.ts';

export const rule = defineRule({
  id: 'common/gfs2-without-volume-group',
  title: 'GFS2 without a shared volume group is unsupported on RHEL',
  severity: 'info',
  remedy: 'Place the filesystem on a shared volume group.',
  sources: [
    { title: 'Red Hat, GFS2 on a device without LVM', url: 'https://access.redhat.com/solutions/129133' },
    {
      title: 'Red Hat, support policies for RHEL Resilient Storage',
      url: 'https://access.redhat.com/articles/3244841',
    },
  ],
  appliesTo: [Filesystem],
  check(filesystem, { design, index }) {
    const { fsType, backingId } = filesystem;
    const isRedHat = design.targetOs === 'el-8' || design.targetOs === 'el-9';
    if (fsType !== 'gfs2' || !isRedHat || volumeGroupOn(index.get(backingId)) !== '') return [];
    if (new Set(index.by(Mount, 'sourceId', filesystem.id).map(({ serverId }) => serverId)).size < 2) return [];
    return [
      {
        message: `${formatStorageName(filesystem, index)} is placed directly on ${formatName(index, backingId)}. On ${TARGET_OS[design.targetOs]}, GFS2 is supported only on a shared volume group.`,
        related: [backingId],
      },
    ];
  },
});
