import { DEFAULT_TARGET_OS } from '#core/model/design.ts';
import { defineElement, type ElementBase, type ElementOf } from '#core/model/element.ts';
import { field, type FieldMetadata } from '#core/model/field.ts';
import { optionList } from '#core/model/optionList.ts';
import { ref, storageRef } from '#core/model/reference.ts';
import { z } from '#core/schema.ts';
import { formatBytes } from '../values/formatBytes.ts';
import { ldapInstanceFormat } from '../presets/ldapInstance.ts';
import { pathFormat } from '../values/pathFormat.ts';
import { agentFormat, unitFormat } from '../values/serviceFormats.ts';
import { presetOf, SERVICE_ROLES, type Role } from '../presets/servicePresets.ts';
import { workloadOf, type ServiceProgram, type Workload } from '../presets/workload.ts';
import {
  dependencyLabelsField,
  dependencyRefs,
  hostPath,
  metaOptionsField,
  failoverByField,
  takeoverSecondsField,
} from './fieldSchemas.ts';

export const Service = defineElement(
  'service',
  {
    label: 'Service',
    summary: 'An application or virtual machine that runs as a systemd unit or through an OCF agent.',
    parents: ['serverId'],
    box: (service) => ({ form: 'leaf', icon: presetOf(service).icon }),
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
    failoverBy: failoverByField,
    takeoverSeconds: takeoverSecondsField,
    role: field(z.enum(SERVICE_ROLES), {
      label: 'Software',
      help: 'Provides the defaults for the unit, packages, directories and ports.',
      options: Object.fromEntries(SERVICE_ROLES.map((role) => [role, roleLabel(role)])),
    }),
    instanceName: field(z.string().max(300).optional(), {
      label: 'Instance name',
      format: (text, { element }) =>
        programOf(element).role === 'ldap' ? ldapInstanceFormat(text) : { text, causes: [] },
      help: 'The 389 DS instance (/etc/dirsrv/slapd-NAME), the PostgreSQL cluster on Debian and Ubuntu, or the libvirt domain.',
      defaultOf: presetValue('instanceName', ({ instance }) => instance),
      when: { field: 'role', is: SERVICE_ROLES.filter((role) => presetOf({ role }).instance) },
    }),
    iqn: field(z.string().max(300).optional(), {
      label: 'Target IQN',
      example: {
        read: (service: ServiceProgram) =>
          service.role === 'iscsi' && workloadOf(service, DEFAULT_TARGET_OS).parameters['iqn'],
      },
      help: 'The name under which initiators log in. The serial numbers of the LUNs are derived from it.',
      source: 'ocf_heartbeat_iSCSITarget(7)',
      defaultOf: presetValue('iqn', ({ parameters }) => parameters['iqn']),
      when: { field: 'role', is: ['iscsi'] },
    }),
    allowedInitiators: field(z.array(z.string().max(300)).max(100).optional(), {
      label: 'Allowed initiators',
      example: {},
      help: 'The IQNs that may log in (allowed_initiators).',
      source: 'ocf_heartbeat_iSCSITarget(7)',
      when: { field: 'role', is: ['iscsi'] },
    }),
    anyInitiator: field(z.boolean().optional(), {
      label: 'Allow any initiator',
      help: 'Without allowed initiators, every host that reaches the target can write to its LUNs.',
      source: 'ocf_heartbeat_iSCSITarget(7)',
      when: { field: 'role', is: ['iscsi'] },
      advanced: true,
    }),
    blocksPort: field(z.boolean().optional(), {
      label: 'Block the port during a move',
      help: 'Drops packets to port 3260 while the target starts or stops (portblock). The agent does not work on Debian 12 and Ubuntu 24.04. Default: off.',
      source: 'ocf_heartbeat_portblock(7)',
      when: { field: 'role', is: ['iscsi'] },
      advanced: true,
    }),
    unit: field(z.string().max(300).optional(), {
      label: 'systemd unit',
      format: unitFormat,
      help: 'The unit that runs the service, unless it has an OCF agent.',
      defaultOf: presetValue('unit', ({ daemon }) => daemon),
    }),
    agent: field(z.string().max(300).optional(), {
      label: 'OCF agent',
      format: agentFormat,
      help: 'Runs the service instead of the unit, for example ocf:heartbeat:pgsql.',
      defaultOf: presetValue('agent', ({ agent }) => agent),
    }),
    parameters: field(optionList(), {
      label: 'Agent parameters',
      secrets: 'entered',
      help: 'Passed to the OCF agent. A row replaces the default of the same name.',
      defaultOf: presetValue('parameters', ({ parameters }) =>
        Object.entries(parameters).map((pair) => pair.join('=')),
      ),
    }),
    dataPath: field(hostPath(), {
      label: 'Data directory',
      format: pathFormat,
      help: 'The data is stored on the mount at or above this path.',
    }),
    callsIds: field(dependencyRefs(), { label: 'Depends on', help: 'It works only while all of these work.' }),
    callLabels: dependencyLabelsField(),
    rawVolumes: field(
      z
        .array(
          z.strictObject({
            storageId: field(storageRef('drop'), { label: 'Block device' }),
            logicalVolume: field(z.string().max(100).optional(), { label: 'Logical volume' }),
            size: field(z.int().min(1).optional(), { label: 'Size of the logical volume', unit: 'bytes' }),
            lun: field(z.int().min(0).max(255).optional(), {
              label: 'LUN',
              help: 'Default: the position in this list, from 0.',
              when: { field: 'role', is: ['iscsi'] },
            }),
          }),
        )
        .max(50)
        .optional(),
      {
        label: 'Raw volumes',
        example: {
          read: ({ rawVolumes }: { readonly rawVolumes?: readonly { readonly size?: number }[] }) =>
            rawVolumes?.flatMap(({ size }) => (size === undefined ? [] : formatBytes(size))),
        },
        help: 'Block devices that it uses without a filesystem, such as the disks of a guest or the LUNs of an iSCSI target. In a volume group, each is a logical volume.',
      },
    ),
    liveMigration: field(z.boolean().optional(), {
      label: 'Live migration',
      help: 'Moves the guest without a restart. Both servers need access to its storage at the same time. After a server failure, the guest still restarts.',
      source: 'ocf_heartbeat_VirtualDomain(7)',
      when: { field: 'role', is: ['guest'] },
    }),
    runsOn: field(z.enum(['one', 'all']).optional(), {
      label: 'Runs on',
      help: 'On all servers, it is a Pacemaker clone on its server and its standby servers.',
      options: { one: 'One server at a time', all: 'All of its servers' },
      unset: 'One server at a time (default)',
      advanced: true,
    }),
    // Limited to 5000, because a higher score would outweigh the promotion scores of DRBD.
    preference: field(z.int().min(1).max(5000).optional(), {
      label: 'Preference for its server',
      help: 'The location score. If it exceeds the total stickiness of the group, the service fails back. Default: 100.',
      when: { field: 'runsOn', isNot: ['all'] },
      advanced: true,
    }),
    runsWithIds: field(serviceRefs(), {
      label: 'Run together with',
      help: 'It runs only on a server where these services run.',
      advanced: true,
    }),
    apartFromIds: field(serviceRefs(), {
      label: 'Keep apart from',
      help: 'It never shares a server with these services, and stops if no other server is left.',
      advanced: true,
    }),
    startAfterIds: field(serviceRefs(), {
      label: 'Start after',
      help: 'It runs only while these services run, on any server.',
      advanced: true,
    }),
    directories: field(z.array(hostPath()).max(20).optional(), {
      label: 'Directories to move',
      format: pathFormat,
      help: 'The runbook moves them into the data directory. Without any, configure the software to use the data directory.',
      defaultOf: presetValue('directories', ({ directories }) => directories),
      advanced: true,
    }),
    user: field(z.string().max(100).optional(), {
      label: 'Data owner',
      help: 'This user must have the same UID on all servers.',
      defaultOf: presetValue('user', ({ user }) => user),
      advanced: true,
    }),
    ports: field(z.array(z.string().max(30)).max(50).optional(), {
      label: 'Ports',
      help: 'Opened in the firewall, for example 8080, 53/udp or 8000-8010.',
      defaultOf: presetValue('ports', ({ ports }) => ports),
      advanced: true,
    }),
    packages: field(z.array(z.string().max(100)).max(50).optional(), {
      label: 'Packages',
      defaultOf: presetValue('packages', ({ packages }) => packages),
      advanced: true,
    }),
    metaOptions: metaOptionsField(),
    logPath: field(hostPath().optional(), {
      label: 'Log directory',
      format: pathFormat,
      help: 'The location of the transaction log, or of other files that must be consistent with the data, if stored separately.',
      advanced: true,
    }),
    isTentative: field(z.boolean().optional(), {
      label: 'Mark as tentative',
      help: 'The Graphviz style adds a question mark to its name, as in the Kolab documentation. The configuration is not affected.',
      advanced: true,
    }),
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

function serviceRefs(): z.ZodOptional<z.ZodArray<z.ZodString>> {
  return z.array(ref('service', 'drop')).optional();
}

function roleLabel(role: Role): string {
  const { name, software } = presetOf({ role });
  return name === software ? name : `${name} (${software})`;
}

function programOf(element: ElementBase): ServiceProgram {
  return element as ElementBase & ServiceProgram;
}

/** The placeholder for an empty field: the value that the service's preset supplies. */
function presetValue(
  name: keyof ServiceProgram,
  read: (workload: Workload) => string | readonly string[] | undefined,
): NonNullable<FieldMetadata['defaultOf']> {
  return ({ element, index }) =>
    [read(workloadOf({ ...programOf(element), [name]: undefined }, index.design.targetOs)) ?? []].flat().join(', ');
}
