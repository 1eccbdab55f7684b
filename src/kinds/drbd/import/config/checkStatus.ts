import type { AppliedEffect, Effect } from '#core/model/defect.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import {
  isDegraded,
  type DrbdDiskState,
  type DrbdNodeState,
  type DrbdNodeStatus,
  type DrbdState,
} from '#formats/drbd/parseDrbdStatus.ts';
import type { HostDocument } from '#import/config/documents.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';
import { recordFaults, type Fault } from '#kinds/common/import/config/recordFaults.ts';
import type { Server } from '#kinds/common/index.ts';
import { RemoteCopy, type Replica } from '../../model/elements.ts';
import type { ImportedResource } from './importedResource.ts';

/** A status with the resource that it belongs to, if a file defines or mentions it. */
export interface MatchedSighting {
  readonly state: DrbdState;
  readonly document: HostDocument;
  readonly imported: ImportedResource | undefined;
  /** The server of each host in the status, where it is known. */
  readonly servers: ReadonlyMap<DrbdNodeState, Server | undefined>;
}

type Described = Pick<Fault, 'ruleId' | 'message' | 'at' | 'effect'>;

/** What the disk states mean (DRBD 9 User's Guide, Disk States). */
const DISK_STATES: Readonly<Record<string, string>> = {
  Inconsistent: 'Its data is incomplete and unusable until a resynchronization finishes.',
  Outdated: 'It lacks the latest writes, so it cannot be promoted on its own.',
  Consistent: 'DRBD cannot determine whether it has the latest writes until it connects to a peer.',
  Failed: 'Its backing device reported an I/O error.',
  Diskless: 'Its backing device is not attached, or was detached after an I/O error.',
};

const DISK_EFFECTS: Readonly<Record<string, Effect>> = {
  Inconsistent: 'starts-inconsistent',
  Failed: 'starts-down',
  Diskless: 'starts-down',
};

/** Records the lost connections, the degraded disks and the blocked I/O that the status of DRBD shows. */
export function checkStatus(context: ImportContext, sightings: readonly MatchedSighting[]): void {
  const { draft, hosts } = context;
  const viewerOf = (one: MatchedSighting): string => `${keyOf(one)} ${ownName(one) ?? one.document.machine}`;
  // Without a host name, a second status may as well come from the peer.
  const latest = new Map(sightings.map((one) => [viewerOf(one), one]));
  const isCurrent = (one: MatchedSighting): boolean => ownName(one) === undefined || latest.get(viewerOf(one)) === one;
  const faultOf = (sighting: MatchedSighting, fault: Described): Fault => ({
    ...fault,
    element: (): ElementBase => sighting.imported?.resource ?? hosts.of(sighting.document),
    isSuperseded: !isCurrent(sighting),
  });
  const isolated = sightings.filter((one) => isCurrent(one) && isIsolatedPrimary(one));
  // Only verbose output is sure to mark the hosts that are diskless by configuration.
  const clients = new Set(
    sightings.flatMap((one) =>
      [one.state.own, ...one.state.peers].flatMap((node) =>
        node.disks.some(({ isClient }) => isClient) ? nodeKey(one, node) : [],
      ),
    ),
  );
  recordFaults(draft, [
    ...sightings.flatMap((one) => describeFaults(one, clients).map((fault) => faultOf(one, fault))),
    ...[...groupBy(isolated, keyOf).values()].flatMap(([first, second]) => {
      const [a, b] = [ownName(first), second && ownName(second)];
      if (!second || a === undefined || b === undefined) return [];
      const message = `${nameOf(first)} is primary on both ${a} and ${b} without a connection. This is a split brain, and their data diverges.`;
      const effect = effectOn(
        'starts-split',
        [first, second].map((one) => holderOf(one, one.state.own)),
      );
      return faultOf(second, { ruleId: 'drbd/peer-disconnected', message, at: second.state.own.at, effect });
    }),
  ]);
}

const keyOf = ({ imported, state }: MatchedSighting): string => `${imported?.resource.id} ${state.name ?? state.minor}`;

const nameOf = ({ imported, state }: MatchedSighting): string =>
  state.name ?? imported?.resource.resourceName ?? `/dev/drbd${state.minor}`;

const ownName = ({ servers, state, document }: MatchedSighting): string | undefined =>
  servers.get(state.own)?.hostName || document.host;

const nodeKey = (sighting: MatchedSighting, { name }: DrbdNodeState): string =>
  `${keyOf(sighting)} ${name ?? ownName(sighting)}`;

/** The replica or remote copy of a host in a status. Hosts without a name are matched with the remaining replicas by their roles. */
function holderOf({ imported, servers, state }: MatchedSighting, node: DrbdNodeState): ElementBase | undefined {
  const replicas = imported?.replicas ?? [];
  const server = servers.get(node);
  if (server)
    return (
      replicas.find((one) => one.server === server)?.replica ??
      imported?.copies?.find(({ serverId }) => serverId === server.id)
    );
  const nodes = [state.own, ...state.peers].filter((one) => !servers.get(one));
  const left = replicas.flatMap((one) => ([...servers.values()].includes(one.server) ? [] : one.replica));
  const primaryFirst = (a: Pick<DrbdNodeState | Replica, 'role'>, b: typeof a): number =>
    Number(b.role === 'primary') - Number(a.role === 'primary');
  if (nodes.length !== left.length) return undefined;
  return left.toSorted(primaryFirst)[nodes.toSorted(primaryFirst).findIndex((one) => one === node)];
}

/** A remote copy that is cut off or outdated can still take over, with an unknown loss. */
function effectOn(type: Effect, holders: readonly (ElementBase | undefined)[]): AppliedEffect | undefined {
  const copy = holders.find((one) => isA(RemoteCopy, one));
  if (copy) {
    const isUsable = type !== 'starts-down' && type !== 'starts-inconsistent';
    return { type: isUsable ? 'risks-data' : 'prevents-start', elementIds: [copy.id] };
  }
  return holders.every((one) => one !== undefined) ? { type, elementIds: holders.map(({ id }) => id) } : undefined;
}

function isIsolatedPrimary({ state: { own, peers } }: MatchedSighting): boolean {
  return own.role === 'primary' && peers.length > 0 && peers.every(({ disconnection }) => disconnection);
}

function describeFaults(sighting: MatchedSighting, clients: ReadonlySet<string>): readonly Described[] {
  const { state, servers, imported } = sighting;
  const { own, peers, blocked } = state;
  const [name, here] = [nameOf(sighting), ownName(sighting) ?? 'this host'];
  const hostOf = (node: DrbdNodeStatus): string =>
    node === own ? here : (node.name ?? (servers.get(node)?.hostName || `the peer of ${here}`));
  const on = (type: Effect, ...nodes: readonly DrbdNodeState[]): AppliedEffect | undefined =>
    effectOn(
      type,
      nodes.map((node) => holderOf(sighting, node)),
    );
  const describeDisk = (node: DrbdNodeStatus, { state: disk, isClient }: DrbdDiskState): string | undefined => {
    const replica =
      imported?.isDefined && imported.replicas.find(({ server }) => server === servers.get(node))?.replica;
    if (disk === 'Diskless' && replica && replica.role === 'tie-breaker') return undefined;
    if (disk === 'Diskless' && isClient === undefined && clients.has(nodeKey(sighting, node))) return undefined;
    const isResyncing = (node === own ? peers : [node]).some((one) => one.isResyncing);
    const more =
      disk === 'Inconsistent'
        ? ` ${isResyncing ? 'One is in progress.' : 'This status shows none in progress.'}`
        : disk === 'Diskless' && !replica && isClient === undefined
          ? ' This is intended only for a diskless client or tiebreaker.'
          : '';
    return `${name} is ${disk} on ${hostOf(node)}. ${DISK_STATES[disk]}${more}`;
  };
  return [
    ...peers.flatMap((peer) => {
      if (peer.disconnection === undefined) return [];
      const meaning =
        peer.disconnection === 'StandAlone'
          ? 'It does not reconnect by itself. This follows a split brain, a failed authentication or drbdadm disconnect.'
          : 'The peer is down, unreachable or StandAlone.';
      const other = peer.name ?? (servers.get(peer)?.hostName || 'its peer');
      const message = `${name} on ${here} is not connected to ${other} (${peer.disconnection}). ${meaning}`;
      return { ruleId: 'drbd/peer-disconnected', message, at: peer.at, effect: on('starts-disconnected', own, peer) };
    }),
    ...[own, ...peers].flatMap((node) =>
      node.disks.filter(isDegraded).flatMap((disk) => {
        const message = describeDisk(node, disk);
        const effect = on(DISK_EFFECTS[disk.state] ?? 'starts-outdated', node);
        return message === undefined ? [] : { ruleId: 'drbd/disk-not-up-to-date', message, at: disk.at, effect };
      }),
    ),
    ...(blocked ? [blocked] : []).map(({ reason, at }) => ({
      ruleId: 'drbd/io-blocked',
      message:
        reason === 'quorum'
          ? `${name} has no quorum on ${here}, so it cannot be written there.`
          : `${name} has suspended I/O on ${here} (${reason}).`,
      at,
      effect: on('starts-blocked', own),
    })),
  ];
}
