import type { SourceLine } from '#core/model/imported.ts';
import type { Located, TextLine } from '../config/source.ts';

/** A row of `gluster volume status`. */
export interface GlusterProcess extends Located {
  readonly kind: 'brick' | 'self-heal' | 'other';
  readonly host: string;
  /** The directory of a brick. Empty for a daemon. */
  readonly path: string;
  isOnline: boolean | undefined;
}

/** The table that `gluster volume status` prints for one volume. */
export interface GlusterVolumeStatus extends Located {
  /** Undefined if the heading was not pasted. */
  readonly name: string | undefined;
  readonly processes: GlusterProcess[];
  /** True if the heading and something after the bricks were read, so that no brick was cut off. */
  isComplete: boolean;
}

/** A brick in `gluster volume heal VOLUME info`, also with `summary` or `split-brain`. */
export interface GlusterHealInfo extends Located {
  readonly host: string;
  readonly path: string;
  /** Why the brick did not respond, such as "Transport endpoint is not connected". */
  error?: string;
  pending?: number;
  splitBrain?: number;
}

/** A peer in `gluster peer status` or `gluster pool list`. */
export interface GlusterPeerStatus extends Located {
  readonly host: string;
  /** The state of its membership, such as "Peer in Cluster" or "Peer Rejected". */
  state?: string;
  isConnected?: boolean;
}

export interface GlusterStatus {
  readonly volumes: GlusterVolumeStatus[];
  readonly heals: GlusterHealInfo[];
  readonly peers: GlusterPeerStatus[];
}

const HEADING = /^Status of volume: (\S+)/;
/** The columns after the name of a process: one or two ports, whether it is online, and its process id. */
const COLUMNS = /\s(?:N\/A|\d+)\s+(?:(?:N\/A|\d+)\s+)?([YN])\s+(?:N\/A|\d+)(?:\s|$)/;
const PROCESS = /^(?:Brick |[A-Z][\w -]{1,30} (?:Daemon|Server) on ?)/;
const BRICK = /^Brick (?:: Brick )?(\S+?):(\/\S*)$/;
const POOL_ROW = /^[\da-f]{8}-[\da-f-]{27} (\S+) (Connected|Disconnected)$/;
const COUNT = /^(?:Total )?Number of entries( in split-brain| in heal pending| possibly healing)?: (\d+|-)/;
const LAYOUT = /^(?:Gluster process |-{10,}$|Number of Peers:|UUID Hostname State$|There are no active volume tasks)/;
/** The most lines over which gluster wraps the name of a process. */
const MAX_WRAPPED = 8;

/** Separates the output of the status commands of gluster from other lines, which are returned as `rest`. */
export function parseGlusterStatus(lines: readonly TextLine[]): {
  readonly status: GlusterStatus;
  readonly rest: readonly TextLine[];
} {
  const status: GlusterStatus = { volumes: [], heals: [], peers: [] };
  const rest: TextLine[] = [];
  const texts = lines.map(({ text }) => text.slice(0, 1_000).replace(/\s+/g, ' '));
  let block: 'info' | 'table' | 'heal' | 'peer' = 'info';
  const addProcess = (process: GlusterProcess): void => {
    if (block !== 'table') status.volumes.push({ name: undefined, processes: [], isComplete: false, at: process.at });
    const table = status.volumes.at(-1);
    table?.processes.push(process);
    if (table?.name !== undefined && process.kind !== 'brick') table.isComplete = true;
    block = 'table';
  };
  /** Reads a line that is not a table row. False if it is not status output. */
  const read = (text: string, at: SourceLine): boolean => {
    const [, name] = HEADING.exec(text) ?? [];
    const [, host, path = ''] = BRICK.exec(text) ?? [];
    const [, peer, connection] = POOL_ROW.exec(text) ?? /^Hostname: (\S+)$/.exec(text) ?? [];
    if (/^Volume Name ?:/.test(text)) block = 'info';
    else if (name !== undefined) {
      status.volumes.push({ name, processes: [], isComplete: false, at });
      block = 'table';
    } else if (host !== undefined && text.startsWith('Brick :'))
      addProcess({ kind: 'brick', host, path, isOnline: undefined, at });
    else if (host !== undefined) {
      status.heals.push({ host, path: path.replace(/(?<=.)\/$/, ''), at });
      block = 'heal';
    } else if (peer !== undefined) {
      status.peers.push({ host: peer, at, ...(connection && { isConnected: connection === 'Connected' }) });
      block = 'peer';
    } else if (LAYOUT.test(text)) return true;
    else if (block === 'table') return readDetail(status.volumes.at(-1), text);
    else if (block === 'heal') return readHeal(status.heals.at(-1), text);
    else if (block === 'peer') return readPeer(status.peers.at(-1), text);
    return block !== 'info';
  };
  let end = 0;
  for (const [index, line] of lines.entries()) {
    const row = index < end ? undefined : readRow(texts.slice(index, index + MAX_WRAPPED), line);
    if (row) {
      addProcess(row.process);
      end = index + row.length;
    }
    if (index < end || read(texts[index] ?? '', line.at)) line.markUsed();
    else rest.push(line);
  }
  return { status, rest };
}

/** Reads the table row that starts at the first of the lines. A long name is wrapped, and the columns follow its last part. */
function readRow(
  texts: readonly string[],
  { at }: Located,
): { readonly process: GlusterProcess; readonly length: number } | undefined {
  if (!PROCESS.test(texts[0] ?? '')) return undefined;
  const last = texts.findIndex((text) => COLUMNS.test(text));
  const columns = COLUMNS.exec(texts[last] ?? '');
  if (!columns) return undefined;
  const parts = [...texts.slice(0, last), texts[last]?.slice(0, columns.index) ?? ''];
  if (parts.slice(1).some((part) => part.includes(' '))) return undefined;
  const name = parts.join('');
  const [, host = name.replace(PROCESS, ''), path = ''] = BRICK.exec(name) ?? [];
  const kind = path === '' ? (name.startsWith('Self-heal') ? 'self-heal' : 'other') : 'brick';
  return { process: { kind, host, path, isOnline: columns[1] === 'Y', at }, length: last + 1 };
}

/** Reads a line of `gluster volume status VOLUME detail`, or of the list of tasks. */
function readDetail(table: GlusterVolumeStatus | undefined, text: string): boolean {
  const [process, [, online]] = [table?.processes.at(-1), /^Online : ([YN])$/.exec(text) ?? []];
  if (process && online) process.isOnline = online === 'Y';
  if (!text.startsWith('Task Status of Volume')) return /^[A-Z][\w -]* :/.test(text);
  if (table?.name !== undefined) table.isComplete = true;
  return true;
}

function readHeal(heal: GlusterHealInfo | undefined, text: string): boolean {
  if (!heal) return false;
  const [, kind, count] = COUNT.exec(text) ?? [];
  if (count !== undefined) {
    if (count === '-') return true;
    if (kind === undefined) heal.pending = Number(count);
    else if (kind === ' in split-brain') heal.splitBrain = Number(count);
  } else if (text.startsWith('Status: ')) {
    if (!text.startsWith('Status: Connected')) heal.error = text.slice('Status: '.length);
  } else if (text.endsWith(' - Is in split-brain')) heal.splitBrain = (heal.splitBrain ?? 0) + 1;
  else return /^(?:\/|<gfid:)/.test(text);
  return true;
}

function readPeer(peer: GlusterPeerStatus | undefined, text: string): boolean {
  const [, state, connection] = /^State: ([^(]+) \((Connected|Disconnected)\)/.exec(text) ?? [];
  if (!peer || state === undefined) return /^(?:Uuid: |Port: |Other names:|[\w.:-]+$)/.test(text);
  peer.state = state;
  peer.isConnected = connection === 'Connected';
  return true;
}
