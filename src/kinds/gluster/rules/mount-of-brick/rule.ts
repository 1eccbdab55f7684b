import { patchElement, type Edit } from '#core/edits/edit.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { formatName, formatQualifiedName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { candidateServersOf, Mount } from '#kinds/common/index.ts';
import { Brick } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/mount-of-brick',
  title: 'Brick mounted directly',
  severity: 'error',
  effect: 'risks-data',
  remedy: 'Mount the volume instead of one of its bricks.',
  sources: [
    {
      title: 'Gluster docs, Setting up clients',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Setting-Up-Clients/',
    },
  ],
  appliesTo: [Mount],
  check(mount, { index, offerOf }) {
    const brick = index.find(Brick, mount.sourceId);
    if (!brick) return [];
    const volume = formatName(index, brick.volumeId);
    return [
      {
        message: `${formatQualifiedName(mount, index)} mounts ${brick.name} directly, so writes never reach the other bricks of ${volume}.`,
        related: [brick.id, brick.volumeId],
        fix: candidateServersOf(mount).every((serverId) => offerOf(brick.volumeId, serverId).access === 'read-write')
          ? { label: `Mount ${volume} instead`, edit: mountVolume(mount.id, brick) }
          : undefined,
      },
    ];
  },
});

function mountVolume(mountId: ElementId, brick: Brick): Edit {
  return (design) => {
    const now = design.elements[mountId];
    return isA(Mount, now) && now.sourceId === brick.id
      ? patchElement(design, mountId, { sourceId: brick.volumeId })
      : design;
  };
}
