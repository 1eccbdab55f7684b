import { defineElement, type ElementOf } from '../../../../core/model/element.ts';
import { field } from '../../../../core/model/field.ts';
import { ref } from '../../../../core/model/reference.ts';
import { z } from '../../../../core/schema.ts';
import { ldapInstanceFormat } from '../ldapInstance.ts';
import { pathFormat } from '../pathFormat.ts';
import { hostPath } from './fieldSchemas.ts';

export const Service = defineElement(
  'service',
  {
    label: 'Service',
    summary: 'A mail, directory, web or database application that stores its data in a directory.',
    parents: ['serverId'],
  },
  {
    serverId: field(ref('server', 'cascade'), {
      label: 'Server',
      help: 'The server that runs it in normal operation.',
    }),
    standbyIds: field(z.array(ref('server', 'drop')), {
      label: 'Standby servers',
      exceptIn: 'serverId',
      help: 'Servers that take over the service if its server fails.',
    }),
    role: field(z.enum(['ldap', 'imap', 'smtp', 'web', 'database']), {
      label: 'Service type',
      options: { ldap: 'LDAP', imap: 'IMAP', smtp: 'SMTP', web: 'Web', database: 'Database' },
    }),
    instanceName: field(z.string().max(300).optional(), {
      label: 'Instance name',
      format: ldapInstanceFormat,
      help: 'The 389 Directory Server instance, as in /etc/dirsrv/slapd-NAME. The Kolab setup names it after the host. Default: kolab.',
      source: 'dscreate(8)',
      when: { field: 'role', is: ['ldap'] },
    }),
    dataPath: field(hostPath(), {
      label: 'Data directory',
      format: pathFormat,
      help: 'The data is stored on the mount at or above this path.',
    }),
    logPath: field(hostPath().optional(), {
      label: 'Log directory',
      format: pathFormat,
      help: 'The location of the transaction log, or of other files that must be consistent with the data, if stored separately.',
      advanced: true,
    }),
    callsIds: field(z.array(ref('service', 'drop')).optional(), { label: 'Required services', advanced: true }),
    callsBy: field(z.enum(['floating-address', 'server-name', 'localhost']).optional(), {
      label: 'Connect using',
      fact: true,
      options: {
        'floating-address': 'Virtual IP addresses',
        'server-name': 'Server hostname',
        localhost: 'localhost',
      },
      advanced: true,
    }),
    users: field(z.int().min(0).max(100_000_000).optional(), { label: 'Users', fact: true, advanced: true }),
    quota: field(z.int().min(1).optional(), { label: 'Quota per user', fact: true, unit: 'bytes', advanced: true }),
    files: field(z.int().min(0).optional(), {
      label: 'Number of files',
      fact: true,
      help: 'The number of files that the service stores. Cyrus uses one file per message.',
      advanced: true,
    }),
    memory: field(z.int().min(1).optional(), { label: 'Required memory', fact: true, unit: 'bytes', advanced: true }),
    writeRate: field(z.int().min(0).optional(), {
      label: 'Sustained write rate',
      fact: true,
      unit: 'Mbit/s',
      advanced: true,
    }),
    userId: field(z.int().min(0).max(4_294_967_294).optional(), {
      label: 'User ID',
      fact: true,
      help: 'The UID that owns the files of the service.',
      source: 'passwd(5)',
      advanced: true,
    }),
  },
);
export type Service = ElementOf<typeof Service>;

/** The fields that determine the unit and the directories of a service. */
export type ServiceProgram = Pick<Service, 'role' | 'instanceName'>;
