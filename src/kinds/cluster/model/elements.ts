import { defineElement, type ElementOf } from '#core/model/element.ts';
import { field } from '#core/model/field.ts';
import { EXTRA_OPTIONS_HELP, optionList } from '#core/model/optionList.ts';
import { ref } from '#core/model/reference.ts';
import { z } from '#core/schema.ts';
import { asRepaired, importedCibSchema } from './importedCib.ts';

/** The condition for fields that apply only to Pacemaker and Corosync, not to drbd-reactor. */
const UNDER_PACEMAKER = { field: 'manager', isNot: ['drbd-reactor'] } as const;
const UNDER_REACTOR = { field: 'manager', is: ['drbd-reactor'] } as const;

const COROSYNC_SECTIONS = [
  'totem',
  'quorum',
  'quorum.device',
  'quorum.device.net',
  'quorum.device.heuristics',
  'logging',
  'system',
  'resources',
] as const;

export const Cluster = defineElement(
  'cluster',
  {
    label: 'Cluster',
    summary: 'A group of servers that fail over services, managed by Pacemaker and Corosync or by drbd-reactor.',
    box: { form: 'container', followsMembers: true },
    statements: importedCibSchema,
    asRepaired,
  },
  {
    manager: field(z.enum(['pacemaker', 'drbd-reactor']).optional(), {
      label: 'Cluster manager',
      help: 'Pacemaker uses Corosync. drbd-reactor relies on DRBD quorum and needs no cluster messaging or fencing.',
      unset: 'Pacemaker (default)',
      source: 'drbd-reactor.promoter(5)',
      options: { pacemaker: 'Pacemaker', 'drbd-reactor': 'drbd-reactor' },
    }),
    clusterName: field(z.string().max(300), {
      label: 'Cluster name',
      source: 'corosync.conf(5), cluster_name',
    }),
    ringNetworkIds: field(z.array(ref('network', 'drop')), {
      label: 'Corosync links',
      help: 'Networks that carry cluster traffic (rings). Two are recommended.',
      source: 'corosync.conf(5), nodelist',
      when: UNDER_PACEMAKER,
    }),
    fencing: field(z.enum(['on', 'off']), {
      label: 'Fencing',
      help: 'Powers off an unresponsive node before its resources fail over (STONITH).',
      source: 'Pacemaker Explained, Fencing',
      options: { on: 'On', off: 'Off' },
      when: UNDER_PACEMAKER,
    }),
    noQuorumPolicy: field(z.enum(['stop', 'freeze', 'ignore', 'demote', 'suicide']), {
      label: 'No-quorum policy',
      source: 'Pacemaker Explained, no-quorum-policy',
      when: UNDER_PACEMAKER,
    }),
    stickiness: field(z.int().min(0).max(1_000_000), {
      label: 'Resource stickiness',
      help: 'How strongly resources prefer to remain on their current node (resource-stickiness).',
      advanced: true,
      when: UNDER_PACEMAKER,
    }),
    twoNode: field(z.enum(['on', 'off']).optional(), {
      label: 'Two-node mode',
      help: 'One of two nodes retains quorum (two_node). Applies only to two nodes without a quorum device or tiebreaker. Default: on.',
      source: 'votequorum(5), two_node',
      options: { on: 'On', off: 'Off' },
      advanced: true,
      when: UNDER_PACEMAKER,
    }),
    waitForAll: field(z.enum(['on', 'off']).optional(), {
      label: 'Wait for all',
      help: 'After startup, a node has no quorum until it has seen all other nodes. Default: determined by the other quorum options.',
      source: 'votequorum(5), wait_for_all',
      options: { on: 'On', off: 'Off' },
      advanced: true,
      when: UNDER_PACEMAKER,
    }),
    autoTieBreaker: field(z.enum(['off', 'lowest', 'highest']).optional(), {
      label: 'Auto tiebreaker',
      help: 'In an even split, the partition that contains this node ID retains quorum.',
      source: 'votequorum(5), auto_tie_breaker',
      options: { off: 'Off', lowest: 'Lowest node ID', highest: 'Highest node ID' },
      advanced: true,
      when: UNDER_PACEMAKER,
    }),
    lastManStanding: field(z.enum(['on', 'off']).optional(), {
      label: 'Last man standing',
      help: 'Recalculates the required votes from the remaining nodes, 10 seconds after each node loss.',
      source: 'votequorum(5), last_man_standing',
      options: { on: 'On', off: 'Off' },
      advanced: true,
      when: UNDER_PACEMAKER,
    }),
    encryption: field(z.enum(['on', 'signed', 'off']).optional(), {
      label: 'Corosync encryption',
      help: 'Default: encrypted with AES-256 and signed with SHA-256.',
      source: 'corosync.conf(5), crypto_cipher, crypto_hash',
      options: { on: 'Encrypted and signed', signed: 'Signed only', off: 'Unencrypted' },
      advanced: true,
      when: UNDER_PACEMAKER,
    }),
    token: field(z.int().min(30).max(600_000).optional(), {
      label: 'Token timeout',
      unit: 'milliseconds',
      help: 'How long a node can be unresponsive before it is declared lost. Default: 3000. For Corosync 2, whose own default is 1000, the bundle sets this value.',
      source: 'corosync.conf(5), token',
      advanced: true,
      when: UNDER_PACEMAKER,
    }),
    consensus: field(z.int().min(50).max(600_000).optional(), {
      label: 'Consensus timeout',
      unit: 'milliseconds',
      help: 'Default: 1.2 times the token timeout.',
      source: 'corosync.conf(5), consensus',
      advanced: true,
      when: UNDER_PACEMAKER,
    }),
    priorityDelay: field(z.int().min(0).max(600).optional(), {
      label: 'Priority fencing delay',
      unit: 'seconds',
      help: 'In an even split, delays fencing of the node that runs more resources.',
      source: 'Pacemaker Explained, priority-fencing-delay',
      advanced: true,
      when: UNDER_PACEMAKER,
    }),
    extraProperties: field(optionList(), {
      label: 'Extra cluster properties',
      secrets: 'entered',
      help: 'Written to the configuration as entered. Only stop-all-resources and symmetric-cluster are simulated.',
      source: 'Pacemaker Explained, Cluster Options',
      advanced: true,
      when: UNDER_PACEMAKER,
    }),
    extraCorosyncOptions: field(optionList({ section: field(z.enum(COROSYNC_SECTIONS), { label: 'Section' }) }), {
      label: 'Extra Corosync options',
      help: EXTRA_OPTIONS_HELP,
      source: 'corosync.conf(5), votequorum(5), corosync-qdevice(8)',
      advanced: true,
      when: UNDER_PACEMAKER,
    }),
    preferredNodesPolicy: field(z.enum(['start-only', 'always']).optional(), {
      label: 'Preferred nodes policy',
      help: 'Controls whether a service fails back to its preferred server. Default: at start only. drbd-reactor before 1.9 always fails back.',
      source: 'drbd-reactor.promoter(5), preferred-nodes-policy',
      options: { 'start-only': 'At start only', always: 'Always (fail back)' },
      when: UNDER_REACTOR,
      advanced: true,
    }),
    demoteFailure: field(z.enum(['none', 'reboot', 'reboot-force', 'reboot-immediate']).optional(), {
      label: 'Action on demote failure',
      help: 'What a node does if it cannot demote DRBD, so that another node can be promoted. Default: reboot.',
      source: 'drbd-reactor.promoter(5), on-drbd-demote-failure',
      options: {
        none: 'None',
        reboot: 'Reboot',
        'reboot-force': 'Reboot without stopping services',
        'reboot-immediate': 'Reboot immediately (like a reset)',
      },
      when: UNDER_REACTOR,
      advanced: true,
    }),
  },
);
export type Cluster = ElementOf<typeof Cluster>;

export const Member = defineElement(
  'member',
  {
    label: 'Cluster node',
    summary: 'The membership of a server in a cluster.',
    parents: ['clusterId'],
    namedAfter: 'serverId',
  },
  {
    clusterId: field(ref('cluster', 'cascade'), { label: 'Cluster' }),
    serverId: field(ref('server', 'cascade'), { label: 'Server' }),
    nodeId: field(z.int().min(1).max(65_535), { label: 'Node ID', source: 'corosync.conf(5), nodeid' }),
    votes: field(z.int().min(0).max(100), { label: 'Votes', unit: 'votes', source: 'votequorum(5)' }),
  },
);
export type Member = ElementOf<typeof Member>;

export const QuorumDevice = defineElement(
  'quorum-device',
  {
    label: 'Quorum device',
    summary: 'Provides a third vote from outside the cluster (corosync-qnetd).',
    parents: ['clusterId'],
    canFail: true,
    box: { form: 'chip' },
  },
  {
    clusterId: field(ref('cluster', 'cascade'), { label: 'Cluster' }),
    serverId: field(ref('server', 'cascade'), { label: 'Host server' }),
    algorithm: field(z.enum(['ffsplit', 'lms']), { label: 'Algorithm', source: 'corosync-qdevice(8)' }),
  },
);
export type QuorumDevice = ElementOf<typeof QuorumDevice>;

export { FenceDevice } from './fenceDevice.ts';
