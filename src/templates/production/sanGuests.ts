import { Service } from '#kinds/common/index.ts';
import { Lun } from '#kinds/san/index.ts';
import { DETAIL_LAYERS } from '../basic/serverPair.ts';
import { GIB, TIB } from '../builder.ts';
import type { Template } from '../template.ts';
import { addFabrics } from './addFabrics.ts';
import { exampleInfo } from './info.ts';
import { failureOf, NETWORKS } from './views.ts';

const GUESTS = [
  { name: 'web', size: 50 * GIB },
  { name: 'mail', size: 500 * GIB },
  { name: 'erp', size: 200 * GIB },
] as const;

export const sanGuests: Template = {
  ...exampleInfo.sanGuests,
  view: {
    caption: 'The hosts, their guests and the shared LUN.',
    hiddenLayers: [...DETAIL_LAYERS, 'os-disks'],
    direction: 'TB',
    titles: 'names',
  },
  views: [NETWORKS, failureOf('server-kvm1', 'The guests after the loss of a host.')],
  build: (builder) => {
    const client = builder.network('client', '192.0.2.0/24', 'client');
    const ring = builder.network('ring', '10.2.1.0/24', 'cluster');
    const numbers = [1, 2, 3];
    const serverIds = numbers.map((number) =>
      builder.server(`kvm${number}`, { [client]: `192.0.2.3${number}`, [ring]: `10.2.1.3${number}` }),
    );
    builder.cluster({
      clusterName: 'guests',
      serverIds,
      ringNetworkIds: [ring, client],
      fenceIps: numbers.map((number) => `10.3.1.3${number}`),
      noQuorumPolicy: 'freeze',
    });
    const { arrayId, initiatorIds } = addFabrics(builder, serverIds);
    const storageId = builder.add(Lun, 'lun-guests', 'LUN guests', {
      arrayId,
      number: 0,
      size: 2 * TIB,
      wwid: '360014050000000000000000000000b00',
      alias: 'guests',
      volumeGroup: 'vg_guests',
      initiatorIds,
    });
    GUESTS.forEach(({ name, size }, at) => {
      const [serverId = '', ...standbyIds] = [...serverIds.slice(at), ...serverIds.slice(0, at)];
      builder.add(Service, `guest-${name}`, name, {
        serverId,
        standbyIds,
        role: 'guest',
        dataPath: '',
        rawVolumes: [{ storageId, logicalVolume: name, size }],
        liveMigration: true,
      });
    });
  },
};
