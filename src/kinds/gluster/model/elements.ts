import { defineElement, type ElementOf } from '#core/model/element.ts';
import { field } from '#core/model/field.ts';
import { EXTRA_OPTIONS_HELP, optionList } from '#core/model/optionList.ts';
import { namingNetworkRef, ref, storageRef } from '#core/model/reference.ts';
import { z } from '#core/schema.ts';
import { externalClientFields, hostOrAddressFormat, pathFormat } from '#kinds/common/index.ts';

export const Pool = defineElement(
  'gluster-pool',
  {
    label: 'GlusterFS pool',
    summary: 'A trusted storage pool: the servers that provide GlusterFS volumes.',
    box: { form: 'container', tier: 'storage' },
  },
  {
    networkId: field(namingNetworkRef().optional(), {
      label: 'Network',
      help: 'Carries traffic between peers and clients.',
    }),
    firstPort: field(z.int().min(1).max(65_535).optional(), {
      label: 'First brick port',
      help: 'Default: 49152.',
      source: 'glusterd.vol, base-port',
      advanced: true,
    }),
    lastPort: field(z.int().min(1).max(65_535).optional(), {
      label: 'Last brick port',
      help: 'Bricks can use any port in the range. Default: the first port plus 99.',
      source: 'glusterd.vol, max-port',
      advanced: true,
    }),
    serverQuorumRatio: field(z.int().min(0).max(100).optional(), {
      label: 'Server quorum ratio (%)',
      help: 'The percentage of peers required. Applies to all volumes in the pool that use server quorum. Default: 51.',
      source: 'gluster: cluster.server-quorum-ratio',
      advanced: true,
    }),
  },
);
export type Pool = ElementOf<typeof Pool>;

export const Peer = defineElement(
  'gluster-peer',
  { label: 'Peer', summary: 'The membership of a server in a pool.', parents: ['poolId'], namedAfter: 'serverId' },
  {
    poolId: field(ref('gluster-pool', 'cascade'), { label: 'Pool' }),
    serverId: field(ref('server', 'cascade'), { label: 'Server' }),
    probeName: field(z.string().max(300).optional(), {
      label: 'Probe name',
      format: hostOrAddressFormat,
      help: 'The name or address used to add the peer to the pool. Default: its hostname, as used in bricks and mounts.',
      source: 'gluster(8), peer probe',
      advanced: true,
    }),
    release: field(z.int().min(3).max(99).optional(), {
      label: 'GlusterFS version',
      fact: true,
      help: 'The major version, for example 10 for 10.3.',
      source: 'gluster --version',
      advanced: true,
    }),
  },
);
export type Peer = ElementOf<typeof Peer>;

export const GlusterVolume = defineElement(
  'gluster-volume',
  {
    label: 'GlusterFS volume',
    summary: 'A filesystem built from bricks on several servers.',
    parents: ['poolId'],
    box: { form: 'leaf' },
  },
  {
    poolId: field(ref('gluster-pool', 'cascade'), { label: 'Pool' }),
    volumeName: field(z.string().max(300), {
      label: 'Volume name',
      source: 'gluster(8), volume create',
    }),
    form: field(z.enum(['distribute', 'replicate', 'arbiter', 'thin-arbiter', 'disperse']), {
      label: 'Volume type',
      help: 'How data is stored within a set of bricks. A volume with several sets is distributed.',
      options: {
        distribute: 'Distribute (no redundancy)',
        replicate: 'Replicate',
        arbiter: 'Replicate 2 + arbiter',
        'thin-arbiter': 'Replicate 2 + thin arbiter',
        disperse: 'Disperse (erasure coding)',
      },
    }),
    setSize: field(z.int().min(1).max(64), {
      label: 'Bricks per set',
      help: 'The replica count, or the total of data and redundancy bricks.',
      when: { field: 'form', is: ['replicate', 'disperse'] },
    }),
    redundancy: field(z.int().min(0).max(15), {
      label: 'Redundancy bricks',
      when: { field: 'form', is: ['disperse'] },
    }),
    thinArbiterId: field(ref('server', 'clear').optional(), {
      label: 'Thin arbiter server',
      help: 'A server outside the pool that records which brick of each set is stale. It needs no data disk.',
      source: 'gluster(8), volume create',
      when: { field: 'form', is: ['thin-arbiter'] },
    }),
    quorumType: field(z.enum(['default', 'auto', 'none', 'fixed']), {
      label: 'Client quorum',
      source: 'gluster: cluster.quorum-type',
      options: { default: 'Default (auto with three or more bricks)', auto: 'auto', none: 'none', fixed: 'fixed' },
      when: { field: 'form', isNot: ['thin-arbiter'] },
    }),
    quorumCount: field(z.int().min(1).max(32).optional(), {
      label: 'Quorum count',
      when: { field: 'quorumType', is: ['fixed'] },
    }),
    serverQuorum: field(z.enum(['on', 'off']), {
      label: 'Server quorum',
      source: 'gluster: cluster.server-quorum-type',
      advanced: true,
    }),
    pingTimeout: field(z.int().min(0).max(1013), {
      label: 'Ping timeout',
      unit: 'seconds',
      source: 'gluster: network.ping-timeout',
    }),
    transport: field(z.enum(['tcp', 'rdma', 'tcp,rdma']).optional(), {
      label: 'Transport',
      source: 'gluster(8), volume create',
      options: { tcp: 'TCP', rdma: 'RDMA', 'tcp,rdma': 'TCP and RDMA' },
      advanced: true,
    }),
    sharding: field(z.enum(['off', 'on']).optional(), {
      label: 'Sharding',
      help: 'Splits large files into shards. Intended for virtual machine images.',
      source: 'gluster: features.shard',
      advanced: true,
    }),
    selfHeal: field(z.enum(['on', 'off']).optional(), {
      label: 'Self-heal daemon',
      help: 'Updates bricks that missed writes.',
      source: 'gluster: cluster.self-heal-daemon, cluster.disperse-self-heal-daemon',
      when: { field: 'form', is: ['replicate', 'arbiter', 'thin-arbiter', 'disperse'] },
      advanced: true,
    }),
    favoriteChild: field(z.enum(['none', 'size', 'ctime', 'mtime', 'majority']).optional(), {
      label: 'Split-brain policy',
      source: 'gluster: cluster.favorite-child-policy',
      options: {
        none: 'None (manual resolution)',
        size: 'Largest copy',
        ctime: 'Latest ctime',
        mtime: 'Latest mtime',
        majority: 'Majority of bricks',
      },
      when: { field: 'form', is: ['replicate', 'arbiter'] },
      advanced: true,
    }),
    backupServers: field(z.enum(['all', 'none']).optional(), {
      label: 'Backup volfile servers',
      help: 'The servers that a client contacts at mount time if the first server is down. Default: all servers in the pool.',
      source: 'mount.glusterfs(8), backup-volfile-servers',
      options: { all: 'All servers in the pool', none: 'None' },
      advanced: true,
    }),
    started: field(z.enum(['yes', 'no']).optional(), {
      label: 'Start volume',
      source: 'gluster(8), volume start',
      options: { yes: 'Yes, during setup', no: 'No, create only' },
      advanced: true,
    }),
    ...externalClientFields,
    allow: field(z.array(z.string().max(100)).optional(), {
      label: 'Allowed clients',
      help: 'Addresses, patterns, subnets or hostnames. Default: the servers that mount the volume.',
      source: 'gluster: auth.allow',
      advanced: true,
    }),
    reject: field(z.array(z.string().max(100)).optional(), {
      label: 'Rejected clients',
      help: 'Takes precedence over the allowed clients.',
      source: 'gluster: auth.reject',
      advanced: true,
    }),
    encryption: field(z.enum(['off', 'tls']).optional(), {
      label: 'Encryption in transit',
      help: 'TLS requires a key and certificates on every server and client.',
      source: 'gluster: client.ssl, server.ssl',
      options: { off: 'None', tls: 'TLS' },
      advanced: true,
    }),
    geoReplication: field(z.enum(['disaster', 'failover', 'both-ways']).optional(), {
      label: 'Geo-replication',
      fact: true,
      help: 'The purpose of a remote copy of the volume. The bundle does not configure geo-replication.',
      source: 'gluster(8), volume geo-replication',
      options: {
        disaster: 'One-way, for disaster recovery',
        failover: 'Failover target',
        'both-ways': 'Writable at both sites',
      },
      advanced: true,
    }),
    extraOptions: field(optionList(), {
      label: 'Extra options',
      help: EXTRA_OPTIONS_HELP,
      source: 'gluster(8), volume set',
      advanced: true,
    }),
  },
);
export type GlusterVolume = ElementOf<typeof GlusterVolume>;

export const Brick = defineElement(
  'brick',
  {
    label: 'Brick',
    summary: "A directory on a peer's disk that stores part of a volume.",
    parents: ['volumeId'],
    canFail: true,
  },
  {
    volumeId: field(ref('gluster-volume', 'cascade'), { label: 'Volume' }),
    serverId: field(ref('server', 'cascade'), { label: 'Server' }),
    backingId: field(storageRef('clear').optional(), { label: 'Disk' }),
    position: field(z.int().min(0).max(10_000), {
      label: 'Position',
      help: 'Consecutive bricks form a set.',
      source: 'gluster(8)',
    }),
    path: field(z.string().max(300), {
      label: 'Brick directory',
      format: pathFormat,
      help: "A subdirectory of the disk's mount point.",
    }),
    mountPoint: field(z.string().max(300).optional(), {
      label: 'Mount point of the disk',
      format: pathFormat,
      help: 'It applies only if the brick directory is at or below it. Default: the parent of the brick directory.',
      source: 'fstab(5)',
      advanced: true,
    }),
    inodeShare: field(z.int().min(1).max(100).optional(), {
      label: 'Maximum inode space (%)',
      help: 'Default: 25 for an arbiter, otherwise chosen by mkfs.xfs.',
      source: 'mkfs.xfs(8), -i maxpct',
      advanced: true,
    }),
    format: field(z.enum(['xfs', 'ext4', 'btrfs']).optional(), {
      label: 'Filesystem',
      help: 'Default: XFS.',
      source: 'Gluster docs, Formatting and mounting bricks',
      options: { xfs: 'XFS', ext4: 'ext4', btrfs: 'Btrfs' },
      advanced: true,
    }),
    inodeSize: field(z.enum(['256', '512', '1024', '2048']).optional(), {
      label: 'Inode size',
      help: 'The XFS inode size in bytes. Default: 512.',
      source: 'mkfs.xfs(8), -i size',
      advanced: true,
    }),
    stripeUnit: field(z.enum(['16', '32', '64', '128', '256', '512', '1024']).optional(), {
      label: 'RAID stripe unit',
      help: 'The amount of data, in KiB, that the controller writes to one disk before moving to the next. XFS is aligned to it.',
      source: 'mkfs.xfs(8), -d su and sw',
      advanced: true,
    }),
    accessTimes: field(z.enum(['noatime', 'relatime', 'strictatime']).optional(), {
      label: 'Access time updates',
      help: 'Default: noatime.',
      source: 'mount(8)',
      options: {
        noatime: 'Never (noatime)',
        relatime: 'Occasionally (relatime)',
        strictatime: 'On every read (strictatime)',
      },
      advanced: true,
    }),
  },
);
export type Brick = ElementOf<typeof Brick>;
