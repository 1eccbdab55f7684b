import { defineRule } from '#core/rules/rule.ts';
import { GlusterVolume } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/geo-replication-both-ways',
  title: 'Geo-replication in both directions',
  severity: 'error',
  remedy: 'Write at one site only, and geo-replicate from that site to the other.',
  sources: [
    {
      title: 'Gluster docs, Geo-replication: replicated volumes and geo-replication',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Geo-Replication/',
    },
  ],
  field: 'geoReplication',
  appliesTo: [GlusterVolume],
  check(volume) {
    if (volume.geoReplication !== 'both-ways') return [];
    return [
      {
        message: `The geo-replica of ${volume.name} also accepts writes. Geo-replication is one-way, so those changes are not copied back and are overwritten.`,
      },
    ];
  },
});
