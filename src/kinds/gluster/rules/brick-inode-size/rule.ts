import { patchElement } from '#core/edits/edit.ts';
import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Brick } from '../../model/elements.ts';
import { isInUse } from '../isInUse.ts';

export const rule = defineRule({
  id: 'gluster/brick-inode-size',
  title: 'Inode size too small for GlusterFS',
  severity: 'error',
  effect: 'prevents-start',
  affects: 'volumeId',
  remedy: 'Set the XFS inode size to at least 512 bytes.',
  sources: [
    {
      title: 'Gluster docs, Formatting and mounting bricks',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/formatting-and-mounting-bricks/',
    },
    { title: 'mkfs.xfs(8), -i size and -m crc' },
  ],
  appliesTo: [Brick],
  check(brick, { index }) {
    if (brick.inodeSize !== '256' || (brick.format !== undefined && brick.format !== 'xfs')) return [];
    const name = formatQualifiedName(brick, index);
    return [
      {
        message: `${name} specifies 256-byte inodes, which mkfs.xfs rejects when checksums are enabled and which cannot hold the GlusterFS extended attributes.`,
        fix: isInUse(brick, index)
          ? undefined
          : {
              label: `Set the inode size of ${name} to 512 bytes`,
              edit: (design) => patchElement(design, brick.id, { inodeSize: undefined }),
            },
      },
    ];
  },
});
