import { QuorumDevice } from '../../kinds/cluster/index.ts';
import { Site } from '../../kinds/common/index.ts';
import type { Template } from '../../kinds/contract/kind.ts';
import { addServerPair, PAIR_FENCE_IPS } from '../basic/serverPair.ts';
import { createBuilder } from '../builder.ts';
import { addWatchdog } from './addWatchdog.ts';
import { changed } from './changed.ts';
import { about } from './info.ts';
import { HIDDEN_LAYERS } from './layers.ts';

export const twoSites: Template = {
  ...about.twoSites,
  view: { hiddenLayers: HIDDEN_LAYERS, titles: 'names' },
  elements: () => {
    const build = createBuilder();
    const { client, replication, ring, alice, bob } = addServerPair(build);
    const witness = build.server('witness', { [client]: '192.0.2.40', [ring]: '10.2.1.40' });
    const [north = '', south = '', east = ''] = ['North', 'South', 'East'].map((name) =>
      build.add(Site, `site-${name}`, name, { scale: 'site' }),
    );
    const clusterId = build.cluster({
      clusterName: 'groupware',
      name: 'Groupware',
      serverIds: [alice, bob],
      ringNetworkIds: [ring, replication],
      fenceIps: PAIR_FENCE_IPS,
    });
    addWatchdog(build, clusterId, [alice, bob]);
    build.add(QuorumDevice, 'quorum-device', 'Third vote', { clusterId, serverId: witness, algorithm: 'ffsplit' });
    const volume = build.drbd({
      resourceName: 'groupware',
      minor: 0,
      port: 7788,
      networkIds: [replication],
      replicas: [
        [alice, build.dataDisk(alice, '/dev/vg0/groupware')],
        [bob, build.dataDisk(bob, '/dev/vg0/groupware')],
      ],
    });
    const mount = build.mount('/srv/groupware', build.filesystem(volume, 'xfs'), [alice, bob]);
    build.floatingAddress('192.0.2.10', client, clusterId, mount);
    build.service('ldap', '/srv/groupware/ldap', [alice, bob]);
    build.service('database', '/srv/groupware/mysql', [alice, bob]);
    build.service('imap', '/srv/groupware/imap', [alice, bob]);
    build.service('smtp', '/srv/groupware/postfix', [alice, bob]);
    return changed(build.elements, {
      [alice]: { siteId: north },
      [bob]: { siteId: south },
      [witness]: { siteId: east },
    });
  },
};
