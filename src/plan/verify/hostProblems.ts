import type { ElementId } from '#core/model/element.ts';
import { Address, isBelow } from '#kinds/common/index.ts';
import type { ChangeContext } from '#kinds/contract/kindPlanner.ts';
import { isStandIn } from '../unknownValues.ts';
import type { ClusterServices } from './clusterServices.ts';
import { fieldsOf, itemsOf, type HostItems, type Item } from './hostItems.ts';
import { runningStateOf } from './runningStateOf.ts';
import { POOL, type SystemState } from './systemState.ts';

/** The hosts at one point of a plan, and at its two ends. */
export interface Moment {
  readonly hosts: SystemState;
  readonly cluster: ClusterServices;
  readonly ends: readonly [start: SystemState, target: SystemState];
  /** The virtual IP addresses of both ends. */
  readonly virtualIps: ReadonlySet<string>;
  readonly context: ChangeContext;
  nameOf(hostId: ElementId): string;
}

/** Everything that runs on the hosts and lacks what it needs, as sentences. */
export function hostProblems(moment: Moment): readonly string[] {
  const exported = [...moment.hosts.values()].flatMap((items) => [...itemsOf(items, 'exports')]);
  const own = [...moment.hosts].flatMap(([id, items]) =>
    [...unitProblems(id, items, moment), ...nfsProblems(id, exported, moment)].map(
      (text) => `On ${moment.nameOf(id)}, ${text}.`,
    ),
  );
  return [...own, ...peerProblems(moment)];
}

/** The files that their own program would reject, as sentences. */
export function rejectedFiles(hosts: SystemState, nameOf: Moment['nameOf']): readonly string[] {
  return [...hosts].flatMap(([id, items]) => corosyncProblems(items).map((text) => `On ${nameOf(id)}, ${text}.`));
}

/** A line of a drop-in that keeps its unit from starting without a mount. */
const REQUIRED_MOUNT = /^(?:ConditionPathIsMountPoint=|ExecCondition=\S+systemctl start )(.*)$/gm;

function unitProblems(hostId: ElementId, items: HostItems, { cluster, ends }: Moment): readonly string[] {
  // A new node runs nothing for its cluster until Pacemaker is started there.
  const [wasNode, isNode] = ends.map((end) => itemsOf(end.get(hostId), 'corosync').size > 0);
  const isOutside = isNode && !wasNode && !items.has('unit pacemaker');
  const isMounted = (point: string): boolean => items.has(`mount ${point}`) || cluster.directories.has(point);
  // systemd mounts a bind mount on demand, from the mount that holds its source.
  const canMount = (point: string): boolean => {
    const [source = '', , type] = fieldsOf(items.get(`fstab ${point}`)?.value ?? '');
    return type === 'none'
      ? [...itemsOf(items, 'mount').keys()].some((one) => isBelow(source, one))
      : type !== undefined;
  };
  return [...itemsOf(items, 'file')].flatMap(([path, { value }]) => {
    const unit = /([^/]+)\.service\.d\/quorate-mounts\.conf$/.exec(path)?.[1] ?? '';
    const runs =
      items.has(`unit ${unit}`) || (!isOutside && cluster.units.has(unit) && ends[1].get(hostId)?.has(`file ${path}`));
    const points = [...(runs ? value : '').matchAll(REQUIRED_MOUNT)].map(([, point = '']) => point);
    const isOnDemand = (point: string): boolean => !ends.some((end) => end.get(hostId)?.has(`mount ${point}`));
    return points.flatMap((point) =>
      isMounted(point) || (isOnDemand(point) && canMount(point))
        ? []
        : `${unit} requires a mount at ${point}, and has none`,
    );
  });
}

function nfsProblems(
  hostId: ElementId,
  lines: readonly (readonly [directory: string, line: Item])[],
  { hosts, cluster, virtualIps, context, nameOf }: Moment,
): readonly string[] {
  const ips = [context.before, context.after].flatMap(({ index }) =>
    index.by(Address, 'serverId', hostId).map(({ ip }) => ip),
  );
  const names = [nameOf(hostId), context.after.hostNames.get(hostId)];
  return [...itemsOf(hosts.get(hostId), 'mount')].flatMap(([point, { value }]) => {
    const [, path, address = ''] = /^[^/].*:(\/.*) (\S+)$/.exec(value) ?? [];
    if (path === undefined) return [];
    if (virtualIps.has(address) && !cluster.ips.has(address))
      return `${point} is mounted from ${address}, which no server has`;
    const isExported =
      lines.some(
        ([directory, line]) => isBelow(path, directory) && names.some((name) => line.value.includes(` ${name}(`)),
      ) ||
      cluster.exports.some(
        ({ directory, client }) => isBelow(path, directory) && (!/^[\d.]+$/.test(client) || ips.includes(client)),
      );
    // The exports of NFS-Ganesha, and of a filer that an import has not read, are not known.
    return isExported || lines.length + cluster.exports.length === 0
      ? []
      : `${point} is mounted, but is not exported to this host`;
  });
}

/** Corosync does not start with a second link unless its transport is knet (totem_config_validate). */
function corosyncProblems(items: HostItems): readonly string[] {
  const settings = itemsOf(items, 'corosync');
  const transport = settings.get('totem transport')?.value ?? 'knet';
  const hasSecondLink = [...settings.keys()].some((name) => / ring[1-7]_addr$/.test(name));
  const isRedundantRing = (settings.get('totem rrp_mode')?.value ?? 'none') !== 'none';
  return hasSecondLink && transport !== 'knet' && !isRedundantRing
    ? [`corosync.conf has a second link under ${transport}`]
    : [];
}

/** The servers that hold bricks of a pool must resolve and accept each other. */
function peerProblems({ hosts, ends, context, nameOf }: Moment): readonly string[] {
  const bricks = [...itemsOf(hosts.get(POOL), 'brick').keys()];
  const peers = [context.before, context.after].flatMap((side) =>
    runningStateOf(side).peers.map((peer) => ({
      ...peer,
      ips: side.index.by(Address, 'serverId', peer.serverId).map(({ ip }) => ip),
    })),
  );
  const active = peers.filter(({ serverId, name: probeName }) =>
    [probeName, nameOf(serverId)].map((host) => ` ${host}:`).some((part) => bricks.some((name) => name.includes(part))),
  );
  if (active.length === 0) return [];
  const atEnds = ends.map((end) => listedIn([...end.values()]));
  const others = active
    // No step can enter an address that the import lacks, so the plan asks for that.
    .filter(({ ips }) => !ips.every((ip) => isStandIn(ip, context)))
    .map((other) => ({
      ...other,
      needsName: atEnds.some(({ names }) => names.has(nameOf(other.serverId))),
      needsPort: atEnds.some(({ sources }) => other.ips.some((ip) => sources.has(ip))),
    }));
  return active.flatMap((one) => {
    const { names, sources } = listedIn([hosts.get(one.serverId)]);
    const problems: string[] = [];
    for (const { serverId, poolId, ips, needsName, needsPort } of others) {
      if (one.serverId === serverId || one.poolId !== poolId) continue;
      const [host, peer] = [nameOf(one.serverId), nameOf(serverId)];
      if (needsName && !names.has(peer) && !names.has('all')) problems.push(`${host} cannot resolve its peer ${peer}.`);
      if (needsPort && !sources.has('all') && !ips.some((ip) => sources.has(ip)))
        problems.push(`${host} has no open port for its peer ${peer}.`);
    }
    return problems;
  });
}

/** The words of /etc/hosts, and of the open ports of glusterd, on any of the hosts. */
function listedIn(
  hosts: readonly (HostItems | undefined)[],
): Readonly<Record<'names' | 'sources', ReadonlySet<string>>> {
  const keys = new Set<string>();
  for (const items of hosts) for (const key of items?.keys() ?? []) keys.add(key);
  const [names, sources] = [new Set<string>(), new Set<string>()];
  for (const key of keys) {
    const words = key.startsWith('hosts ') ? names : key.startsWith('port ') && key.includes(' 24007') && sources;
    if (words) for (const word of fieldsOf(key).slice(1)) words.add(word);
  }
  return { names, sources };
}
