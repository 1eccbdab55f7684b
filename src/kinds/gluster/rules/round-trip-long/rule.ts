import { defineRule } from '../../../../core/rules/rule.ts';
import { Network } from '../../../common/index.ts';
import { GlusterVolume, Pool } from '../../model/elements.ts';
import { HIGH_LATENCY_MS, MAX_LATENCY_MS } from '../roundTrips.ts';

export const rule = defineRule({
  id: 'gluster/round-trip-long',
  title: 'A long way to the bricks',
  severity: 'info',
  remedy: 'Keep clients and bricks within one site; serve a second site by geo-replication.',
  sources: [
    {
      title: 'Gluster docs, Geo-replication: replicated volumes and geo-replication',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Geo-Replication/',
    },
    { title: 'Red Hat OpenShift Data Foundation, requirements of stretched clusters: 10 ms' },
  ],
  appliesTo: [GlusterVolume],
  check(volume, { index }) {
    const network = index.find(Network, index.find(Pool, volume.poolId)?.networkId);
    const roundTrip = network?.roundTrip;
    if (!network || roundTrip === undefined || roundTrip <= HIGH_LATENCY_MS || roundTrip > MAX_LATENCY_MS) return [];
    return [
      {
        message: `A round trip over ${network.name} takes ${roundTrip} ms, and each mail costs several of them: clients and bricks of ${volume.name} wait for each other all the time.`,
        related: [network.id],
      },
    ];
  },
});
