import type { SourceLine } from '#core/model/imported.ts';
import { contentLines, lineAt, type Located, type Report, type Section } from '../config/source.ts';

/** The state of one volume on one host, such as `UpToDate`. */
export interface DrbdDiskState extends Located {
  readonly state: string;
  /** Whether the host is diskless by configuration. Undefined if the output does not show it. */
  isClient?: boolean;
}

/** A host in the status of a resource. */
export interface DrbdNodeState extends Located {
  /** The hostname. Undefined for the host that printed the status, and for the peer in DRBD 8. */
  readonly name: string | undefined;
  /** The DRBD role. Undefined for a peer that is not connected. */
  readonly role: 'primary' | 'secondary' | undefined;
}

export interface DrbdNodeStatus extends DrbdNodeState {
  readonly disks: readonly DrbdDiskState[];
  /** The connection state of a peer that is not connected, such as `StandAlone`. */
  readonly disconnection?: string | undefined;
  /** True if a resynchronization is running between this peer and the host that printed the status. */
  readonly isResyncing?: boolean;
}

/** A resource as one host sees it. /proc/drbd has only its minor number. */
export interface DrbdState {
  readonly name: string | undefined;
  readonly minor: number | undefined;
  readonly own: DrbdNodeStatus;
  readonly peers: DrbdNodeStatus[];
  /** Why the host cannot write: `quorum`, or the reason that DRBD gives for suspending I/O. */
  readonly blocked?: (Located & { readonly reason: string }) | undefined;
}

interface Entry extends Located {
  readonly name: string;
  readonly values: Map<string, string>;
  readonly disks: DrbdDiskState[];
  blocked?: DrbdState['blocked'];
}

/** The connection states without a connection to the peer. In DRBD 8, the others also include the replication states. */
const DISCONNECTED =
  /^(?:StandAlone|Connecting|WFConnection|WFReportParams|Unconnected|Disconnecting|Timeout|BrokenPipe|NetworkFailure|ProtocolError|TearDown)$/;
const RESYNCING = /^Sync(?:Source|Target)$/;

/** Reads the output of `drbdadm status` or `drbdsetup status`, with or without `--verbose`. */
export function parseDrbdStatus(section: Section): readonly DrbdState[] {
  const entries: Entry[] = [];
  for (const { text, at, markUsed } of contentLines(section)) {
    const words = text.split(/\s+/);
    if (words[0]?.includes(':') === false) entries.push({ name: words[0], at, values: new Map(), disks: [] });
    const entry = entries.at(-1);
    if (!entry) continue;
    markUsed();
    for (const [key = '', value = ''] of words.map((word) => word.split(':', 2))) addValue(entry, key, value, at);
  }
  const states: DrbdState[] = [];
  // Output that was sent by mail may have lost its indentation, so recognize a resource by its local disk state.
  for (const { name, at, values, disks, blocked } of entries) {
    const node = { name: undefined, role: readRole(values.get('role')), disks, at };
    if (values.has('disk')) {
      states.push({ name, minor: undefined, own: node, peers: [], blocked });
      continue;
    }
    states.at(-1)?.peers.push({
      ...node,
      name: name === 'peer' ? undefined : name,
      disconnection: DISCONNECTED.exec(values.get('connection') ?? '')?.[0],
      isResyncing: values.has('resyncing'),
    });
  }
  return states;
}

function addValue(entry: Entry, key: string, value: string, at: SourceLine): void {
  const disk = entry.disks.at(-1);
  entry.values.set(key === 'replication' && RESYNCING.test(value) ? 'resyncing' : key, value);
  if (key === 'disk' || key === 'peer-disk') entry.disks.push({ state: value, at });
  else if (disk && (key === 'client' || key === 'peer-client')) disk.isClient = value === 'yes';
  else if (key === 'suspended' && value !== 'no') entry.blocked = { reason: value, at };
  else if (key === 'quorum' && value === 'no') entry.blocked ??= { reason: 'quorum', at };
}

/** Reads /proc/drbd, which lists the devices of DRBD 8. */
export function parseProcDrbd(section: Section, report: Report): readonly DrbdState[] {
  const states: DrbdState[] = [];
  for (const { text, at } of contentLines(section)) {
    const [, minor, connection = '', own, peer, ownDisk, peerDisk] =
      /^(\d{1,7}): cs:(\w+) +(?:ro|st):(\w+)\/(\w+)(?: +ds:(\w+)\/(\w+))?/.exec(text) ?? [];
    if (minor === undefined) continue;
    // DRBD 8 has no diskless clients.
    const node = (role: string | undefined, state: string | undefined): DrbdNodeStatus => ({
      name: undefined,
      role: readRole(role),
      disks: state === undefined ? [] : [{ state, isClient: false, at }],
      at,
    });
    const link = { disconnection: DISCONNECTED.exec(connection)?.[0], isResyncing: RESYNCING.test(connection) };
    const peers = [{ ...node(peer, peerDisk), ...link }];
    states.push({ name: undefined, minor: Number(minor), own: node(own, ownDisk), peers });
  }
  if (states.length === 0) report(lineAt(section, 0), '/proc/drbd lists no device. Add the output of drbdadm status.');
  return states;
}

/** True for a disk that has failed or lacks current data. `DUnknown` only follows from a lost connection. */
export function isDegraded({ state, isClient }: DrbdDiskState): boolean {
  return /^(?:Inconsistent|Outdated|Consistent|Failed|Diskless)$/.test(state) && isClient !== true;
}

export function hasFaults({ own, peers, blocked }: DrbdState): boolean {
  return (
    blocked !== undefined ||
    [own, ...peers].some(({ disks, disconnection }) => disconnection !== undefined || disks.some(isDegraded))
  );
}

function readRole(text: string | undefined): DrbdNodeState['role'] {
  return text === 'Primary' ? 'primary' : text === 'Secondary' ? 'secondary' : undefined;
}
