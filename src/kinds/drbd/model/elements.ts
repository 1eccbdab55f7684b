import { defineElement, type ElementOf } from '#core/model/element.ts';
import { field } from '#core/model/field.ts';
import { EXTRA_OPTIONS_HELP, optionList } from '#core/model/optionList.ts';
import { ref, storageRef } from '#core/model/reference.ts';
import { z } from '#core/schema.ts';
import { linkSettings } from './linkSettings.ts';
import { takeoverFields } from '#kinds/common/index.ts';

export const Resource = defineElement(
  'drbd-resource',
  { label: 'DRBD resource', summary: 'A block device that is replicated across several servers.' },
  {
    resourceName: field(z.string().max(300), {
      label: 'Resource name',
      source: 'drbd.conf(5), resource',
    }),
    generation: field(z.enum(['8.4', '9']), {
      label: 'DRBD version',
      help: 'Debian and Ubuntu include DRBD 8.4. A third server, a second replication network and drbd-reactor require DRBD 9.',
      options: { '8.4': 'DRBD 8.4', '9': 'DRBD 9' },
    }),
    mode: field(z.enum(['single-primary', 'dual-primary']), {
      label: 'Mode',
      help: 'Dual-primary allows two servers to write simultaneously and requires a cluster filesystem.',
      source: 'drbd.conf(5), allow-two-primaries',
      options: { 'single-primary': 'Single-primary', 'dual-primary': 'Dual-primary' },
    }),
    protocol: field(z.enum(['A', 'B', 'C']), {
      label: 'Protocol',
      help: 'With protocol C, a write completes when it is on both disks. Protocols A and B can lose writes.',
      source: 'drbd.conf(5), protocol',
      options: { A: 'A (asynchronous)', B: 'B (memory synchronous)', C: 'C (synchronous)' },
    }),
    fencing: field(z.enum(['dont-care', 'resource-only', 'resource-and-stonith']), {
      label: 'Fencing policy',
      help: 'Requires Pacemaker. A single-primary resource without a cluster uses dont-care.',
      source: 'drbd.conf(5), fencing',
    }),
    quorum: field(z.enum(['off', 'majority', 'all', 'number']), {
      label: 'Quorum',
      help: 'DRBD 9 only. With three servers, a server that loses the majority stops writing.',
      source: 'drbd.conf(5), quorum',
      options: { off: 'Off', majority: 'Majority', all: 'All', number: 'Fixed number of servers' },
      when: { field: 'generation', is: ['9'] },
    }),
    onNoQuorum: field(z.enum(['io-error', 'suspend-io']), {
      label: 'No-quorum policy',
      source: 'drbd.conf(5), on-no-quorum',
      when: { field: 'generation', is: ['9'] },
    }),
    port: field(z.int().min(1).max(65_535), { label: 'TCP port', source: 'drbd.conf(5), address' }),
    networkIds: field(z.array(ref('network', 'drop')), {
      label: 'Replication networks',
      help: 'DRBD uses one path per network. DRBD 8.4 uses only the first, so adding a second switches to DRBD 9.',
      source: 'drbd.conf(5), path',
    }),
    release: field(z.enum(['9.0', '9.1', '9.2']).optional(), {
      label: 'Kernel module version',
      fact: true,
      help: 'As reported by cat /proc/drbd or modinfo drbd.',
      options: { '9.0': 'DRBD 9.0', '9.1': 'DRBD 9.1', '9.2': 'DRBD 9.2 or newer' },
      when: { field: 'generation', is: ['9'] },
      advanced: true,
    }),
    onIoError: field(z.enum(['detach', 'pass_on', 'call-local-io-error']).optional(), {
      label: 'I/O error policy',
      help: 'Default: detach the disk and continue over the network.',
      source: 'drbd.conf(5), on-io-error',
      options: {
        detach: 'Detach the disk',
        pass_on: 'Stay attached and use the peer (pass_on)',
        'call-local-io-error': 'Halt the server (call-local-io-error)',
      },
      advanced: true,
    }),
    diskFlushes: field(z.enum(['yes', 'no']).optional(), {
      label: 'Disk flushes',
      help: 'Default: yes.',
      source: 'drbd.conf(5), disk-flushes',
      advanced: true,
    }),
    mdFlushes: field(z.enum(['yes', 'no']).optional(), {
      label: 'Metadata flushes',
      help: 'Default: yes.',
      source: 'drbd.conf(5), md-flushes',
      advanced: true,
    }),
    diskTimeout: field(z.int().min(0).max(6_000).optional(), {
      label: 'Disk timeout',
      help: 'In tenths of a second. Default: 0 (no timeout).',
      source: 'drbd.conf(5), disk-timeout',
      advanced: true,
    }),
    ...linkSettings,
    extraOptions: field(
      optionList({ section: field(z.enum(['net', 'disk', 'options', 'handlers', 'startup']), { label: 'Section' }) }),
      { label: 'Extra options', help: EXTRA_OPTIONS_HELP, source: 'drbd.conf(5)', secrets: 'entered', advanced: true },
    ),
  },
);
export type Resource = ElementOf<typeof Resource>;

export const Volume = defineElement(
  'drbd-volume',
  { label: 'DRBD volume', summary: 'A replicated block device within a resource.', parents: ['resourceId'] },
  {
    resourceId: field(ref('drbd-resource', 'cascade'), { label: 'Resource' }),
    number: field(z.int().min(0).max(65_534), { label: 'Volume number' }),
    minor: field(z.int().min(0).max(9_999_999), {
      label: 'Minor number',
      help: 'The N in /dev/drbdN.',
      source: 'drbd.conf(5), device',
    }),
    volumeGroup: field(z.string().max(100).optional(), {
      label: 'Volume group',
      help: 'An LVM volume group on the device, with a logical volume for each filesystem and raw volume. Default: none; the filesystem is created directly on the device.',
      source: "DRBD user's guide, LVM with DRBD",
      advanced: true,
    }),
  },
);
export type Volume = ElementOf<typeof Volume>;

const backingDisks = field(
  z.array(
    z.strictObject({
      volumeId: field(ref('drbd-volume', 'drop'), { label: 'Volume' }),
      backingId: field(storageRef('drop'), { label: 'Backing disk' }),
      metaId: field(storageRef('clear', 'shared').optional(), {
        label: 'Metadata device',
        help: 'Default: internal, at the end of the backing disk.',
        source: 'drbd.conf(5), meta-disk',
      }),
      metaIndex: field(z.int().min(0).max(255).optional(), {
        label: 'Metadata index',
        help: 'Required only if several volumes share one metadata device.',
        source: 'drbd.conf(5), meta-disk',
      }),
    }),
  ),
  { label: 'Backing disks', source: 'drbd.conf(5), disk' },
);

export const Replica = defineElement(
  'drbd-replica',
  {
    label: 'DRBD replica',
    summary: 'The instance of a resource on one server.',
    parents: ['resourceId'],
    box: ({ role, serverId }) =>
      role === 'tie-breaker' ? { form: 'leaf', icon: role, insideId: serverId } : undefined,
  },
  {
    resourceId: field(ref('drbd-resource', 'cascade'), { label: 'Resource' }),
    serverId: field(ref('server', 'cascade'), { label: 'Server' }),
    nodeId: field(z.int().min(0).max(1_000), {
      label: 'Node ID',
      help: 'Do not change the node ID after the disks contain data.',
      source: 'drbd.conf(5), node-id',
    }),
    role: field(z.enum(['primary', 'secondary', 'tie-breaker']), {
      label: 'Role',
      help: 'The role in normal operation. A tiebreaker has no disk.',
      options: { primary: 'Primary', secondary: 'Secondary', 'tie-breaker': 'Diskless tiebreaker' },
    }),
    disks: backingDisks,
  },
);
export type Replica = ElementOf<typeof Replica>;

// Not a replica with another role: it has no vote, no cluster promotes it, and nothing waits for it.
export const RemoteCopy = defineElement(
  'drbd-remote-copy',
  {
    label: 'DRBD remote copy',
    summary:
      'An asynchronous copy on a server outside the cluster, from which an operator recovers after the loss of the site.',
    parents: ['resourceId'],
  },
  {
    resourceId: field(ref('drbd-resource', 'cascade'), { label: 'Resource' }),
    serverId: field(ref('server', 'cascade'), { label: 'Server' }),
    ...takeoverFields,
    nodeId: field(z.int().min(0).max(31), {
      label: 'Node ID',
      help: 'Do not change the node ID after the disks contain data.',
      source: 'drbd.conf(5), node-id',
      advanced: true,
    }),
    disks: backingDisks,
  },
);
export type RemoteCopy = ElementOf<typeof RemoteCopy>;
