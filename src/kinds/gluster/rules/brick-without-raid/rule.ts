import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { GlusterVolume } from '../../model/elements.ts';
import { toleratedBrickLosses } from '../../model/toleratedBrickLosses.ts';
import { bricksWithoutRaid } from '../bricksWithoutRaid.ts';

export const rule = defineRule({
  id: 'gluster/brick-without-raid',
  title: 'Bricks without RAID',
  severity: 'info',
  remedy: 'Keep spare disks available and plan for a full heal after each disk failure, or use RAID for the bricks.',
  risk: 'After one disk fails, all its data has to be copied again over the network. RAID in each server would avoid that.',
  sources: [
    { title: 'Red Hat Gluster Storage 3.5 Administration Guide, brick configuration' },
    {
      title: 'Red Hat Gluster Storage 3.5 Administration Guide, distributed replicated volumes',
      url: 'https://docs.redhat.com/en/documentation/red_hat_gluster_storage/3.5/html/administration_guide/sect-creating_distributed_replicated_volumes',
    },
  ],
  appliesTo: [GlusterVolume],
  check(volume, { index }) {
    const fragile = bricksWithoutRaid(volume, index);
    if (fragile.length === 0 || toleratedBrickLosses(volume) < 2) return [];
    return [
      {
        message: `${volume.name} has no RAID protection for ${formatNames(fragile)}. After a single disk failure, an entire brick must be healed over the network.`,
        related: fragile.map(({ id }) => id),
      },
    ];
  },
});
