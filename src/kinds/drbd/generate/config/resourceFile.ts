import type { ConfigLine } from '#bundle/files/configFragment.ts';
import type { ElementId } from '#core/model/element.ts';
import { EXTRA_OPTION_NOTE } from '#core/model/extraOptions.ts';
import { quoteDrbd } from '#formats/drbd/quoteDrbd.ts';
import type { Resource, Volume } from '../../model/elements.ts';
import { pairsOf } from '../../model/pairs.ts';
import { quorumPolicyOf } from '../../model/quorumPolicy.ts';
import { block, line } from './drbdLines.ts';
import { LOCAL_PEERS, FENCE_WRAPPER, stockFenceHandler } from './fenceWrapper.ts';
import { netLines, optionalStatement, peerStatements, sharedPeerStatements } from './netLines.ts';
import type { ReplicaPlan, ResourcePlan } from './planResource.ts';
import { REMOTE_OPTIONS } from '#kinds/drbd/model/remoteCopies.ts';

const SCRIPTS = '/usr/lib/drbd';
const REBOOT = `${SCRIPTS}/notify-emergency-reboot.sh root; echo b > /proc/sysrq-trigger; reboot -f`;

/** Powers off immediately, without syncing the failing disk (proc(5), sysrq-trigger). */
const HALT = 'echo o > /proc/sysrq-trigger; halt -f';

/**
 * The handlers that fence and unfence a peer, halt a server whose disk fails, and reboot a primary that loses a split
 * brain (drbd.conf(5), handlers). The scripts are those that drbd-utils provides for the DRBD version.
 */
function handlerLines(plan: ResourcePlan): readonly ConfigLine[] {
  const { resource } = plan;
  const { onIoError, afterSb1pri, afterSb2pri, rrConflict } = resource;
  const losesPrimary = [afterSb1pri, afterSb2pri].includes('call-pri-lost-after-sb');
  return [
    ...fenceHandlers(plan),
    ...(onIoError === 'call-local-io-error' ? [`local-io-error "${HALT}";`] : []),
    ...(losesPrimary ? [`pri-lost-after-sb "${SCRIPTS}/notify-pri-lost-after-sb.sh root; ${REBOOT}";`] : []),
    ...(rrConflict === 'call-pri-lost' ? [`pri-lost "${SCRIPTS}/notify-pri-lost.sh root; ${REBOOT}";`] : []),
  ].map(line);
}

function fenceHandlers({ resource, replicas, needsFenceWrapper }: ResourcePlan): readonly string[] {
  if (resource.fencing === 'dont-care') return [];
  const remoteIds = replicas.flatMap(({ isRemote, replica }) => (isRemote ? replica.nodeId : []));
  const prefix = remoteIds.length === 0 ? '' : `/${LOCAL_PEERS} ${remoteIds.join()} `;
  return [
    `fence-peer "${prefix}${needsFenceWrapper ? `/${FENCE_WRAPPER}` : stockFenceHandler(resource)}";`,
    resource.generation === '9'
      ? `unfence-peer "${prefix}${SCRIPTS}/crm-unfence-peer.9.sh";`
      : `after-resync-target "${SCRIPTS}/crm-unfence-peer.sh";`,
  ];
}

/** The settings common to all resources (drbd.conf(5), common). */
export function globalCommon(resources: readonly Resource[]): readonly ConfigLine[] {
  const is9 = resources.some((resource) => resource.generation === '9');
  const ids = resources.map((resource) => resource.id);
  const splitBrain = 'split-brain "/usr/lib/drbd/notify-split-brain.sh root";';
  return [
    ...block('global', [line('usage-count no;'), ...(is9 ? [line('udev-always-use-vnr;')] : [])], ...ids),
    ...block(
      'common',
      [
        ...block('handlers', [line(splitBrain)], ...ids),
        ...block('disk', [line('on-io-error detach;')], ...ids),
        ...block('net', sharedPeerStatements(resources).map(line), ...ids),
      ],
      ...ids,
    ),
  ];
}

/**
 * The `.res` file of a resource, in the syntax of its DRBD version (drbd.conf-9.0(5), drbd.conf-8.4(5)). `common` holds
 * the net statements that the common section already contains.
 */
export function resourceFile(plan: ResourcePlan, common: readonly string[]): readonly ConfigLine[] {
  const { resource } = plan;
  const body = resource.generation === '9' ? bodyOf9(plan) : bodyOf84(plan);
  return block(`resource ${plan.name}`, [...settings(plan, common), ...body], resource.id);
}

function settings(plan: ResourcePlan, common: readonly string[]): readonly ConfigLine[] {
  const { resource, replicas, decidesItself } = plan;
  const disks = replicas.filter(({ replica }) => replica.role !== 'tie-breaker').length;
  const own = peerStatements(resource).filter((statement) => !common.includes(statement));
  return [
    ...section('disk', diskLines(resource), resource),
    ...section('net', [...netLines(resource), ...own.map(line)], resource),
    ...section('options', optionLines(resource, disks, decidesItself), resource),
    ...section('handlers', handlerLines(plan), resource),
    ...section('startup', [], resource),
  ];
}

/** A section with the user's extra options. drbdadm rejects duplicates, so an extra option replaces a generated option. */
function section(
  head: NonNullable<Resource['extraOptions']>[number]['section'],
  generated: readonly ConfigLine[],
  { id, generation, extraOptions = [] }: Resource,
): readonly ConfigLine[] {
  const extras = extraOptions.filter((option) => option.section === head);
  const kept = generated.filter(({ text }) => !extras.some(({ name }) => text.startsWith(`${name} `)));
  // DRBD 8.4 rejects a yes or no in quotes.
  const quote = (value: string): string =>
    generation === '8.4' && /^(?:yes|no)$/.test(value) ? value : quoteDrbd(value);
  const added = extras.map(({ name, value }) =>
    line(`${value === '' ? name : `${name} ${quote(value)}`}; # ${EXTRA_OPTION_NOTE}`),
  );
  return block(head, [...kept, ...added], id);
}

function bodyOf9(plan: ResourcePlan): readonly ConfigLine[] {
  return [
    ...plan.volumes.flatMap((volume) => {
      const device = `device /dev/drbd${volume.minor} minor ${volume.minor};`;
      const lines = isInternal(volume, plan) ? [device, 'meta-disk internal;'] : [device];
      return block(
        `volume ${volume.number}`,
        lines.map((text) => line(text)),
        volume.id,
      );
    }),
    ...plan.replicas.flatMap((replica) => onSection(replica, plan)),
    ...connections(plan),
  ];
}

/** True if all replicas use internal metadata for the volume. */
function isInternal(volume: Volume, plan: ResourcePlan): boolean {
  return plan.replicas.every(({ disks }) =>
    disks.every((disk) => disk.volume.id !== volume.id || disk.meta === 'internal'),
  );
}

function onSection(replica: ReplicaPlan, plan: ResourcePlan): readonly ConfigLine[] {
  const [first] = replica.endpoints;
  const own = [
    line(`node-id ${replica.replica.nodeId};`),
    ...(first === undefined ? [] : [line(`address ${first};`)]),
    ...replica.disks.flatMap(({ volume, path, meta }) => {
      const isPlain = path === 'none' || isInternal(volume, plan);
      const lines = [line(`disk ${path};`), ...(isPlain ? [] : [line(`meta-disk ${meta};`)])];
      return block(`volume ${volume.number}`, lines, volume.id);
    }),
  ];
  return block(`on ${replica.host}`, own, replica.replica.id, replica.replica.serverId);
}

/**
 * With one network, a connection mesh. With several networks, each pair of hosts gets one path per network (drbd.conf(5), path).
 *
 * The fence handler only keeps Pacemaker from promoting a peer, so a peer that is never promoted gets no fencing policy. With one,
 * the loss of a tiebreaker would suspend I/O until it is back, and that of a host outside the cluster for 90 s (crm-fence-peer.9.sh).
 */
function connections({ replicas, resource, unpromotedIds }: ResourcePlan): readonly ConfigLine[] {
  const pathsAmong = (some: readonly ReplicaPlan[]): number => Math.min(...some.map((one) => one.endpoints.length));
  const isExempt = ({ replica }: ReplicaPlan): boolean =>
    resource.fencing !== 'dont-care' && unpromotedIds.includes(replica.id);
  if (pathsAmong(replicas) <= 1 && !replicas.some((one) => one.isRemote ?? isExempt(one))) {
    const hosts = replicas.map((replica) => replica.host).join(' ');
    return block('connection-mesh', [line(`hosts ${hosts};`)], resource.id);
  }
  return pairsOf(replicas).flatMap((pair) => {
    const ids: ElementId[] = pair.map(({ replica }) => replica.id);
    const paths = pathsAmong(pair);
    const pathAt = (at: number): readonly ConfigLine[] =>
      block(
        'path',
        pair.map(({ host, endpoints }) => line(`host ${host} address ${endpoints[at] ?? ''};`)),
        ...ids,
      );
    const ends =
      paths <= 1
        ? pair.map(({ host }) => line(`host ${host};`))
        : Array.from({ length: paths }, (_, at) => pathAt(at)).flat();
    const options = pair.some((one) => one.isRemote)
      ? REMOTE_OPTIONS
      : pair.some(isExempt)
        ? { fencing: 'dont-care' }
        : {};
    const net = block(
      'net',
      Object.entries(options).map(([name, value]) => line(`${name} ${value};`)),
      ...ids,
    );
    return block('connection', [...ends, ...net], ...ids);
  });
}

function bodyOf84(plan: ResourcePlan): readonly ConfigLine[] {
  return plan.replicas.flatMap(({ host, replica, endpoints, disks }) => {
    const volumes = disks.flatMap(({ volume, path, meta }) => {
      const device = line(`device /dev/drbd${volume.minor} minor ${volume.minor};`);
      return block(`volume ${volume.number}`, [device, line(`disk ${path};`), line(`meta-disk ${meta};`)], volume.id);
    });
    return block(`on ${host}`, [line(`address ${endpoints[0] ?? ''};`), ...volumes], replica.id, replica.serverId);
  });
}

/**
 * The single disk section of a resource; DRBD 9 rejects a second one. It also holds the resync settings (drbd.conf(5),
 * peer-device-options) and, for DRBD 8.4, the fencing policy.
 */
function diskLines(resource: Resource): readonly ConfigLine[] {
  const { generation, fencing } = resource;
  return [
    ...(generation === '8.4' ? [`fencing ${fencing};`] : []),
    ...optionalStatement('on-io-error', resource.onIoError),
    ...optionalStatement('disk-flushes', resource.diskFlushes),
    ...optionalStatement('md-flushes', resource.mdFlushes),
    ...optionalStatement('disk-timeout', resource.diskTimeout),
    ...optionalStatement('c-plan-ahead', resource.cPlanAhead),
    ...optionalStatement('c-max-rate', resource.cMaxRate),
    ...optionalStatement('resync-rate', resource.resyncRate),
  ].map(line);
}

/**
 * The options section of a resource with `disks` diskful nodes. on-no-data-accessible takes precedence over
 * on-no-quorum, so both get the same value unless specified otherwise; DRBD 8.4 has only the former (drbd.conf(5)). A
 * manager that relies on DRBD quorum needs a returning outdated primary to be demoted, and drbd-reactor warns if that is
 * not set (drbd.conf(5), on-suspended-primary-outdated, since DRBD 9.1.7; drbd-reactor.promoter(5)).
 */
function optionLines(resource: Resource, disks: number, decidesItself: boolean): readonly ConfigLine[] {
  const { generation, onNoQuorum, onNoData, minimumRedundancy, autoPromote = 'no' } = resource;
  const policy = quorumPolicyOf(resource, disks);
  const quorum = [
    `quorum ${policy};`,
    ...optionalStatement('quorum-minimum-redundancy', minimumRedundancy),
    `on-no-quorum ${onNoQuorum};`,
    `on-no-data-accessible ${onNoData ?? onNoQuorum};`,
    ...(decidesItself && resource.release !== '9.0' ? ['on-suspended-primary-outdated force-secondary;'] : []),
  ];
  return [
    ...(generation === '9' ? [`auto-promote ${autoPromote};`] : []),
    ...(policy === 'off' ? optionalStatement('on-no-data-accessible', onNoData) : quorum),
  ].map(line);
}
