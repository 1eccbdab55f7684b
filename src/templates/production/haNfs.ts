import type { Template } from '../template.ts';
import { Export, NfsServer } from '#kinds/nas/index.ts';
import { PAIR_FENCE_IPS } from '../basic/serverPair.ts';
import { TIB } from '../builder.ts';
import { exampleInfo } from './info.ts';
import { HIDDEN_LAYERS } from './layers.ts';
import { failureOf, NETWORKS } from './views.ts';

export const haNfs: Template = {
  ...exampleInfo.haNfs,
  view: {
    caption: 'The NFS pair and its clients.',
    hiddenLayers: [...HIDDEN_LAYERS, 'floating-addresses', 'os-disks'],
    direction: 'TB',
    titles: 'names',
  },
  views: [NETWORKS, failureOf('server-alice', 'The NFS pair and its clients after the loss of a server.')],
  build: (builder) => {
    const client = builder.network('client', '192.0.2.0/24', 'client');
    const storage = builder.network('storage', '10.20.1.0/24', 'storage');
    const replication = builder.network('replication', '10.1.1.0/24', 'replication');
    const ring = builder.network('ring', '10.2.1.0/24', 'cluster');
    const [alice = '', bob = ''] = ['alice', 'bob'].map((hostName, at) =>
      builder.server(hostName, {
        [storage]: `10.20.1.${31 + at}`,
        [replication]: `10.1.1.${31 + at}`,
        [ring]: `10.2.1.${31 + at}`,
      }),
    );
    const clients = [1, 2, 3].map((number) =>
      builder.server(
        `web${number}`,
        { [client]: `192.0.2.5${number}`, [storage]: `10.20.1.5${number}` },
        `Web ${number}`,
      ),
    );
    const clusterId = builder.cluster({
      clusterName: 'nfs',
      name: 'NFS pair',
      serverIds: [alice, bob],
      ringNetworkIds: [ring, replication],
      fenceIps: PAIR_FENCE_IPS,
    });
    const volume = builder.drbd({
      resourceName: 'nfs',
      generation: '8.4',
      minor: 0,
      port: 7788,
      networkIds: [replication],
      replicas: [
        [alice, builder.dataDisk(alice, '/dev/vg0/nfs', TIB)],
        [bob, builder.dataDisk(bob, '/dev/vg0/nfs', TIB)],
      ],
    });
    const mountId = builder.mount('/srv/nfs', builder.filesystem(volume, 'xfs'), [alice, bob]);
    builder.floatingAddress('10.20.1.10', storage, clusterId, mountId);
    const filerId = builder.add(NfsServer, 'nfs-server', 'NFS', {
      mountId,
      hostName: 'nfs1',
      implementation: 'kernel',
      idDomain: 'example.org',
      leaseSeconds: 20,
      graceSeconds: 25,
    });
    const exportId = builder.add(Export, 'export-files', '/srv/nfs/files', {
      filerId,
      path: '/srv/nfs/files',
      size: TIB / 2,
      clientIds: [...clients],
      commit: 'sync',
      rootSquash: 'root_squash',
      fsid: 1,
      version: '4.2',
      recovery: 'hard',
    });
    for (const serverId of clients) {
      builder.mount('/srv/files', exportId, [serverId], 'Attachments');
      builder.service('web', '/srv/files/kolab', [serverId]);
    }
  },
};
