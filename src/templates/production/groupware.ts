import type { ElementId } from '#core/model/element.ts';
import { Address } from '#kinds/common/index.ts';
import { addKolabDependencies } from '../basic/kolabDependencies.ts';
import type { Template } from '../template.ts';
import { Brick, GlusterVolume, Peer, Pool } from '#kinds/gluster/index.ts';
import { Export, Filer } from '#kinds/nas/index.ts';
import { addServerPair, PAIR_FENCE_IPS } from '../basic/serverPair.ts';
import { TIB, type Builder } from '../builder.ts';
import { exampleInfo } from './info.ts';
import { ALL_BUT_STORAGE } from './layers.ts';
import { failureOf, NETWORKS, SERVICES } from './views.ts';

export const groupware: Template = {
  ...exampleInfo.groupware,
  view: {
    caption: 'Where mail, database, attachments and archive are stored.',
    hiddenLayers: ALL_BUT_STORAGE,
    direction: 'TB',
    titles: 'names',
  },
  views: [SERVICES, NETWORKS, failureOf('server-alice', 'The state after the loss of one server of the pair.')],
  build: (builder) => {
    const { client, replication, ring, alice, bob } = addServerPair(builder);
    const storage = builder.network('storage', '10.9.1.0/24', 'storage');
    for (const [at, serverId] of [alice, bob].entries()) {
      const ip = `10.9.1.3${at + 1}`;
      builder.add(Address, `address-${at + 1}-storage`, ip, { serverId, networkId: storage, ip });
    }
    const clusterId = builder.cluster({
      clusterName: 'kolab',
      name: 'Kolab',
      serverIds: [alice, bob],
      ringNetworkIds: [ring, replication],
      fenceIps: PAIR_FENCE_IPS,
    });
    const halves = [
      { name: 'mail', hosts: [alice, bob], ip: '192.0.2.10', roles: ['imap', 'smtp'] },
      { name: 'database', hosts: [bob, alice], ip: '192.0.2.11', roles: ['database', 'ldap'] },
    ] as const;
    halves.forEach(({ name, hosts, ip, roles }, at) => {
      const volume = builder.drbd({
        resourceName: name,
        generation: '8.4',
        minor: at,
        port: 7788 + at,
        networkIds: [replication],
        replicas: hosts.map((host) => [host, builder.dataDisk(host, `/dev/vg0/${name}`)] as const),
      });
      const mount = builder.mount(`/srv/${name}`, builder.filesystem(volume, 'xfs'), hosts);
      builder.floatingAddress(ip, client, clusterId, mount);
      for (const role of roles) builder.service(role, `/srv/${name}/${role}`, hosts);
    });
    const files = layFiles(builder, storage);
    const archive = layArchive(builder, storage, [alice, bob]);
    for (const host of [alice, bob]) {
      builder.mount('/srv/files', files, [host], 'Attachments');
      builder.mount('/srv/archive', archive, [host], 'Archive');
    }
    const web = builder.service('web', '/srv/files/www', [bob, alice]);
    addKolabDependencies(builder);
    builder.floatingAddress('192.0.2.12', client, clusterId, web);
  },
};

/** Adds three nodes that store three copies of the attachments, and returns the volume. */
function layFiles(builder: Builder, networkId: ElementId): ElementId {
  const poolId = builder.add(Pool, 'gluster-pool', 'GlusterFS', { networkId });
  const volumeId = builder.add(GlusterVolume, 'gluster-volume-files', 'files', {
    poolId,
    volumeName: 'files',
    form: 'replicate',
    setSize: 3,
    redundancy: 0,
    quorumType: 'auto',
    serverQuorum: 'on',
    pingTimeout: 20,
  });
  for (const number of [1, 2, 3]) {
    const serverId = builder.server(
      `gluster${number}`,
      { [networkId]: `10.9.1.2${number}` },
      `GlusterFS Node ${number}`,
    );
    builder.add(Peer, `peer-${number}`, `gluster${number}`, { poolId, serverId });
    builder.add(Brick, `brick-${number}`, `Brick ${number}`, {
      volumeId,
      serverId,
      backingId: builder.dataDisk(serverId, '/dev/vdb', TIB),
      position: number - 1,
      path: '/data/glusterfs/files/brick',
    });
  }
  return volumeId;
}

/** Adds a filer with two heads, and returns the directory that it exports. */
function layArchive(builder: Builder, networkId: ElementId, clients: readonly ElementId[]): ElementId {
  const filerId = builder.add(Filer, 'filer', 'NAS', { hostName: 'nas1', networkId, ip: '10.9.1.41', heads: 'pair' });
  return builder.add(Export, 'export-archive', '/export/archive', {
    filerId,
    path: '/export/archive',
    size: 8 * TIB,
    clientIds: [...clients],
    commit: 'sync',
    rootSquash: 'root_squash',
    fsid: 1,
    version: '4.2',
    recovery: 'hard',
  });
}
