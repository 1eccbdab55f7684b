import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { candidateServersOf, dataMountOf, Mount, Network, Service } from '#kinds/common/index.ts';
import { GlusterVolume, Pool } from '../../model/elements.ts';
import { writeAmplification } from '../../model/writeAmplification.ts';

export const rule = defineRule({
  id: 'gluster/client-link-too-slow',
  title: 'Client write rate exceeds network bandwidth',
  severity: 'warning',
  remedy: 'Use a faster network for the pool, or distribute the services across more servers.',
  sources: [
    {
      title: 'Gluster docs, Network configuration techniques',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Network-Configurations-Techniques/',
    },
  ],
  appliesTo: [Mount],
  check(mount, { index }) {
    const volume = index.find(GlusterVolume, mount.sourceId);
    const network = index.find(Network, index.find(Pool, volume?.poolId)?.networkId);
    if (!volume || network?.speed === undefined) return [];
    const { speed } = network;
    return candidateServersOf(mount).flatMap((serverId) => {
      const rate = (writeRates(index).get(`${mount.id} ${serverId}`) ?? 0) * writeAmplification(volume);
      if (rate <= speed) return [];
      return [
        {
          message: `With all services that can run on it, ${formatName(index, serverId)} sends ${Math.round(rate)} Mbit/s to the bricks of ${volume.name}, counting every copy, but ${network.name} provides only ${speed} Mbit/s.`,
          related: [serverId, network.id],
        },
      ];
    });
  },
});

/** The write rate of services in Mbit/s, by mount and by each server that they may run on. */
const writeRates = memoize((index: DesignIndex): ReadonlyMap<string, number> => {
  const rates = new Map<string, number>();
  for (const service of index.all(Service)) {
    if (service.writeRate === undefined) continue;
    for (const serverId of candidateServersOf(service)) {
      const key = `${dataMountOf(service, serverId, index)?.id ?? ''} ${serverId}`;
      rates.set(key, (rates.get(key) ?? 0) + service.writeRate);
    }
  }
  return rates;
});
