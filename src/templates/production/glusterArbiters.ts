import { Site } from '#kinds/common/index.ts';
import type { Template } from '../template.ts';
import { Brick, GlusterVolume, Peer, Pool } from '#kinds/gluster/index.ts';
import { GIB, TIB } from '../builder.ts';
import { exampleInfo } from './info.ts';
import { ALL_BUT_STORAGE } from './layers.ts';
import { failureOf, NETWORKS } from './views.ts';

/** For each replica set, the servers of its two data bricks and its arbiter. No server has more than one arbiter. */
const SETS = [
  [0, 1, 2],
  [1, 2, 0],
] as const;

export const glusterArbiters: Template = {
  ...exampleInfo.glusterArbiters,
  view: {
    caption: 'The bricks of the volume, and the servers that mount it.',
    hiddenLayers: ALL_BUT_STORAGE,
    direction: 'TB',
    titles: 'names',
  },
  views: [NETWORKS, failureOf('server-gluster1', 'The volume after the loss of a node.')],
  build: (builder) => {
    const client = builder.network('client', '192.0.2.0/24', 'client');
    const storage = builder.network('storage', '10.10.1.0/24', 'storage');
    const nodes = [1, 2, 3].map((number) =>
      builder.server(`gluster${number}`, { [storage]: `10.10.1.2${number}` }, `GlusterFS Node ${number}`),
    );
    const racks = [1, 2, 3].map((number) => builder.add(Site, `rack-${number}`, `Rack ${number}`, { scale: 'rack' }));
    const poolId = builder.add(Pool, 'gluster-pool', 'GlusterFS', { networkId: storage });
    const volumeId = builder.add(GlusterVolume, 'gluster-volume-files', 'files', {
      poolId,
      volumeName: 'files',
      form: 'arbiter',
      setSize: 3,
      redundancy: 0,
      quorumType: 'auto',
      serverQuorum: 'on',
      pingTimeout: 20,
    });
    nodes.forEach((serverId, at) => builder.add(Peer, `peer-${at + 1}`, `gluster${at + 1}`, { poolId, serverId }));
    SETS.forEach((set, row) => {
      set.forEach((node, column) => {
        const isArbiter = column === 2;
        const serverId = nodes[node] ?? '';
        const position = row * set.length + column;
        const backingId = builder.dataDisk(serverId, `/dev/vd${'bc'[row]}`, isArbiter ? 20 * GIB : TIB);
        const name = isArbiter ? `Arbiter of set ${row + 1}` : `Brick ${position + 1}`;
        builder.add(Brick, `brick-${position + 1}`, name, {
          volumeId,
          serverId,
          backingId,
          position,
          path: `/data/glusterfs/files/set${row + 1}/brick${row + 1}`,
        });
      });
    });
    for (const number of [1, 2]) {
      const addresses = { [client]: `192.0.2.3${number}`, [storage]: `10.10.1.3${number}` };
      const serverId = builder.server(`web${number}`, addresses, `Web ${number}`);
      builder.mount('/srv/files', volumeId, [serverId], 'Attachments');
      builder.service('web', '/srv/files/kolab', [serverId]);
    }
    builder.patch(Object.fromEntries(nodes.map((id, at) => [id, { siteId: racks[at] }])));
  },
};
