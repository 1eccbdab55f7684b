import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Server } from '#kinds/common/index.ts';
import { diskfulReplicas } from '../../model/diskfulReplicas.ts';
import { Resource } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'drbd/replicas-unmonitored',
  title: 'Replication is not monitored',
  severity: 'info',
  remedy:
    'Monitor connections, disk states and quorum, and send alerts to an administrator. Mail from the handlers to root is not sufficient.',
  risk: 'Nobody is alerted if replication stops, so the next failure can find only one current copy.',
  sources: [
    {
      title: "DRBD user's guide, split brain notification",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-split-brain-notification',
    },
    { title: 'drbdsetup(8), events2' },
  ],
  appliesTo: [Resource],
  check(resource, { index }) {
    const servers = diskfulReplicas(resource.id, index).flatMap(({ serverId }) => index.find(Server, serverId) ?? []);
    if (servers.length < 2 || servers.some(({ monitoring }) => monitoring !== 'none')) return [];
    return [
      {
        message: `Monitoring is disabled on ${formatNames(servers)}, so a replication failure of ${resource.name} goes unnoticed.`,
        related: servers.map(({ id }) => id),
      },
    ];
  },
});
