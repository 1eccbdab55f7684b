import { defineRule } from '#core/rules/rule.ts';
import { RemoteCopy } from '#kinds/drbd/model/elements.ts';
import { remoteNetworkOf } from '#kinds/drbd/model/remoteCopies.ts';
import { diskfulReplicas } from '#kinds/drbd/model/diskfulReplicas.ts';
import { dataMountOf, Service, networkBetween } from '#kinds/common/index.ts';
import { resourceUnder } from '#kinds/drbd/model/resourceUnder.ts';
import { formatName, formatNames } from '#core/rules/formatNames.ts';

export const rule = defineRule({
  id: 'drbd/remote-link-too-slow',
  title: 'Link to the remote copy slower than the write rate',
  severity: 'warning',
  effect: 'risks-data',
  remedy: 'Use a faster link, or copy less data.',
  sources: [{ title: 'drbd.conf(5), on-congestion' }],
  appliesTo: [RemoteCopy],
  check(copy, { index }) {
    const network = remoteNetworkOf(copy, index);
    const serverIds = [copy, ...diskfulReplicas(copy.resourceId, index)].map(({ serverId }) => serverId);
    const speed = network && networkBetween(network, serverIds, index).speed;
    // The copies on one server share its link.
    const copied = index
      .by(RemoteCopy, 'serverId', copy.serverId)
      .flatMap((one) => (remoteNetworkOf(one, index) === network ? one.resourceId : []));
    const writers = index
      .all(Service)
      .filter(
        (one) =>
          one.writeRate &&
          copied.includes(resourceUnder(dataMountOf(one, one.serverId, index)?.sourceId, index)?.id ?? ''),
      );
    const written = writers.reduce((sum, { writeRate = 0 }) => sum + writeRate, 0);
    if (speed === undefined || written <= speed) return [];
    return [
      {
        message: `The write rate of ${formatNames(writers)} is ${written} Mbit/s, but the link to ${formatName(index, copy.serverId)} provides only ${speed} Mbit/s. Writes in production wait for the link.`,
        related: writers.map(({ id }) => id).sort(),
      },
    ];
  },
});
