import { patchElement, type Edit } from '../../../../core/edits/edit.ts';
import { groupBy } from '../../../../core/model/groupBy.ts';
import { formatName, formatNames } from '../../../../core/rules/formatNames.ts';
import { defineRule } from '../../../../core/rules/rule.ts';
import { Disk, isKernelName } from '../../../common/index.ts';
import { bricksOf } from '../../model/brickSets.ts';
import { GlusterVolume, type Brick } from '../../model/elements.ts';
import { isInUse } from '../isInUse.ts';

export const rule = defineRule({
  id: 'gluster/bricks-mistaken',
  title: 'Bricks that may take each other’s place',
  severity: 'warning',
  remedy: 'Give the directories of the bricks different names, or name their disks below /dev/disk/by-id.',
  sources: [
    { title: 'udev(7), persistent names' },
    {
      title: 'Gluster docs, Brick naming conventions',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Brick-Naming-Conventions/',
    },
  ],
  appliesTo: [GlusterVolume],
  check(volume, { index }) {
    const loose = bricksOf(index, volume).filter(({ backingId }) =>
      isKernelName(index.find(Disk, backingId)?.device ?? ''),
    );
    return [...groupBy(loose, ({ serverId, path }) => `${serverId} ${lastOf(path)}`).values()].flatMap((alike) => {
      const [first] = alike;
      if (alike.length < 2) return [];
      const disks = alike.map(({ backingId }) => index.find(Disk, backingId)?.device ?? '');
      return [
        {
          message: `${formatNames(alike)} on ${formatName(index, first.serverId)} are told apart only by ${disks.join(' and ')}, which may change places at a boot: each then has the files of the other.`,
          related: alike.map(({ id }) => id),
          fix: alike.some((brick) => isInUse(brick, index))
            ? undefined
            : {
                label: `Number the directories of the bricks on ${formatName(index, first.serverId)}`,
                edit: numberPaths(alike),
              },
        },
      ];
    });
  },
});

function lastOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/** The first keeps its name. */
function numberPaths([, ...others]: readonly Brick[]): Edit {
  return (design) =>
    others.reduce((current, { id, path }, at) => patchElement(current, id, { path: `${path}${at + 2}` }), design);
}
