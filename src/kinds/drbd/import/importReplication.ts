import { DEFAULT_TARGET_OS } from '#core/model/design.ts';
import { createDisjointSets } from '#core/model/disjointSets.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { detailOf, enclosing, type DrawnLink, type DrawnPart } from '#import/exported/drawnTopology.ts';
import type { Storage, TopologyImport } from '#import/exported/topologyImport.ts';
import { defaultGeneration } from '../model/defaultGeneration.ts';
import { Replica, Resource, Volume } from '../model/elements.ts';
import { REMOTE_COPY } from '#kinds/common/index.ts';

interface DrawnReplica {
  readonly part: DrawnPart;
  readonly serverId: ElementId;
  readonly role: Replica['role'];
  /** The backing disk. Absent for a tiebreaker. */
  readonly backingId?: ElementId;
}

/** The disks that replication edges connect. */
interface DrawnVolume {
  readonly resourceName: string | undefined;
  readonly number: number | undefined;
  readonly protocol: Resource['protocol'] | undefined;
  readonly replicas: readonly DrawnReplica[];
}

const LABEL = /^DRBD ([^\s,]+)/;

/** Imports the DRBD resources of an exported diagram from its edges. A label that contradicts the edges is reported. */
export function importReplication(context: TopologyImport): void {
  const volumes = findSets(context).flatMap((links) => readVolume(links, context) ?? []);
  const keyOf = (volume: DrawnVolume): unknown =>
    volume.number === undefined ? volume : `${volume.resourceName ?? ''} ${placementOf(volume)}`;
  const resources = [...groupBy(volumes, keyOf).values()];
  const unnamed = volumes.filter(({ resourceName }) => resourceName === undefined);
  if (groupBy(unnamed, placementOf).size < unnamed.length) {
    context.assume(
      'The graph does not show whether disks that replicate in the same direction are volumes of one DRBD resource. Each became its own resource.',
    );
  }
  const usesReactor = context.parts('cluster').some(({ details }) => details.includes('drbd-reactor'));
  // One version for the whole graph, because its resources can share servers.
  const needsNine = usesReactor || volumes.some(({ replicas }) => replicas.length > 2);
  for (const own of resources) addResource(own, needsNine ? '9' : defaultGeneration(DEFAULT_TARGET_OS), context);

  const replicated = new Set(volumes.flatMap(({ replicas }) => replicas.map(({ part }) => part)));
  for (const part of context.parts('disk').filter((disk) => !replicated.has(disk))) {
    const name = detailOf(part, LABEL);
    if (name !== undefined && !part.details.includes(REMOTE_COPY)) {
      context.builder.report(
        part.place,
        `The disk names DRBD ${name}, but has no replication edge. It was imported as a plain disk.`,
      );
    }
  }
}

function placementOf({ replicas }: DrawnVolume): string {
  return replicas
    .map(({ serverId, role }) => `${serverId}=${role}`)
    .sort()
    .join(' ');
}

function backingOf(
  part: DrawnPart,
  context: TopologyImport,
): { readonly storage: Storage; readonly link?: DrawnLink } | undefined {
  const use = part.role === 'layer' ? context.linksFrom(part, 'use')[0] : undefined;
  const storage = context.storage.get(use?.to ?? part);
  return storage?.form === 'block' && context.serverIdOf(part) !== undefined
    ? { storage, ...(use && { link: use.link }) }
    : undefined;
}

function findSets(context: TopologyImport): (readonly DrawnLink[])[] {
  const { parts, links } = context.topology;
  const keys = new Map(parts.map((part, at) => [part, String(at)]));
  const keyOf = (part: DrawnPart): string => keys.get(part) ?? '';
  const usable = links.filter(
    ({ meaning, from, to }) =>
      meaning === 'replication' &&
      backingOf(from, context) &&
      backingOf(to, context) &&
      context.serverIdOf(from) !== context.serverIdOf(to),
  );
  const { join, find } = createDisjointSets();
  for (const { from, to } of usable) join(keyOf(from), keyOf(to));
  return [...groupBy(usable, ({ from }) => find(keyOf(from))).values()];
}

function readVolume(links: readonly DrawnLink[], context: TopologyImport): DrawnVolume | undefined {
  const { builder } = context;
  const disks = [...new Set(links.flatMap(({ from, to }) => [from, to]))];
  if (new Set(disks.map(context.serverIdOf)).size < disks.length || disks.length > 32) return undefined;
  const targets = new Set(links.filter(({ isTwoWay }) => !isTwoWay).map(({ to }) => to));
  const writers = disks.filter((disk) => !targets.has(disk));
  const isDual = links.some(({ isTwoWay }) => isTwoWay);
  const primaries = isDual && writers.length > 0 ? writers : [writers[0] ?? disks[0]];
  if (!isDual && writers.length !== 1) {
    builder.report(
      links[0]?.place ?? '',
      'The replication edges do not start at a single primary. The first disk was used.',
    );
  }
  const replicas = [
    ...disks.filter((disk) => primaries.includes(disk)),
    ...disks.filter((disk) => !primaries.includes(disk)),
  ].flatMap((part): DrawnReplica[] => {
    const [serverId, backing] = [context.serverIdOf(part), backingOf(part, context)];
    if (serverId === undefined || !backing) return [];
    const isPrimary = primaries.includes(part);
    if (part.details.includes(isPrimary ? 'Secondary' : 'Primary')) {
      builder.report(part.place, 'The role in the row contradicts the replication direction. The direction was used.');
    }
    context.take(part, ...(backing.link ? [backing.link] : []));
    backing.storage.addClient?.(serverId);
    return [{ part, serverId, role: isPrimary ? 'primary' : 'secondary', backingId: backing.storage.id }];
  });
  context.take(...links);
  const tiebreakers = readTiebreakers(replicas, context);
  const texts = [
    ...[...disks, ...tiebreakers.map(({ part }) => part)].flatMap(({ name, details, role }) =>
      role === 'layer' ? [name] : details,
    ),
    ...links.map(({ label }) => label),
  ];
  const [label, ...others] = new Set(texts.flatMap((text) => LABEL.exec(text)?.[1] ?? []));
  if (others.length > 0) {
    builder.report(
      links[0]?.place ?? '',
      `The edge and its disks name different DRBD resources. ${label ?? ''} was used.`,
    );
  }
  const [, resourceName, number] = /^(.{1,200}?)(?:\/(\d{1,4}))?$/.exec(label ?? '') ?? [];
  return {
    resourceName,
    number: number === undefined ? undefined : Number(number),
    protocol: (['A', 'B', 'C'] as const).find((letter) => texts.some((text) => text.endsWith(`protocol ${letter}`))),
    replicas: [...replicas, ...tiebreakers],
  };
}

function readTiebreakers(holders: readonly DrawnReplica[], context: TopologyImport): DrawnReplica[] {
  const serverIds = new Set(holders.map(({ serverId }) => serverId));
  return holders
    .flatMap(({ part }) => context.linksFrom(part, 'line'))
    .flatMap(({ link, to: part }): DrawnReplica[] => {
      const serverId = context.serverIdOf(part);
      const isDiskless = part.role === 'server' || part.details.includes('diskless');
      if (serverId === undefined || serverIds.has(serverId) || serverIds.size >= 32) return [];
      if (!isDiskless || !/^Tie-?breaker$/i.test(link.label)) return [];
      serverIds.add(serverId);
      context.take(link, part);
      return [{ part, serverId, role: 'tie-breaker' }];
    });
}

function addResource(
  volumes: readonly [DrawnVolume, ...DrawnVolume[]],
  generation: Resource['generation'],
  context: TopologyImport,
): void {
  const { builder } = context;
  const [{ replicas, protocol, resourceName }] = volumes;
  const count = builder.all(Resource).length;
  const name = resourceName ?? `r${count}`;
  const idsOf = (...roles: readonly Replica['role'][]): ElementId[] =>
    replicas.filter(({ role }) => roles.includes(role)).map(({ serverId }) => serverId);
  const [serverIds, primaryIds, nodeIds] = [
    idsOf('primary', 'secondary'),
    idsOf('primary'),
    idsOf('primary', 'secondary', 'tie-breaker'),
  ];
  const usesReactor = replicas.some(({ part }) => enclosing(part, 'cluster')?.details.includes('drbd-reactor'));
  context.assume(`DRBD settings that the graph does not show have their defaults, with version ${generation}.`);
  const resourceId = builder.add(Resource, name, {
    resourceName: name,
    generation,
    mode: primaryIds.length > 1 ? 'dual-primary' : 'single-primary',
    protocol: protocol ?? 'C',
    fencing: usesReactor ? 'dont-care' : 'resource-and-stonith',
    quorum: replicas.length > 2 || usesReactor ? 'majority' : 'off',
    onNoQuorum: 'io-error',
    port: 7788 + count,
    networkIds: [context.networks.shared('replication', nodeIds)],
  });
  const firstMinor = builder.all(Volume).length;
  const backings = volumes.flatMap(({ number = 0, replicas: own }, at) => {
    const volumeId = builder.add(Volume, `${name}/${number}`, { resourceId, number, minor: firstMinor + at });
    const storage: Storage = {
      id: volumeId,
      name,
      form: 'block',
      serverIds,
      primaryIds,
      addVolumeGroup: () => builder.update(Volume, volumeId, { volumeGroup: `vg_drbd${firstMinor + at}` }),
    };
    return own.flatMap(({ part, serverId, backingId }) => {
      if (backingId === undefined) return [];
      context.storage.set(part, storage);
      return [{ serverId, disk: { volumeId, backingId } }];
    });
  });
  replicas.forEach(({ part, serverId, role }, nodeId) => {
    const disks = backings.filter((one) => one.serverId === serverId).map(({ disk }) => disk);
    const server = (enclosing(part, 'server') ?? part).name.slice(0, 90);
    builder.add(Replica, `${name} on ${server}`, { resourceId, serverId, nodeId, role, disks });
  });
  context.failoverGroups.push(serverIds);
}
