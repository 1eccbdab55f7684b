import { QuorumDevice } from '#kinds/cluster/index.ts';
import { Site } from '#kinds/common/index.ts';
import { addKolabDependencies } from '../basic/kolabDependencies.ts';
import type { Template } from '../template.ts';
import { addServerPair, PAIR_FENCE_IPS } from '../basic/serverPair.ts';
import { addWatchdog } from './addWatchdog.ts';
import { exampleInfo } from './info.ts';
import { HIDDEN_LAYERS } from './layers.ts';
import { failureOf, NETWORKS } from './views.ts';

export const twoSites: Template = {
  ...exampleInfo.twoSites,
  view: {
    caption: 'The replicas, the quorum device and their sites.',
    hiddenLayers: HIDDEN_LAYERS,
    titles: 'names',
  },
  views: [
    NETWORKS,
    failureOf('site-north', 'The cluster after the loss of a site.', 'Site failure'),
    {
      name: 'Network partition',
      caption: 'The cluster after two sites have lost contact with each other.',
      scenario: [{ type: 'isolate', elementId: 'site-north', fromId: 'site-south' }],
    },
  ],
  build: (builder) => {
    const { client, replication, ring, alice, bob } = addServerPair(builder);
    const witness = builder.server('witness', { [client]: '192.0.2.40', [ring]: '10.2.1.40' });
    const [north = '', south = '', east = ''] = ['North', 'South', 'East'].map((name) =>
      builder.add(Site, `site-${name}`, name, { scale: 'site' }),
    );
    const clusterId = builder.cluster({
      clusterName: 'groupware',
      name: 'Groupware',
      serverIds: [alice, bob],
      ringNetworkIds: [ring, replication],
      fenceIps: PAIR_FENCE_IPS,
    });
    addWatchdog(builder, clusterId, [alice, bob]);
    builder.add(QuorumDevice, 'quorum-device', 'Third vote', { clusterId, serverId: witness, algorithm: 'ffsplit' });
    const volume = builder.drbd({
      resourceName: 'groupware',
      generation: '8.4',
      minor: 0,
      port: 7788,
      networkIds: [replication],
      replicas: [
        [alice, builder.dataDisk(alice, '/dev/vg0/groupware')],
        [bob, builder.dataDisk(bob, '/dev/vg0/groupware')],
      ],
    });
    const mount = builder.mount('/srv/groupware', builder.filesystem(volume, 'xfs'), [alice, bob]);
    builder.floatingAddress('192.0.2.10', client, clusterId, mount);
    builder.service('ldap', '/srv/groupware/ldap', [alice, bob]);
    builder.service('database', '/srv/groupware/mysql', [alice, bob]);
    builder.service('imap', '/srv/groupware/imap', [alice, bob]);
    builder.service('smtp', '/srv/groupware/postfix', [alice, bob]);
    addKolabDependencies(builder);
    builder.patch({
      [alice]: { siteId: north },
      [bob]: { siteId: south },
      [witness]: { siteId: east },
    });
  },
};
