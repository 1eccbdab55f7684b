import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Replica, Volume } from '../../model/elements.ts';
import { storageUnder } from '../../model/storageUnder.ts';

export const rule = defineRule({
  id: 'drbd/backing-is-drbd',
  title: 'Replica backed by a DRBD volume',
  severity: 'error',
  effect: 'prevents-start',
  affects: 'resourceId',
  remedy: 'Use a block device other than DRBD as the backing disk. For more copies, add replicas to the resource.',
  sources: [
    {
      title: "DRBD user's guide, three-way replication",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-three-way-repl',
    },
    { title: 'drbd.conf(5), disk' },
  ],
  field: 'disks',
  appliesTo: [Replica],
  check(replica, { index }) {
    const volumes = [...new Set(replica.disks.flatMap((share) => storageUnder(share)))].flatMap(
      (id) => index.find(Volume, id) ?? [],
    );
    if (volumes.length === 0) return [];
    return [
      {
        message: `${replica.name} is backed by ${formatNames(volumes)}, which is itself a DRBD device.`,
        related: volumes.map(({ id }) => id),
      },
    ];
  },
});
