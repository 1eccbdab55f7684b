import { Site } from '#kinds/common/index.ts';
import type { Template } from '../template.ts';
import { Replica } from '#kinds/drbd/index.ts';
import { addServerPair, PAIR_FENCE_IPS } from '../basic/serverPair.ts';
import { addWatchdog } from './addWatchdog.ts';
import { exampleInfo } from './info.ts';
import { HIDDEN_LAYERS } from './layers.ts';
import { failureOf, NETWORKS } from './views.ts';

export const quorumThreeNodes: Template = {
  ...exampleInfo.quorumThreeNodes,
  view: {
    caption: 'The replicas, the tiebreaker and their racks.',
    hiddenLayers: HIDDEN_LAYERS,
    titles: 'names',
  },
  views: [NETWORKS, failureOf('rack-1', 'The cluster after the loss of a rack.', 'Rack failure')],
  build: (builder) => {
    const { client, replication, ring, alice, bob } = addServerPair(builder);
    const charlie = builder.server('charlie', {
      [client]: '192.0.2.33',
      [replication]: '10.1.1.33',
      [ring]: '10.2.1.33',
    });
    const racks = [1, 2, 3].map((number) => builder.add(Site, `rack-${number}`, `Rack ${number}`, { scale: 'rack' }));
    const clusterId = builder.cluster({
      clusterName: 'mail',
      name: 'Mail',
      serverIds: [alice, bob, charlie],
      ringNetworkIds: [ring, replication],
      fenceIps: [...PAIR_FENCE_IPS, '10.3.1.33'],
    });
    addWatchdog(builder, clusterId, [alice, bob, charlie]);
    const volume = builder.drbd({
      resourceName: 'mail',
      minor: 0,
      port: 7788,
      networkIds: [replication],
      replicas: [
        [alice, builder.dataDisk(alice, '/dev/vg0/mail')],
        [bob, builder.dataDisk(bob, '/dev/vg0/mail')],
      ],
    });
    builder.add(Replica, 'drbd-mail-charlie', 'mail on charlie', {
      resourceId: 'drbd-mail',
      serverId: charlie,
      nodeId: 2,
      role: 'tie-breaker',
      disks: [],
    });
    const mount = builder.mount('/srv/mail', builder.filesystem(volume, 'xfs'), [alice, bob]);
    builder.floatingAddress('192.0.2.10', client, clusterId, mount);
    builder.service('database', '/srv/mail/mysql', [alice, bob]);
    builder.service('imap', '/srv/mail/imap', [alice, bob]);
    builder.service('smtp', '/srv/mail/postfix', [alice, bob]);
    builder.patch({
      [alice]: { siteId: racks[0] },
      [bob]: { siteId: racks[1] },
      [charlie]: { siteId: racks[2] },
      'drbd-mail': { quorum: 'majority', onNoQuorum: 'suspend-io' },
    });
  },
};
