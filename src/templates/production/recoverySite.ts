import { RemoteCopy } from '#kinds/drbd/index.ts';
import type { Template } from '../template.ts';
import { exampleInfo } from './info.ts';
import { HIDDEN_LAYERS } from './layers.ts';
import { NETWORKS } from './views.ts';
import { postgresql } from './postgresql.ts';
import { Subnet, Site } from '#kinds/common/index.ts';

export const recoverySite: Template = {
  ...exampleInfo.recoverySite,
  view: {
    caption: 'The pair and its copy at the recovery site.',
    hiddenLayers: HIDDEN_LAYERS,
    titles: 'names',
  },
  views: [
    NETWORKS,
    {
      name: 'Site failure',
      caption: 'The state after the loss of the production site and an operator’s takeover.',
      scenario: [
        { type: 'fail', elementId: 'site-production' },
        { type: 'take-over', elementId: 'remote-copy' },
      ],
    },
  ],
  build: (builder) => {
    postgresql.build(builder);
    const [resourceId, volumeId] = [builder.newest('drbd-resource'), builder.newest('drbd-volume')];
    const production = builder.add(Site, 'site-production', 'Production', { scale: 'site' });
    const locationId = builder.add(Site, 'site-recovery', 'Recovery', { scale: 'site' });
    builder.add(Subnet, 'subnet-client', 'client at Recovery', {
      networkId: 'network-client',
      locationId,
      cidr: '198.51.100.0/24',
    });
    builder.add(Subnet, 'subnet-replication', 'replication at Recovery', {
      networkId: 'network-replication',
      locationId,
      cidr: '10.1.2.0/24',
      speed: 100,
      roundTrip: 20,
    });
    const serverId = builder.server('charlie', {
      'network-client': '198.51.100.33',
      'network-replication': '10.1.2.33',
    });
    const disks = [{ volumeId, backingId: builder.dataDisk(serverId, '/dev/vg0/pgdata') }];
    builder.add(RemoteCopy, 'remote-copy', 'pgdata on charlie', {
      resourceId,
      serverId,
      nodeId: 2,
      disks,
      lagSeconds: 5,
      takeoverMinutes: 30,
    });
    builder.patch({
      [resourceId]: { generation: '9' },
      [builder.newest('service')]: { writeRate: 20 },
      'server-alice': { siteId: production },
      'server-bob': { siteId: production },
      [serverId]: { siteId: locationId },
    });
  },
};
