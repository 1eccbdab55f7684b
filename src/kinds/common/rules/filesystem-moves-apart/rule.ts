import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { candidateServersOf, isFloating } from '../../model/storage/dataMount.ts';
import { isClusterFilesystem } from '../../model/elements/filesystem.ts';
import { Filesystem, Mount } from '../../model/elements/index.ts';
import { offerSameServers } from '../offerSameServers.ts';
import { formatStorageName } from '../../model/storage/formatStorageName.ts';

export const rule = defineRule({
  id: 'common/filesystem-moves-apart',
  title: 'Mounts of one filesystem fail over independently',
  severity: 'error',
  effect: 'risks-data',
  remedy: 'Assign the same servers to both mounts, in the same order.',
  sources: [{ title: 'Pacemaker Explained, groups' }, { title: 'mount(8)' }],
  appliesTo: [Filesystem],
  check(filesystem, { index }) {
    const moving = index.by(Mount, 'sourceId', filesystem.id).filter(isFloating);
    const ways = new Set(moving.map((mount) => candidateServersOf(mount).join(' ')));
    if (isClusterFilesystem(filesystem) || ways.size < 2) return [];
    return [
      {
        message: `${formatStorageName(filesystem, index)} is mounted by ${formatNames(moving)}, which have different server lists and can end up on different servers.`,
        related: moving.map(({ id }) => id),
        suggestions: offerSameServers(moving, index),
      },
    ];
  },
});
