import { PHASE_NAMES, type Phase } from './phases.ts';

/**
 * The ordered stages of each script; every step names its stage. `built-in` is the runbook's own work: creating secrets, installing packages and
 * files, opening ports.
 */
const STAGES = {
  preflight: [
    'target-os',
    'free-space',
    'clock',
    'automatic-updates',
    'addresses',
    'built-in',
    'links',
    'disks',
    'fc-ports',
    'other-luns',
    'other-cluster',
    'fence-reachable',
    'kdump',
    'other-pool',
    'drbd-source',
    'other-drbd',
    'nfs-server',
    'service-instance',
    'service-data',
    'kolab',
    'selinux',
  ],
  secrets: ['qdevice-tools', 'built-in', 'gluster-tls'],
  packages: [
    'ha-repositories',
    'gluster-repository',
    'dnf-modules',
    'built-in',
    'disable-lock-daemons',
    'sctp',
    'lock-modules',
    'drbd-module',
    'fence-agents',
    'libvirt',
    'clock',
  ],
  files: [
    'stop-default-cluster',
    // dscreate starts the new instance, so it must run before the systemd drop-in is installed, which requires storage that does not exist yet.
    'service-instance',
    'service-installed',
    'built-in',
    'dlm-fencing',
    'start-timeouts',
    'loopback-hostname',
    'hostnames',
    'cyrus-services',
    'service-addresses',
    'service-paths',
    'disable-sockets',
    'stop-sockets',
    'disable-services',
    'stop-services',
    'data-mount-points',
    'selinux',
    'apparmor',
    'record',
  ],
  network: ['built-in', 'qnetd', 'clock'],
  storage: [
    'drbd-unit',
    'drbd-selinux',
    'watchdog',
    'iscsid',
    'iscsi-portals',
    'iscsi-login',
    'fc-scan',
    'multipathd',
    'luns',
    'drbd-metadata',
    'filesystem',
    'drbd-up',
    'drbd-adjust',
    'drbd-resize',
    'mount-points',
    'mount-bricks',
    'glusterd',
    'mounts',
    'initramfs',
    'record',
  ],
  'shared-storage': [
    'gluster-volumes',
    'drbd-connected',
    'drbd-initial-sync',
    'drbd-promote',
    'lun-filesystem',
    'volume-group',
    'activate-volume-group',
    'sbd-disks',
    'filesystem',
    'nfs-directories',
    'create-data',
    'copy-data',
    'deactivate-volume-group',
    'drbd-demote',
    'record',
  ],
  cluster: [
    'free-addresses',
    'authkeys',
    'migration-login',
    'join-volume-group',
    'qdevice-certificates',
    'kdump',
    'sbd-unit',
    'sctp',
    'data-check',
    'corosync',
    'drbd-reactor',
    'drbd-tiebreaker',
    'corosync-reload',
    'stop-qdevice',
    'qdevice',
    'pacemaker',
    'filesystem-timer',
    'sbd-running',
    'load-cib',
    'record',
  ],
  fencing: ['nodes-online', 'fence-status', 'fence-tests'],
  resources: [
    'free-addresses',
    'end-maintenance',
    'volume-group',
    'activate-volume-group',
    'filesystem',
    'deactivate-volume-group',
    'join-volume-group',
    'cluster-volume-group',
    'resources-running',
    'record',
  ],
  clients: [
    'gluster-mounts',
    'nfs-server',
    'nfs-statd',
    'nfs-idmap',
    'mounts',
    'client-access',
    'create-data',
    'copy-data',
    'data-check',
    'kolab',
    'start-services',
    'service-ready',
    'release-services',
    'services-running',
    'shared-reads',
    'record',
  ],
  verify: [
    'gluster-volumes',
    'iscsi-sessions',
    'quorum',
    'luns',
    'corosync-links',
    'mounts',
    'client-access',
    'nfs-access',
    'shared-reads',
    'lock-wait',
    'sbd-running',
    'drbd-status',
    'drbd-verify',
    'fence-status',
    'kdump',
    'data-check',
    'selinux',
    'postfix-queue',
    'cluster-idle',
    'resources-running',
    'dlm-fencing',
    'sctp',
    'cyrus-services',
    'libvirt',
    'services-running',
    'service-addresses',
    'iscsi-targets',
    'nfs-exports',
    'units-disabled',
    'built-in',
  ],
} as const satisfies Record<Phase, readonly string[]>;

/** The order of the sections on each page of the runbook. */
const PAGE_TOPICS = {
  outside: ['san-arrays', 'nas-filers', 'nfs-servers', 'clients', 'users', 'san-zones'],
  update: ['procedure', 'cluster', 'drbd', 'services', 'gluster'],
  switchover: ['drbd'],
  takeover: ['drbd'],
  power: [
    'procedure',
    'down-clients',
    'down-client-clusters',
    'down-storage-clusters',
    'down-servers',
    'down-devices',
    'start',
    'up-devices',
    'up-servers',
    'up-storage-clusters',
    'up-client-clusters',
    'up-clients',
    'check',
    'cluster',
    'drbd',
    'gluster',
  ],
  'split-brain': ['gluster', 'drbd'],
  teardown: [
    'data',
    'services',
    'nfs-server-mounts',
    'cluster',
    'filer-mounts',
    'drbd',
    'gluster',
    'san',
    'firewall',
    'state',
  ],
} as const;

export type Stage = (typeof STAGES)[Phase][number];
export type Page = keyof typeof PAGE_TOPICS;
export type Topic = (typeof PAGE_TOPICS)[Page][number];

export interface StepPosition {
  readonly phase: Phase;
  readonly stage: Stage;
  /** Orders the steps of one stage, such as mounts by their depth. Steps of equal rank are sorted by title. */
  readonly rank?: number;
}

/** Sorts steps in the order in which they run. */
export function byStepOrder(a: StepPosition, b: StepPosition): number {
  return (
    PHASE_NAMES.indexOf(a.phase) - PHASE_NAMES.indexOf(b.phase) ||
    stageIndex(a) - stageIndex(b) ||
    (a.rank ?? 0) - (b.rank ?? 0)
  );
}

/** True if the step runs before the `built-in` stage of its script. */
export function isBeforeBuiltIn(step: StepPosition): boolean {
  return stageIndex(step) < STAGES[step.phase].findIndex((stage) => stage === 'built-in');
}

/** Sorts the sections of one page. */
export function byTopicOrder(a: SectionPosition, b: SectionPosition): number {
  return indexIn(PAGE_TOPICS[a.page], a.topic, a.page) - indexIn(PAGE_TOPICS[b.page], b.topic, b.page);
}

export interface SectionPosition {
  readonly page: Page;
  readonly topic: Topic;
}

function stageIndex({ phase, stage }: StepPosition): number {
  return indexIn(STAGES[phase], stage, phase);
}

function indexIn(names: readonly string[], name: string, owner: string): number {
  const index = names.indexOf(name);
  if (index === -1) throw new Error(`${name} is not listed in the order of ${owner}.`);
  return index;
}
