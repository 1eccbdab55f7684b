import { defineElement, type ElementOf } from '#core/model/element.ts';
import { field } from '#core/model/field.ts';
import { namingNetworkRef, ref } from '#core/model/reference.ts';
import { z } from '#core/schema.ts';
import {
  externalClientFields,
  addressFormat,
  hostNameFormat,
  pathFormat,
  procurementField,
} from '#kinds/common/index.ts';

/** The settings common to filers and clustered NFS servers. Each call creates new schemas, because metadata is attached to them. */
const nfsSettings = () => ({
  idDomain: field(z.string().max(300).optional(), {
    label: 'NFSv4 domain',
    example: {},
    format: hostNameFormat,
    help: 'Default: the DNS domain of each host.',
    source: 'idmapd.conf(5), Domain',
    advanced: true,
  }),
  leaseSeconds: field(z.int().min(10).max(3_600).optional(), {
    label: 'Lease time',
    unit: 'seconds',
    help: 'Default: 90.',
    source: 'nfs.conf(5), lease-time',
    advanced: true,
  }),
  graceSeconds: field(z.int().min(10).max(3_600).optional(), {
    label: 'Grace period',
    unit: 'seconds',
    help: 'How long new opens and locks wait after a failover. Default: 90.',
    source: 'nfs.conf(5), grace-time',
    advanced: true,
  }),
});

export const Filer = defineElement(
  'filer',
  {
    label: 'NAS filer',
    summary: 'External file-level shared storage.',
    parents: ['siteId'],
    canFail: true,
    box: { form: 'container', tier: 'storage' },
  },
  {
    hostName: field(z.string().max(300), { label: 'Hostname', example: {}, format: hostNameFormat }),
    networkId: field(namingNetworkRef().optional(), { label: 'Network' }),
    ip: field(z.string().max(60), {
      label: 'IP address',
      example: {},
      format: addressFormat,
      help: 'The virtual IP address, if the filer has two NAS heads.',
    }),
    heads: field(z.enum(['single', 'pair']), {
      label: 'NAS heads',
      options: { single: 'Single head', pair: 'Two heads with a virtual IP address' },
    }),
    siteId: field(ref('site', 'clear').optional(), { label: 'Location' }),
    domainIds: field(z.array(ref('failure-domain', 'drop')).optional(), {
      label: 'Depends on',
      help: 'The power feeds and switches that it uses. With two of a type, either one is sufficient.',
      advanced: true,
    }),
    headIps: field(z.array(z.string().max(60)).optional(), {
      label: 'NAS head addresses',
      example: {},
      format: addressFormat,
      help: 'The fixed address of each NAS head, not the virtual IP address.',
      when: { field: 'heads', is: ['pair'] },
      advanced: true,
    }),
    lockState: field(z.enum(['shared', 'separate']).optional(), {
      label: 'Lock and client state',
      fact: true,
      source: 'nfsdcltrack(8); ocf_heartbeat_nfsserver(7), nfs_shared_infodir',
      when: { field: 'heads', is: ['pair'] },
      options: { shared: 'Shared by both heads', separate: 'Separate on each head' },
      advanced: true,
    }),
    raid: field(z.enum(['none', 'raid-1', 'raid-5', 'raid-6', 'raid-10']).optional(), {
      label: 'RAID level',
      fact: true,
      options: {
        none: 'None',
        'raid-1': 'RAID 1',
        'raid-5': 'RAID 5, RAID-Z1',
        'raid-6': 'RAID 6, RAID-Z2',
        'raid-10': 'RAID 10',
      },
      advanced: true,
    }),
    ...nfsSettings(),
    procurement: procurementField(),
  },
);
export type Filer = ElementOf<typeof Filer>;

export const NfsServer = defineElement(
  'nfs-server',
  {
    label: 'NFS server',
    summary: 'A self-hosted NFS server that fails over with the mount that it exports.',
    parents: ['mountId'],
    box: { form: 'container', icon: 'filer' },
  },
  {
    mountId: field(ref('mount', 'cascade'), {
      label: 'Exported mount',
      help: 'A mount that can fail over and contains the exports.',
    }),
    hostName: field(z.string().max(300), {
      label: 'Hostname',
      example: {},
      format: hostNameFormat,
      help: 'The name of the virtual IP address that clients mount from.',
      source: 'hosts(5)',
    }),
    implementation: field(z.enum(['kernel', 'ganesha']), {
      label: 'Implementation',
      source: 'rpc.nfsd(8); ganesha-config(8)',
      options: { kernel: 'Linux kernel NFS server', ganesha: 'NFS-Ganesha' },
    }),
    addressId: field(ref('floating-address', 'clear').optional(), {
      label: 'Virtual IP address',
      help: 'Default: the address colocated with the mount.',
    }),
    stateDir: field(z.string().max(300).optional(), {
      label: 'State directory',
      format: pathFormat,
      help: 'Stores client and lock state for use after a failover. Default: .nfs on the mount. Not used if several kernel NFS servers share their nodes.',
      source: 'ocf_heartbeat_nfsserver(7), nfs_shared_infodir; ganesha-core-config(8), RecoveryRoot',
      advanced: true,
    }),
    ...nfsSettings(),
  },
);
export type NfsServer = ElementOf<typeof NfsServer>;

export const Export = defineElement(
  'export',
  {
    label: 'Export',
    summary: 'A directory exported over NFS by a filer or a self-hosted NFS server.',
    parents: ['filerId'],
    statements: z.array(z.string()),
    canFail: true,
    box: { form: 'leaf' },
  },
  {
    filerId: field(ref(['filer', 'nfs-server'], 'cascade'), { label: 'Exported by' }),
    path: field(z.string().max(300), {
      label: 'Export path',
      format: pathFormat,
      source: 'exports(5)',
    }),
    size: field(z.int().min(1).optional(), { label: 'Size', example: {}, unit: 'bytes' }),
    clientIds: field(z.array(ref('server', 'drop')), {
      label: 'Clients',
      help: 'The servers that are allowed to mount the export.',
    }),
    ...externalClientFields,
    commit: field(z.enum(['sync', 'async']), {
      label: 'Write mode',
      help: 'async acknowledges writes before they are on disk.',
      source: 'exports(5), sync',
    }),
    rootSquash: field(z.enum(['root_squash', 'no_root_squash']), {
      label: 'Root squashing',
      source: 'exports(5), root_squash',
    }),
    fsid: field(z.int().min(0).max(65_535), { label: 'fsid', source: 'exports(5), fsid' }),
    version: field(z.enum(['3', '4.1', '4.2']), { label: 'NFS version', source: 'nfs(5), nfsvers' }),
    recovery: field(z.enum(['hard', 'soft']), {
      label: 'Recovery mode',
      help: 'If the server does not respond, a soft mount times out and discards writes.',
      source: 'nfs(5), hard',
    }),
    security: field(z.enum(['sys', 'krb5', 'krb5i', 'krb5p']).optional(), {
      label: 'Security flavor',
      help: 'Default: sys.',
      source: 'nfs(5), sec',
      options: {
        sys: 'sys (trusts client UIDs)',
        krb5: 'krb5 (authentication)',
        krb5i: 'krb5i (authentication and integrity)',
        krb5p: 'krb5p (authentication, integrity and encryption)',
      },
      advanced: true,
    }),
    transport: field(z.enum(['tcp', 'udp']).optional(), {
      label: 'Transport',
      help: 'Default: TCP.',
      source: 'nfs(5), proto',
      options: { tcp: 'TCP', udp: 'UDP' },
      advanced: true,
    }),
    subtreeCheck: field(z.enum(['no_subtree_check', 'subtree_check']).optional(), {
      label: 'Subtree check',
      help: 'Default: no_subtree_check.',
      source: 'exports(5), subtree_check',
      advanced: true,
    }),
    extent: field(z.enum(['filesystem', 'part']).optional(), {
      label: 'Export scope',
      fact: true,
      options: { filesystem: 'Entire filesystem', part: 'Subdirectory of a filesystem' },
      advanced: true,
    }),
    below: field(z.enum(['local', 'network']).optional(), {
      label: 'Backing storage',
      fact: true,
      options: { local: 'Local disks', network: 'GlusterFS or another network filesystem' },
      advanced: true,
    }),
  },
);
export type Export = ElementOf<typeof Export>;
