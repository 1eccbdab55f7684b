import { Arrow, Box, Mount, Site } from '#kinds/common/index.ts';
import { Export, Filer } from '#kinds/nas/index.ts';
import { TIB } from '../builder.ts';
import type { Template } from '../template.ts';
import { addFailoverPair } from './addFailoverPair.ts';
import { addTier } from './addTier.ts';
import { exampleInfo } from './info.ts';
import { OVERVIEW_LAYERS } from './layers.ts';
import { failureOf, SUMMARY } from './views.ts';

export const webApplication: Template = {
  ...exampleInfo.webApplication,
  view: {
    caption: 'The tiers, their storage and the backup site.',
    hiddenLayers: OVERVIEW_LAYERS,
    direction: 'TB',
    titles: 'names',
  },
  views: [
    SUMMARY,
    {
      name: 'Database',
      caption: 'The database cluster, with its disks.',
      preset: 'everything',
      selection: ['cluster-db'],
    },
    failureOf('server-db1', 'The tiers after the loss of a database server.'),
  ],
  build: (builder) => {
    const client = builder.network('client', '192.0.2.0/24', 'client');
    const storage = builder.network('storage', '10.9.1.0/24', 'storage');
    const { clusterId, servers } = addFailoverPair(builder, 'db', 'Database', client);
    const database = builder.service('postgresql', '/srv/db/postgresql', servers);
    const web = addTier(builder, {
      key: 'web',
      name: 'Web tier',
      role: 'web',
      servers: [1, 2, 3].map((at) => ({ [client]: `192.0.2.5${at}`, [storage]: `10.9.1.5${at}` })),
      dataPath: '/srv/files/www',
      callsIds: [database],
    });
    const filerId = builder.add(Filer, 'filer', 'NAS', {
      hostName: 'nas1',
      networkId: storage,
      ip: '10.9.1.41',
      heads: 'pair',
    });
    const files = builder.add(Export, 'export-files', '/export/files', {
      filerId,
      path: '/export/files',
      size: 2 * TIB,
      clientIds: [...web.serverIds],
      commit: 'sync',
      rootSquash: 'root_squash',
      fsid: 1,
      version: '4.2',
      recovery: 'hard',
    });
    for (const serverId of web.serverIds) builder.mount('/srv/files', files, [serverId]);
    const balancers = addTier(builder, {
      key: 'lb',
      name: 'Load balancers',
      role: 'haproxy',
      servers: [1, 2].map((at) => ({ [client]: `192.0.2.2${at}` })),
      ports: ['80', '443'],
      callsIds: [web.tierId],
    });
    const firewall = builder.add(Box, 'box-firewall', 'Firewall', {
      icon: 'firewall',
      availabilityPercent: 99.995,
      callsIds: [balancers.tierId],
    });
    builder.add(Box, 'box-users', 'Users', { icon: 'users', callsIds: [firewall] });
    const siteId = builder.add(Site, 'site-backup', 'Backup site', { scale: 'site' });
    const toId = builder.add(Box, 'box-backup', 'Backup server', { icon: 'backup', siteId });
    const look = { toId, direction: 'forward', line: 'dashed' } as const;
    builder.patch(Object.fromEntries(builder.index.all(Mount).map(({ id }) => [id, { backup: 'other-site' }])));
    builder.add(Arrow, 'arrow-dump', 'nightly dump', { fromId: clusterId, ...look });
    builder.add(Arrow, 'arrow-snapshots', 'snapshots', { fromId: filerId, ...look });
  },
};
