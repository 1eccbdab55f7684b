import { Service } from '#kinds/common/index.ts';
import { addServerPair, PAIR_FENCE_IPS } from '../basic/serverPair.ts';
import type { Template } from '../template.ts';
import { exampleInfo } from './info.ts';
import { HIDDEN_LAYERS } from './layers.ts';
import { failureOf, NETWORKS } from './views.ts';

export const iscsi: Template = {
  ...exampleInfo.iscsi,
  view: { caption: 'The target and its replicated volume.', hiddenLayers: HIDDEN_LAYERS, titles: 'names' },
  views: [NETWORKS, failureOf('server-alice', 'The target after the loss of a server.')],
  build: (builder) => {
    const { client, replication, ring, alice, bob } = addServerPair(builder);
    const clusterId = builder.cluster({
      clusterName: 'iscsi',
      serverIds: [alice, bob],
      ringNetworkIds: [ring, replication],
      fenceIps: PAIR_FENCE_IPS,
    });
    const storageId = builder.drbd({
      resourceName: 'lun0',
      generation: '8.4',
      minor: 0,
      port: 7788,
      networkIds: [replication],
      replicas: [
        [alice, builder.dataDisk(alice, '/dev/vg0/lun0')],
        [bob, builder.dataDisk(bob, '/dev/vg0/lun0')],
      ],
    });
    const target = builder.add(Service, 'service-iscsi', 'iSCSI target', {
      serverId: alice,
      standbyIds: [bob],
      role: 'iscsi',
      dataPath: '',
      iqn: 'iqn.2026-01.org.example:storage',
      allowedInitiators: ['iqn.2026-01.org.example:client1'],
      rawVolumes: [{ storageId, lun: 0 }],
    });
    builder.floatingAddress('192.0.2.10', client, clusterId, target);
  },
};
