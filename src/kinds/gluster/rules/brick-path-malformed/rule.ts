import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { defineRule } from '#core/rules/rule.ts';
import { isBrickPath } from '../../generate/config/brickPlaces.ts';
import { Brick } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/brick-path-malformed',
  title: 'Invalid brick directory',
  severity: 'error',
  effect: 'prevents-start',
  affects: 'volumeId',
  remedy: 'Enter a subdirectory of the mount point of the disk, such as /data/gv0/brick.',
  sources: [
    {
      title: 'Gluster docs, Brick naming conventions',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Brick-Naming-Conventions/',
    },
    { title: 'gluster(8), volume create' },
  ],
  appliesTo: [Brick],
  originFields: ['disk.device'],
  check(brick, { index }) {
    return reportMalformed({
      owner: brick,
      index,
      field: 'path',
      text: brick.path,
      what: 'brick directory',
      grammar:
        'an absolute path under a mount point that contains only letters, digits and . _ -, such as /data/gv0/brick',
      // A brick that is a mount point itself needs no parent directory.
      isGood: (path) => isBrickPath(path) || (brick.mountPoint === path && isBrickPath(`${path}/brick`)),
    });
  },
});
