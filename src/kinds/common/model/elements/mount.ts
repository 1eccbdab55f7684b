import { defineElement, type ElementOf } from '#core/model/element.ts';
import { field } from '#core/model/field.ts';
import { ref, storageRef } from '#core/model/reference.ts';
import { z } from '#core/schema.ts';
import { pathFormat } from '../values/pathFormat.ts';
import { hostPath, metaOptionsField } from './fieldSchemas.ts';

export const Mount = defineElement(
  'mount',
  {
    label: 'Mount',
    summary: 'A filesystem, export or volume mounted at a path of a server.',
    parents: ['serverId'],
    box: { form: 'leaf' },
  },
  {
    serverId: field(ref('server', 'cascade'), {
      label: 'Server',
      help: 'The server that mounts it in normal operation.',
    }),
    standbyIds: field(z.array(ref('server', 'drop')), {
      label: 'Standby servers',
      exceptIn: 'serverId',
      help: 'Servers that take over the mount if its server fails. Default: no failover.',
    }),
    sourceId: field(storageRef('clear').optional(), { label: 'Source' }),
    path: field(hostPath(), { label: 'Mount point', format: pathFormat }),
    options: field(z.array(z.string().max(100)), {
      label: 'Mount options',
      help: 'Additional mount options.',
      source: 'mount(8)',
      advanced: true,
    }),
    metaOptions: metaOptionsField(),
    backup: field(z.enum(['none', 'same-storage', 'other-machine', 'other-site']).optional(), {
      label: 'Backup',
      fact: true,
      options: {
        none: 'None',
        'same-storage': 'Snapshots on the same storage',
        'other-machine': 'On another machine',
        'other-site': 'At another site',
      },
    }),
  },
);
export type Mount = ElementOf<typeof Mount>;
