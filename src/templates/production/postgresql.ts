import { addServerPair, PAIR_FENCE_IPS } from '../basic/serverPair.ts';
import type { Template } from '../template.ts';
import { exampleInfo } from './info.ts';
import { HIDDEN_LAYERS } from './layers.ts';
import { failureOf, NETWORKS } from './views.ts';

export const postgresql: Template = {
  ...exampleInfo.postgresql,
  view: { caption: 'The database and its replicated volume.', hiddenLayers: HIDDEN_LAYERS, titles: 'names' },
  views: [NETWORKS, failureOf('server-alice', 'The database after the loss of a server.')],
  build: (builder) => {
    const { client, replication, ring, alice, bob } = addServerPair(builder);
    const clusterId = builder.cluster({
      clusterName: 'postgres',
      serverIds: [alice, bob],
      ringNetworkIds: [ring, replication],
      fenceIps: PAIR_FENCE_IPS,
    });
    const volume = builder.drbd({
      resourceName: 'pgdata',
      generation: '8.4',
      minor: 0,
      port: 7788,
      networkIds: [replication],
      replicas: [
        [alice, builder.dataDisk(alice, '/dev/vg0/pgdata')],
        [bob, builder.dataDisk(bob, '/dev/vg0/pgdata')],
      ],
    });
    builder.mount('/srv/pgdata', builder.filesystem(volume, 'xfs'), [alice, bob]);
    const service = builder.service('postgresql', '/srv/pgdata/postgresql', [alice, bob]);
    builder.floatingAddress('192.0.2.10', client, clusterId, service);
  },
};
