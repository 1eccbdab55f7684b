import type { Agent } from './cib.ts';

/** What the tools look up in the metadata of an installed agent. */
export interface KnownAgent {
  readonly agent: Agent;
  readonly required: readonly string[];
  /** The operations that it suggests, in the syntax of pcs. */
  readonly operations: string;
}

/** The times in seconds, the required parameters, and any further operations. */
type Row = readonly [start: number, stop: number, interval: number, monitor: number, required?: string, more?: string];

const promotion = (seconds: number): string =>
  `promote timeout=${seconds}s demote timeout=${seconds}s notify timeout=90s`;
const migration = (from: number): string => `migrate_from timeout=${from}s migrate_to timeout=120s`;
const roleMonitor = (role: string, interval: number, timeout: number): string =>
  `monitor interval=${interval}s timeout=${timeout}s role=${role}`;

/** From resource-agents 4.12, Pacemaker 2.1, drbd-utils 9.22 and GlusterFS 10. An interval of 0 means that only the roles are monitored. */
const PROVIDERS: Readonly<Record<string, Readonly<Record<string, Row>>>> = {
  heartbeat: {
    anything: [20, 20, 10, 20, 'binfile'],
    apache: [40, 60, 10, 20],
    clvm: [90, 90, 30, 90],
    CTDB: [90, 100, 10, 20],
    docker: [90, 90, 30, 30, 'image'],
    dovecot: [20, 20, 60, 20],
    Dummy: [20, 20, 10, 20],
    ethmonitor: [60, 20, 10, 60, 'interface'],
    // Whether fsid is required depends on the version.
    exportfs: [40, 120, 10, 20, 'clientspec directory'],
    Filesystem: [60, 60, 20, 40, 'device directory fstype'],
    IPaddr: [20, 20, 5, 20, 'ip'],
    IPaddr2: [20, 20, 10, 20, 'ip'],
    IPsrcaddr: [20, 20, 10, 20, 'ipaddress'],
    IPv6addr: [15, 15, 15, 15, 'ipv6addr'],
    iscsi: [120, 120, 120, 30, 'portal target'],
    iSCSILogicalUnit: [10, 10, 10, 10, 'target_iqn lun path'],
    iSCSITarget: [10, 10, 10, 10, 'iqn'],
    LVM: [30, 30, 10, 30, 'volgrpname'],
    'LVM-activate': [90, 90, 30, 90, 'vgname vg_access_mode'],
    lvmlockd: [90, 90, 30, 90],
    MailTo: [10, 10, 10, 10, 'email'],
    mdraid: [20, 20, 10, 20, 'mdadm_conf md_dev'],
    mysql: [
      120,
      120,
      20,
      30,
      '',
      `${roleMonitor('Promoted', 10, 30)} ${roleMonitor('Unpromoted', 30, 30)} ${promotion(120)}`,
    ],
    nfsnotify: [90, 90, 30, 90],
    nfsserver: [40, 20, 10, 20],
    nginx: [40, 60, 10, 30],
    pgsql: [120, 120, 30, 30, '', `${roleMonitor('Promoted', 29, 30)} ${promotion(120)}`],
    podman: [90, 90, 30, 30, 'image'],
    portblock: [20, 20, 10, 10, 'protocol portno action'],
    postfix: [20, 20, 60, 20],
    Raid1: [20, 20, 10, 20, 'raidconf raiddev'],
    Route: [20, 20, 10, 20, 'destination'],
    slapd: [20, 20, 60, 20],
    symlink: [15, 15, 60, 15, 'link target'],
    VirtualDomain: [90, 90, 10, 30, 'config', migration(60)],
    Xen: [60, 40, 10, 30, 'xmfile', migration(120)],
  },
  pacemaker: {
    attribute: [20, 20, 10, 20],
    controld: [90, 100, 10, 20],
    HealthCPU: [10, 10, 10, 10],
    HealthIOWait: [10, 10, 10, 10],
    HealthSMART: [10, 10, 10, 10],
    ifspeed: [30, 30, 10, 30],
    o2cb: [90, 100, 60, 20],
    ping: [60, 20, 10, 60, 'host_list'],
    remote: [60, 60, 60, 30],
  },
  linbit: {
    drbd: [
      240,
      100,
      0,
      0,
      'drbd_resource',
      `${roleMonitor('Unpromoted', 20, 20)} ${roleMonitor('Promoted', 10, 20)} ${promotion(90)}`,
    ],
    'drbd-attr': [20, 20, 60, 20],
  },
  glusterfs: { glusterd: [20, 20, 10, 20], volume: [20, 20, 10, 20, 'volname'] },
};

/** Pacemaker makes up the metadata of these standards. */
const STANDARDS: ReadonlyMap<string, Row> = new Map([
  ['systemd', [100, 100, 60, 100]],
  ['lsb', [15, 15, 15, 15]],
]);

function describe(agent: Agent, [start, stop, interval, timeout, required = '', more = '']: Row): KnownAgent {
  const monitor = interval > 0 ? `monitor interval=${interval}s timeout=${timeout}s` : '';
  return {
    agent,
    required: required.match(/\w+/g) ?? [],
    operations: `start timeout=${start}s stop timeout=${stop}s ${monitor} ${more}`,
  };
}

/** The OCF agents by their name in lower case, because pcs ignores the case of a short name. */
export const OCF_AGENTS: ReadonlyMap<string, KnownAgent> = new Map(
  Object.entries(PROVIDERS).flatMap(([provider, rows]) =>
    Object.entries(rows).map(([type, row]) => [type.toLowerCase(), describe({ standard: 'ocf', provider, type }, row)]),
  ),
);

/** Undefined for any other agent, also for one of the same name from another provider. */
export function knownAgent(agent: Agent): KnownAgent | undefined {
  const row = STANDARDS.get(agent.standard);
  if (row) return describe(agent, row);
  const known = OCF_AGENTS.get(agent.type.toLowerCase());
  return known?.agent.type === agent.type && known.agent.provider === agent.provider ? known : undefined;
}
