import { defineRule } from '#core/rules/rule.ts';
import { Server } from '#kinds/common/index.ts';
import { bricksOf } from '../../model/brickSets.ts';
import { GlusterVolume } from '../../model/elements.ts';
import { toleratedBrickLosses } from '../../model/toleratedBrickLosses.ts';
import { MAX_LISTED } from '#core/rules/formatNames.ts';

export const rule = defineRule({
  id: 'gluster/heal-unwatched',
  title: 'Heals and split brain are not monitored',
  severity: 'info',
  remedy:
    'Monitor `gluster volume heal info` on one server. Raise an alert for entries pending for 30 minutes and for any split brain.',
  risk: 'Nobody is alerted if a copy is lost, so that can go unnoticed until the next one fails.',
  sources: [
    {
      title: 'Gluster docs, Split brain and ways to deal with it',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Split-brain-and-ways-to-deal-with-it/',
    },
  ],
  appliesTo: [GlusterVolume],
  check(volume, { index }) {
    const serverIds = [...new Set(bricksOf(index, volume).map(({ serverId }) => serverId))];
    const silent = serverIds.filter((id) => index.find(Server, id)?.monitoring === 'none');
    if (toleratedBrickLosses(volume) < 1 || silent.length === 0 || silent.length < serverIds.length) return [];
    return [
      {
        message: `No brick server of ${volume.name} raises alerts. The loss of a copy goes unnoticed until the next one fails.`,
        related: silent.slice(0, MAX_LISTED),
      },
    ];
  },
});
