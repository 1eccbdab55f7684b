import { ConfigProblem, requireGrammar, requireNoProblems } from '#bundle/files/configProblem.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { optionsByName } from '#core/model/optionList.ts';
import { isHostName } from '#core/network/isHostName.ts';
import { externalClientsOf, Server } from '#kinds/common/index.ts';
import { isAllowEntry } from '../../model/allowEntry.ts';
import { brickSetsOf, bricksOf, bricksPerSet } from '../../model/brickSets.ts';
import { clientAddresses, sourceAddressesFor } from '../../model/clientAddresses.ts';
import { serversOverBrickLimit } from '../../model/serversOverBrickLimit.ts';
import { Peer, Pool, type Brick, type GlusterVolume } from '../../model/elements.ts';
import { isProbeName } from '../../model/isProbeName.ts';
import { isVolumeName } from '../../model/isVolumeName.ts';
import { volumeOptionProblems } from '../../model/optionSyntax.ts';
import { THIN_ARBITER_PATH, thinArbiterOf } from '../../model/thinArbiter.ts';
import { quorumTypeOf } from '../../simulation/clientQuorum.ts';
import { SERVER_QUORUM_RATIO } from '../../simulation/serverQuorum.ts';
import { isBrickPath } from './brickPlaces.ts';
import { CERTIFICATE_FILES } from './certificates.ts';

/** The setup parameters and expected state of one volume. */
export interface VolumePlan {
  readonly volume: GlusterVolume;
  /** The hosts of the pool. Setup runs on the first. */
  readonly hosts: readonly string[];
  /** The element ids of `hosts`, in the same order. */
  readonly hostIds: readonly ElementId[];
  /** The names or addresses by which the first host probes the others. */
  readonly probes: readonly string[];
  /** The pool-wide percentage of peers that server quorum requires. Undefined leaves it unchanged. */
  readonly serverQuorumRatio: number | undefined;
  /** The `volume create` arguments between the name and the bricks: "replica 3 arbiter 1 transport tcp". */
  readonly layout: string;
  readonly bricks: readonly { readonly brick: Brick; readonly text: string }[];
  /** The thin arbiter as `host:path`, which is the last argument of `volume create`. */
  readonly thinArbiter: string | undefined;
  /** True if bricks of a dispersed set share a server, which `volume create` accepts only with `force`. */
  readonly needsForce: boolean;
  /** Options of the volume, by name. */
  readonly options: Readonly<Record<string, string>>;
  /** The user's extra volume options. They are not verified after setup, because glusterd normalizes their names and values. */
  readonly extraOptions: Readonly<Record<string, string>>;
}

/**
 * Plans a volume.
 *
 * @throws ConfigProblem for what glusterd would reject: an invalid volume, host, brick or client name, or an incomplete
 * set of bricks.
 */
export function planVolume(volume: GlusterVolume, index: DesignIndex): VolumePlan {
  requireGrammar(volume.volumeName, isVolumeName, { elementId: volume.id, field: 'volumeName' });
  requireNoProblems(volumeOptionProblems(volume), { elementId: volume.id, field: 'extraOptions' });
  const extraOptions = optionsByName(volume.extraOptions);
  const hostOf = (serverId: ElementId): string =>
    requireGrammar(index.find(Server, serverId)?.hostName ?? '', isHostName, {
      elementId: serverId,
      field: 'hostName',
    });
  const bricks = bricksOf(index, volume).map((brick) => {
    const path = requireGrammar(brick.path, isBrickPath, { elementId: brick.id, field: 'path' });
    return { brick, text: `${hostOf(brick.serverId)}:${path}` };
  });
  if (bricks.length === 0 || bricks.length % bricksPerSet(volume) !== 0) {
    const sentence = `${volume.name} has ${bricks.length} bricks, which is not a multiple of the set size ${bricksPerSet(volume)}.`;
    throw new ConfigProblem(sentence, volume.id, 'setSize');
  }
  const arbiterId = thinArbiterOf(volume);
  if (volume.form === 'thin-arbiter' && arbiterId === undefined) {
    throw new ConfigProblem(`${volume.name} has no thin arbiter server.`, volume.id, 'thinArbiterId');
  }
  const peers = index.by(Peer, 'poolId', volume.poolId);
  const serverIds = [...new Set([...bricks.map(({ brick }) => brick.serverId), ...peers.map((peer) => peer.serverId)])];
  return {
    volume,
    hosts: serverIds.map(hostOf),
    hostIds: serverIds,
    probes: serverIds
      .slice(1)
      .map(
        (id) =>
          probeNameOf(index.by(Peer, 'serverId', id).find(({ poolId }) => poolId === volume.poolId)) ?? hostOf(id),
      ),
    serverQuorumRatio: serverQuorumRatioOf(volume, index),
    layout: [layoutOf(volume), volume.transport === undefined ? '' : `transport ${volume.transport}`]
      .filter(Boolean)
      .join(' '),
    bricks,
    thinArbiter: arbiterId === undefined ? undefined : `${hostOf(arbiterId)}:${THIN_ARBITER_PATH}`,
    needsForce:
      volume.form === 'disperse' &&
      brickSetsOf(index, volume).some((set) => serversOverBrickLimit(set.bricks, 1).length > 0),
    options: Object.fromEntries(
      Object.entries(optionsOf(volume, index)).filter(([name]) => !Object.hasOwn(extraOptions, name)),
    ),
    extraOptions,
  };
}

/** The pool-wide ratio that the setup of a volume sets, if any. */
export function serverQuorumRatioOf({ poolId, serverQuorum }: GlusterVolume, index: DesignIndex): number | undefined {
  return index.find(Pool, poolId)?.serverQuorumRatio ?? (serverQuorum === 'on' ? SERVER_QUORUM_RATIO : undefined);
}

/** The name used to probe a peer, if it differs from its hostname. */
function probeNameOf(peer: Peer | undefined): string | undefined {
  if (peer?.probeName === undefined) return undefined;
  return requireGrammar(peer.probeName, isProbeName, { elementId: peer.id, field: 'probeName' });
}

/** The layout arguments of `volume create`. Every release accepts `replica 3 arbiter 1`; the newer `replica 2 arbiter 1` is equivalent. */
function layoutOf(volume: GlusterVolume): string {
  switch (volume.form) {
    case 'distribute':
      return '';
    case 'replicate':
      return volume.setSize > 1 ? `replica ${volume.setSize}` : '';
    case 'arbiter':
      return 'replica 3 arbiter 1';
    case 'thin-arbiter':
      return 'replica 2 thin-arbiter 1';
    case 'disperse':
      return `disperse ${volume.setSize} redundancy ${volume.redundancy}`;
  }
}

function optionsOf(volume: GlusterVolume, index: DesignIndex): Record<string, string> {
  const isReplicated = volume.form === 'replicate' || volume.form === 'arbiter';
  const type = quorumTypeOf(volume, bricksPerSet(volume));
  // A replica 2 volume defaults to quorum-type "none". Do not write that default, because it would look like a deliberate choice.
  const saysQuorum = isReplicated && (volume.quorumType !== 'default' || type === 'auto');
  return {
    ...(saysQuorum ? { 'cluster.quorum-type': type } : {}),
    ...(saysQuorum && type === 'fixed'
      ? { 'cluster.quorum-count': String(volume.quorumCount ?? bricksPerSet(volume)) }
      : {}),
    ...(volume.serverQuorum === 'on' ? { 'cluster.server-quorum-type': 'server' } : {}),
    'network.ping-timeout': String(volume.pingTimeout),
    ...(volume.sharding === undefined ? {} : { 'features.shard': volume.sharding }),
    ...healOptions(volume),
    ...accessOptions(volume, index),
  };
}

/** Replicated and dispersed volumes have different self-heal options, and glusterd rejects the other type's option. */
function healOptions({ form, selfHeal, favoriteChild }: GlusterVolume): Record<string, string> {
  if (form === 'distribute') return {};
  if (form === 'disperse') return selfHeal === undefined ? {} : { 'cluster.disperse-self-heal-daemon': selfHeal };
  return {
    ...(selfHeal === undefined ? {} : { 'cluster.self-heal-daemon': selfHeal }),
    ...(favoriteChild === undefined || form === 'thin-arbiter'
      ? {}
      : { 'cluster.favorite-child-policy': favoriteChild }),
  };
}

const TLS_OPTIONS = {
  'client.ssl': 'on',
  'server.ssl': 'on',
  'ssl.own-cert': CERTIFICATE_FILES.certificate,
  'ssl.private-key': CERTIFICATE_FILES.key,
  'ssl.ca-list': CERTIFICATE_FILES.authorities,
};

/**
 * The allowed clients: the specified list, or else the servers that mount the volume. Without any client, it is the pool's own servers,
 * because glusterd has no empty list. Entries are validated here, because glusterd accepts any
 * text.
 */
function accessOptions(volume: GlusterVolume, index: DesignIndex): Record<string, string> {
  const specified = (field: 'allow' | 'reject'): readonly string[] =>
    (volume[field] ?? []).map((entry) => requireGrammar(entry, isAllowEntry, { elementId: volume.id, field }));
  const own = specified('allow').length > 0 ? specified('allow') : clientAddresses(volume, index);
  const external = externalClientsOf(volume, index).filter((entry) => !own.includes(entry));
  const clients = [
    ...own,
    ...external.map((entry) => requireGrammar(entry, isAllowEntry, { elementId: volume.id, field: 'externalClients' })),
  ];
  const peers = (): readonly string[] =>
    index.by(Peer, 'poolId', volume.poolId).flatMap(({ serverId }) => sourceAddressesFor(volume, serverId, index));
  const allow = clients.length > 0 ? clients : ['127.0.0.1', ...peers()];
  const reject = specified('reject');
  return {
    ...(volume.encryption === 'tls' ? TLS_OPTIONS : {}),
    'auth.allow': allow.join(','),
    ...(reject.length > 0 ? { 'auth.reject': reject.join(',') } : {}),
  };
}
