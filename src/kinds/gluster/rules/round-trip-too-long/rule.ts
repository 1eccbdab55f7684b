import { defineRule } from '#core/rules/rule.ts';
import { machinesOf, networkBetween, Network } from '#kinds/common/index.ts';
import { GlusterVolume, Pool } from '../../model/elements.ts';
import { MAX_LATENCY_MS } from '../roundTrips.ts';

export const rule = defineRule({
  id: 'gluster/round-trip-too-long',
  title: 'Latency to the bricks too high for small files',
  severity: 'warning',
  remedy: 'Keep clients and bricks at one site, and use geo-replication for a second site.',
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
    const roundTrip = network && networkBetween(network, machinesOf(volume, index), index).roundTrip;
    if (!network || roundTrip === undefined || roundTrip <= MAX_LATENCY_MS) return [];
    return [
      {
        message: `${network.name} has a round-trip time of ${roundTrip} ms, which is too high for synchronous replication of small files between the clients and bricks of ${volume.name}.`,
        related: [network.id],
      },
    ];
  },
});
