import { defineElement, type ElementOf } from '#core/model/element.ts';
import { field } from '#core/model/field.ts';
import { ref } from '#core/model/reference.ts';
import { z } from '#core/schema.ts';
import { pathFormat, procurementField } from '#kinds/common/index.ts';
import { backendFields } from './backendFields.ts';
import { backstoreOf } from './backstoreOf.ts';
import { portalFormat, portNameFormat, wwidFormat } from './formats.ts';
import { iscsiFields } from './iscsiFields.ts';
import { multipathFields } from './multipathFields.ts';

const mtu = (): z.ZodOptional<z.ZodInt> => z.int().min(68).max(65_535).optional();

export const SanArray = defineElement(
  'san-array',
  {
    label: 'SAN array',
    summary: 'External block-level shared storage.',
    parents: ['siteId'],
    canFail: true,
    box: { form: 'container', tier: 'storage' },
  },
  {
    transport: field(z.enum(['iscsi', 'fc']), { label: 'Transport', options: { iscsi: 'iSCSI', fc: 'Fibre Channel' } }),
    targetName: field(z.string().max(223), {
      label: 'Target name',
      example: {},
      format: portNameFormat,
      help: 'For example iqn.2024-05.org.example.san:array1.',
      source: 'RFC 7143, 4.2.7',
      when: { field: 'transport', is: ['iscsi'] },
    }),
    failoverSeconds: field(z.int().min(0).max(600), {
      label: 'Controller failover time',
      fact: true,
      unit: 'seconds',
      help: 'How long the array takes to move LUNs to the other controller.',
    }),
    siteId: field(ref('site', 'clear').optional(), { label: 'Location' }),
    domainIds: field(z.array(ref('failure-domain', 'drop')).optional(), { label: 'Depends on', advanced: true }),
    ...backendFields,
    ...iscsiFields,
    ...multipathFields,
    procurement: procurementField(),
  },
);
export type SanArray = ElementOf<typeof SanArray>;

export const SanController = defineElement(
  'san-controller',
  {
    label: 'Controller',
    summary: 'One of the two storage controllers of an array.',
    parents: ['arrayId'],
    canFail: true,
    box: { form: 'leaf' },
  },
  {
    arrayId: field(ref('san-array', 'cascade'), { label: 'Array' }),
    port: field(z.string().max(100), {
      label: 'Portal or WWPN',
      example: {},
      format: portalFormat,
      help: 'IP address of the iSCSI portal, or the WWPN of the port.',
    }),
    mtu: field(mtu(), { label: 'MTU', fact: true, source: 'ip-link(8)', advanced: true }),
  },
);
export type SanController = ElementOf<typeof SanController>;

export const SanSwitch = defineElement(
  'san-switch',
  {
    label: 'SAN switch',
    summary: 'A switch or fabric between servers and controllers.',
    parents: ['siteId'],
    canFail: true,
    box: { form: 'leaf', tier: 'switch' },
  },
  {
    networkId: field(ref('network', 'clear').optional(), { label: 'Network', help: 'The subnet of an iSCSI fabric.' }),
    siteId: field(ref('site', 'clear').optional(), { label: 'Location' }),
    domainIds: field(z.array(ref('failure-domain', 'drop')).optional(), { label: 'Depends on', advanced: true }),
    mtu: field(mtu(), {
      label: 'Maximum frame size',
      fact: true,
      help: 'The largest MTU that the switch forwards.',
      advanced: true,
    }),
    zoning: field(z.enum(['single-initiator', 'one-zone']).optional(), {
      label: 'Zoning',
      help: 'Fibre Channel only.',
      options: { 'single-initiator': 'One zone per initiator and port', 'one-zone': 'Single zone' },
      advanced: true,
    }),
    procurement: procurementField(),
  },
);
export type SanSwitch = ElementOf<typeof SanSwitch>;

export const SanPath = defineElement(
  'san-path',
  {
    label: 'Path',
    summary: 'A path from a server through a switch to a controller.',
    parents: ['serverId'],
    canFail: true,
  },
  {
    serverId: field(ref('server', 'cascade'), { label: 'Server' }),
    switchId: field(ref('san-switch', 'cascade'), { label: 'Switch' }),
    controllerId: field(ref('san-controller', 'cascade'), { label: 'Controller' }),
  },
);
export type SanPath = ElementOf<typeof SanPath>;

export const Initiator = defineElement(
  'san-initiator',
  { label: 'Initiator', summary: 'The name that a server uses to log in to an array.', parents: ['serverId'] },
  {
    serverId: field(ref('server', 'cascade'), { label: 'Server' }),
    wwn: field(z.string().max(223), {
      label: 'IQN or WWPN',
      example: {},
      format: portNameFormat,
      source: 'RFC 7143, 4.2.7',
    }),
    switchId: field(ref('san-switch', 'clear').optional(), {
      label: 'Connected switch',
      help: 'The switch that a Fibre Channel port is connected to. Default: any.',
      advanced: true,
    }),
  },
);
export type Initiator = ElementOf<typeof Initiator>;

export const Lun = defineElement(
  'lun',
  {
    label: 'LUN',
    summary: 'A block device on an array that is mapped to servers.',
    parents: ['arrayId'],
    canFail: true,
    box: { form: 'leaf' },
  },
  {
    arrayId: field(ref('san-array', 'cascade'), { label: 'Array' }),
    number: field(z.int().min(0).max(16_383), { label: 'LUN number' }),
    size: field(z.int().min(1).optional(), { label: 'Size', example: {}, unit: 'bytes' }),
    wwid: field(z.string().max(100), {
      label: 'WWID',
      example: {},
      format: wwidFormat,
      source: 'multipath.conf(5), wwid',
    }),
    alias: field(z.string().max(100), {
      label: 'Alias',
      help: 'The name under /dev/mapper. It is the same on all servers.',
      source: 'multipath.conf(5), alias',
    }),
    volumeGroup: field(z.string().max(100), {
      label: 'Volume group',
      help: 'An LVM volume group on the LUN, with a logical volume for each filesystem and raw volume. Default: none; the filesystem is created directly on the LUN.',
      source: 'lvmsystemid(7), lvmlockd(8)',
      advanced: true,
    }),
    initiatorIds: field(z.array(ref('san-initiator', 'drop')), { label: 'Mapped to' }),
    otherNumbers: field(
      z
        .array(
          z.strictObject({
            initiatorId: field(ref('san-initiator', 'drop'), { label: 'Initiator' }),
            number: field(z.int().min(0).max(16_383), { label: 'LUN number' }),
          }),
        )
        .optional(),
      {
        label: 'LUN number overrides',
        help: 'Initiators to which the LUN is presented with a different number.',
        source: 'targetcli(8), mapped LUNs',
        advanced: true,
      },
    ),
    targetDevice: field(z.string().max(300).optional(), {
      label: 'Backstore device',
      example: {
        read: backstoreOf,
        isUsed: ({ arrayId }: { readonly arrayId: string }, index) =>
          index.find(SanArray, arrayId)?.platform === 'linux-host',
      },
      format: pathFormat,
      help: 'Applies if the array is a Linux host. Default: /dev/vg_san/ followed by the alias.',
      source: 'targetcli(8), backstores',
      advanced: true,
    }),
  },
);
export type Lun = ElementOf<typeof Lun>;
