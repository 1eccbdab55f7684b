import type { Template } from '../template.ts';
import { Brick, GlusterVolume, Peer, Pool } from '#kinds/gluster/index.ts';
import { templateInfo } from './info.ts';
import { addKolabPair, addKolabServices } from './kolabPair.ts';
import { DETAIL_LAYERS, SERVICE_LAYERS } from './serverPair.ts';

export const glusterfs: Template = {
  ...templateInfo.glusterfs,
  view: { hiddenLayers: [...DETAIL_LAYERS, ...SERVICE_LAYERS], direction: 'TB' },
  waivers: [
    ...(
      [
        ['gluster/replica-2-with-auto-quorum', 'gluster-volume-gv0'],
        ['common/single-point-of-failure', 'server-gluster1'],
      ] as const
    ).map(([ruleId, elementId]) => ({
      ruleId,
      elementId,
      reason: 'Uses two nodes to match the Kolab documentation. Add an arbiter to survive the loss of either.',
    })),
    ...['gluster/volume-under-mail', 'gluster/volume-under-database'].map((ruleId) => ({
      ruleId,
      elementId: 'gluster-volume-gv0',
      reason: 'All Kolab data is stored on the volume to match the Kolab documentation.',
    })),
  ],
  build: (builder) => {
    const storage = builder.network('storage', '10.10.1.0/24', 'storage');
    const nodes = [1, 2].map((number) =>
      builder.server(`gluster${number}`, { [storage]: `10.10.1.2${number}` }, `GlusterFS Node ${number}`),
    );
    const disks = nodes.map((serverId) => builder.dataDisk(serverId, '/dev/vdb'));
    const { client, servers, clusterId } = addKolabPair(builder, { [storage]: ['10.10.1.31', '10.10.1.32'] });
    const poolId = builder.add(Pool, 'gluster-pool', 'GlusterFS', { networkId: storage });
    const volumeId = builder.add(GlusterVolume, 'gluster-volume-gv0', 'gv0', {
      poolId,
      volumeName: 'gv0',
      form: 'replicate',
      setSize: 2,
      redundancy: 0,
      // Without client quorum, each of two bricks may be written alone, which ends in split brain.
      quorumType: 'auto',
      serverQuorum: 'off',
      pingTimeout: 20,
    });
    nodes.forEach((serverId, at) => {
      builder.add(Peer, `gluster-peer-${at + 1}`, `gluster${at + 1}`, { poolId, serverId });
      builder.add(Brick, `brick-${at + 1}`, `Brick ${at + 1}`, {
        volumeId,
        serverId,
        backingId: disks[at] ?? '',
        position: at,
        path: '/data/glusterfs/gv0/brick',
      });
    });
    for (const serverId of servers) builder.mount('/srv/kolab', volumeId, [serverId], 'GFS Mount');
    const imap = addKolabServices(builder, '/srv/kolab', servers);
    builder.floatingAddress('192.0.2.10', client, clusterId, imap);
  },
};
