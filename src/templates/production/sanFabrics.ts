import type { ElementId } from '#core/model/element.ts';
import { FenceDevice } from '#kinds/cluster/index.ts';
import type { Template } from '../template.ts';
import { Lun } from '#kinds/san/index.ts';
import { TIB } from '../builder.ts';
import { addFabrics } from './addFabrics.ts';
import { exampleInfo } from './info.ts';
import { ALL_BUT_STORAGE } from './layers.ts';
import { failureOf, SERVICES } from './views.ts';

const MIB = 1024 ** 2;

export const sanFabrics: Template = {
  ...exampleInfo.sanFabrics,
  view: {
    caption: 'The paths from the servers to their LUNs.',
    hiddenLayers: ALL_BUT_STORAGE,
    direction: 'TB',
    titles: 'names',
  },
  views: [SERVICES, failureOf('san-switch-a', 'The paths after the loss of one fabric.', 'Switch failure')],
  build: (builder) => {
    const client = builder.network('client', '192.0.2.0/24', 'client');
    const ring = builder.network('ring', '10.2.1.0/24', 'cluster');
    const servers = [1, 2, 3].map((number) =>
      builder.server(
        `mail${number}`,
        { [client]: `192.0.2.3${number}`, [ring]: `10.2.1.3${number}` },
        `Mail ${number}`,
      ),
    ) as [ElementId, ElementId, ElementId];
    const clusterId = builder.cluster({
      clusterName: 'mail',
      name: 'Mail',
      serverIds: servers,
      ringNetworkIds: [ring, client],
    });
    const { arrayId, initiatorIds } = addFabrics(builder, servers);
    const lun = (number: number, alias: string, size: number, volumeGroup: string): ElementId =>
      builder.add(Lun, `lun-${alias}`, `LUN ${alias}`, {
        arrayId,
        number,
        size,
        wwid: `360014050000000000000000000000a0${number}`,
        alias,
        volumeGroup,
        initiatorIds,
      });
    const mail = lun(0, 'mail', 4 * TIB, 'vg_mail');
    const database = lun(1, 'database', TIB / 2, 'vg_database');
    const sbd = lun(2, 'sbd', 64 * MIB, '');
    builder.add(FenceDevice, 'sbd', 'sbd', {
      clusterId,
      targetIds: [...servers],
      agent: 'fence_sbd',
      ip: '',
      delay: 0,
      diskIds: [sbd],
      watchdogTimeout: 40,
    });
    const [first, second, third] = servers;
    const mailHosts = [first, second, third] as const;
    const databaseHosts = [second, third, first] as const;
    const mailMount = builder.mount('/srv/mail', builder.filesystem(mail, 'xfs'), mailHosts, 'Mail');
    const databaseMount = builder.mount(
      '/srv/database',
      builder.filesystem(database, 'xfs'),
      databaseHosts,
      'Database',
    );
    builder.floatingAddress('192.0.2.10', client, clusterId, mailMount);
    builder.floatingAddress('192.0.2.11', client, clusterId, databaseMount);
    builder.service('imap', '/srv/mail/imap', mailHosts);
    builder.service('smtp', '/srv/mail/postfix', mailHosts);
    builder.service('database', '/srv/database/mysql', databaseHosts);
  },
};
