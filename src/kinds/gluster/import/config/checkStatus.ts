import type { ElementBase } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { quoted, type Located } from '#formats/config/source.ts';
import type { GlusterStatus, GlusterVolumeStatus } from '#formats/gluster/parseGlusterStatus.ts';
import type { HostDocument } from '#import/config/documents.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';
import { recordFaults, type Fault } from '#kinds/common/import/config/recordFaults.ts';
import { Brick, GlusterVolume } from '../../index.ts';

type BrickName = Located & { readonly host: string; readonly path: string };

/** What one status shows about one object. Without a message, the object is healthy. */
interface Observation extends Omit<Fault, 'message'> {
  readonly subject: string;
  readonly message: string | undefined;
}

interface Scope extends ImportContext {
  readonly document: HostDocument;
  readonly bricksByVolume: ReadonlyMap<string | undefined, readonly Brick[]>;
  findBrick(name: BrickName): Brick | undefined;
}

/** Records the offline bricks, the disconnected peers and the incomplete heals that the status commands of gluster show. */
export function checkStatus(context: ImportContext): void {
  const { draft, documents, hosts } = context;
  const bricks = new Map(draft.all(Brick).map((brick) => [`${brick.serverId} ${brick.path}`, brick]));
  const names = new Map(draft.all(GlusterVolume).map(({ id, volumeName }) => [id, volumeName]));
  const bricksByVolume = groupBy(draft.all(Brick), ({ volumeId }) => names.get(volumeId));
  const findBrick = ({ host, path }: BrickName): Brick | undefined => bricks.get(`${hosts.find(host)?.id} ${path}`);
  const observations = documents('gluster-text').flatMap((document) => {
    const { status } = document.content;
    const scope = { ...context, document, bricksByVolume, findBrick };
    const first = status.volumes[0] ?? status.heals[0] ?? status.peers[0];
    if (first && bricks.size === 0)
      draft.report(
        first.at,
        'The status of GlusterFS does not include its configuration. Add the output of gluster volume info.',
      );
    return [
      ...status.volumes.flatMap((table) => [...processesOf(scope, table), ...missingBricks(scope, table)]),
      ...healsOf(scope, status),
      ...peersOf(scope, status),
    ].map((one) => ({ ...one, subject: `${document.machine} ${one.ruleId} ${one.subject}` }));
  });
  const latest = new Map(observations.map((one) => [one.subject, one]));
  recordFaults(
    draft,
    observations.flatMap((one) =>
      one.message === undefined ? [] : { ...one, message: one.message, isSuperseded: latest.get(one.subject) !== one },
    ),
  );
}

/** The brick, or its server if no file describes the volume. gluster prints `localhost` for the host on which it runs. */
function elementOf({ hosts, document, findBrick }: Scope, name: BrickName): () => ElementBase {
  return () => findBrick(name) ?? (name.host === 'localhost' ? hosts.of(document) : hosts.named(name.host, name.at));
}

function processesOf(scope: Scope, { name, processes }: GlusterVolumeStatus): readonly Observation[] {
  const volume = name === undefined ? '' : ` of ${name}`;
  return processes.flatMap((process) => {
    const { kind, host, path, isOnline, at } = process;
    if (kind === 'other') return [];
    const where = host === 'localhost' ? (scope.document.host ?? host) : host;
    const [ruleId, message] =
      kind === 'brick'
        ? ['gluster/brick-offline', `The brick ${host}:${path}${volume} is offline.`]
        : ['gluster/heal-incomplete', `The self-heal daemon on ${where} is offline.`];
    const element = elementOf(scope, process);
    return { ruleId, subject: `${host}:${path}`, message: isOnline === false ? message : undefined, at, element };
  });
}

/** `gluster volume status` omits the bricks of a peer that it cannot reach. */
function missingBricks(scope: Scope, { name, processes, isComplete, at }: GlusterVolumeStatus): readonly Observation[] {
  const listed = new Set(processes.filter(({ kind }) => kind === 'brick').map((one) => scope.findBrick(one)));
  if (!isComplete || listed.size === 0 || listed.has(undefined)) return [];
  const volumeIds = new Set([...listed].map((brick) => brick?.volumeId));
  return (scope.bricksByVolume.get(name) ?? [])
    .filter((brick) => !listed.has(brick) && volumeIds.has(brick.volumeId))
    .map((brick) => {
      const subject = `${scope.draft.get(brick.serverId)?.name}:${brick.path}`;
      const message = `The status of ${name} does not list the brick ${subject}, so glusterd on its server is stopped or unreachable.`;
      return { ruleId: 'gluster/brick-offline', subject, message, at, element: () => brick };
    });
}

function healsOf(scope: Scope, { heals, volumes }: GlusterStatus): readonly Observation[] {
  const entries = (count: number): string => (count === 1 ? '1 entry' : `${count} entries`);
  const offline = new Set(
    volumes.flatMap(({ processes }) => processes.flatMap((one) => (one.isOnline ? [] : `${one.host}:${one.path}`))),
  );
  return heals.flatMap((heal) => {
    const { error, pending, splitBrain, at } = heal;
    const brick = `${heal.host}:${heal.path}`;
    const observe = (ruleId: string, isFaulty: boolean, message: string): Observation => ({
      ruleId,
      subject: `heal ${brick}`,
      message: isFaulty ? message : undefined,
      at,
      element: elementOf(scope, heal),
    });
    const counted = (ruleId: string, count: number | undefined, state: string): readonly Observation[] =>
      count === undefined ? [] : [observe(ruleId, count > 0, `The brick ${brick} has ${entries(count)} ${state}.`)];
    return [
      observe(
        'gluster/brick-offline',
        error !== undefined && !offline.has(brick),
        `The brick ${brick} is unreachable: ${quoted(error ?? '')}.`,
      ),
      ...counted('gluster/split-brain', splitBrain, 'in split-brain'),
      ...counted('gluster/heal-incomplete', pending && Math.max(0, pending - (splitBrain ?? 0)), 'to heal'),
    ];
  });
}

function peersOf(scope: Scope, { peers }: GlusterStatus): readonly Observation[] {
  const viewer = scope.document.host;
  const countLost = (some: GlusterStatus['peers']): number =>
    some.filter(({ isConnected }) => isConnected === false).length;
  // If the peer has lost fewer peers than the viewer, it is the viewer that is cut off.
  const isOutvoted = (host: string): boolean =>
    scope
      .documents('gluster-text')
      .some(
        (other) =>
          other.host !== undefined &&
          scope.hosts.findOf(other) === scope.hosts.find(host) &&
          other.content.status.peers.length > 0 &&
          countLost(other.content.status.peers) < countLost(peers),
      );
  return peers.map(({ host, state = 'Peer in Cluster', isConnected, at }) => {
    const message =
      state === 'Peer Rejected'
        ? `The peer ${host} is rejected, because its volume configuration differs from that of ${viewer ?? 'the pool'}.`
        : isConnected === false
          ? `The peer ${host} is disconnected${viewer === undefined ? '' : ` from ${viewer}`}.`
          : state === 'Peer in Cluster'
            ? undefined
            : `The peer ${host} has not joined the pool. Its state is ${quoted(state)}.`;
    const element = elementOf(scope, { host, path: '', at });
    return {
      ruleId: 'gluster/peer-disconnected',
      subject: host,
      message,
      at,
      element,
      effect: message !== undefined && isOutvoted(host) ? null : undefined,
    };
  });
}
