import { createDisjointSets } from '#core/model/disjointSets.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { enclosing, type DrawnPart } from '#import/exported/drawnTopology.ts';
import { checkStandbys, drawnAddresses } from '#import/exported/drawnValues.ts';
import type { TopologyImport } from '#import/exported/topologyImport.ts';
import {
  Filesystem,
  isClusterFilesystem,
  FloatingAddress,
  Mount,
  Service,
  candidateServersOf,
  drawnFailover,
} from '#kinds/common/index.ts';
import { Cluster, QuorumDevice } from '../model/elements.ts';
import { addCluster } from './addCluster.ts';

/** Imports the clusters of an exported diagram, with their virtual IP addresses and quorum devices. */
export function importClusters(context: TopologyImport): void {
  const { builder } = context;
  if (context.parts('cluster').length === 0) context.hiddenLayers.add('clusters');
  const framed = new Map<DrawnPart | undefined, ElementId>();
  const members = new Map<ElementId, readonly ElementId[]>();
  for (const { frame, serverIds } of findMembers(context)) {
    const manager = frame?.details.includes('drbd-reactor')
      ? 'drbd-reactor'
      : frame?.details.includes('Pacemaker')
        ? 'pacemaker'
        : undefined;
    context.networks.shared('client', serverIds);
    if (manager !== 'drbd-reactor') context.networks.shared('cluster', serverIds);
    const clusterId = addCluster(builder, { name: frame?.name ?? 'cluster', serverIds, manager });
    if (frame) {
      context.take(frame);
      context.represent(frame, clusterId);
      framed.set(frame, clusterId);
    }
    members.set(clusterId, serverIds);
    for (const id of serverIds) context.clusterIds.set(id, clusterId);
  }
  const clusterOf = (part: DrawnPart): ElementId | undefined =>
    framed.get(part) ??
    context.clusterIds.get(context.serverIdOf(part) ?? '') ??
    framed.get(enclosing(part, 'cluster'));
  const clusters = { clusterOf, members, onlyId: members.size === 1 ? [...members.keys()][0] : undefined };
  for (const part of context.parts('address')) importAddress(part, clusters, context);
  for (const part of context.parts('quorum')) importQuorumDevice(part, clusters, context);
  const locking = new Set(builder.all(Filesystem).flatMap((one) => (isClusterFilesystem(one) ? [one.id] : [])));
  for (const { sourceId = '', serverId } of builder.all(Mount)) {
    const clusterId = locking.has(sourceId) ? context.clusterIds.get(serverId) : undefined;
    if (clusterId !== undefined) builder.update(Cluster, clusterId, { noQuorumPolicy: 'freeze' });
  }
}

interface Clusters {
  clusterOf(part: DrawnPart): ElementId | undefined;
  readonly members: ReadonlyMap<ElementId, readonly ElementId[]>;
  readonly onlyId: ElementId | undefined;
}

/** A server outside any frame joins the servers that it shares a resource with, because frames can be hidden. */
function findMembers(
  context: TopologyImport,
): { readonly frame: DrawnPart | undefined; readonly serverIds: ElementId[] }[] {
  const { join, find } = createDisjointSets();
  for (const group of context.failoverGroups) for (const id of group) join(group[0] ?? id, id);
  const needsCluster = new Set(context.topology.mayHaveClusters ? context.failoverGroups.flat() : []);
  // Frames cannot overlap, so a member in a pool or shared rack is drawn outside the cluster frame. Its fence device stays inside.
  const fencedBy = new Map(
    context
      .parts('fence')
      .flatMap((device) =>
        context.linksFrom(device, 'use').map(({ to }) => [to, enclosing(device, 'cluster')] as const),
      ),
  );
  // It can also have a line from that frame, which may end at its location.
  const lines = context.parts('cluster').flatMap((frame) =>
    context
      .linksFrom(frame, 'line')
      .filter(({ link }) => link.label === 'member')
      .map((line) => ({ ...line, frame })),
  );
  context.take(...lines.map(({ link }) => link));
  const linked = new Map(lines.map(({ to, frame }) => [to, frame]));
  const frameOf = (part: DrawnPart): DrawnPart | undefined =>
    enclosing(part, 'cluster') ??
    [part, ...part.within].flatMap((one) => linked.get(one) ?? [])[0] ??
    fencedBy.get(part);
  const servers = context.parts('server').flatMap((part) => {
    const id = context.idOf(part);
    return id === undefined ? [] : [{ id, part, frame: frameOf(part) }];
  });
  const frames = new Map(servers.flatMap(({ id, frame }) => (frame ? [[find(id), frame] as const] : [])));
  const members = servers.filter(({ id, frame }) => frame !== undefined || needsCluster.has(id));
  return [...groupBy(members, ({ id, frame }) => frame ?? frames.get(find(id)) ?? find(id))].map(([key, own]) => {
    const frame = typeof key === 'string' ? undefined : key;
    for (const { part } of own.filter((server) => server.frame !== frame)) {
      const message = `The server is outside the frame of ${frame?.name ?? ''}, but shares a resource with it. It was added to that cluster.`;
      context.builder.report(part.place, message);
    }
    return { frame, serverIds: own.map(({ id }) => id) };
  });
}

function importAddress(part: DrawnPart, { clusterOf, members, onlyId }: Clusters, context: TopologyImport): void {
  const users = [...context.builder.all(Mount), ...context.builder.all(Service)];
  const use = context.linksFrom(part, 'use').find(({ to }) => users.some(({ id }) => id === context.idOf(to)));
  const drawn = users.find(({ id }) => id === context.idOf(use?.to));
  const clusterId = clusterOf(part) ?? context.clusterIds.get(drawn?.serverId ?? '') ?? onlyId;
  const hostId = context.serverIdOf(part);
  const other = drawn ?? users.find((one) => one.serverId === hostId && 'failoverBy' in one);
  const needsCluster = !drawnFailover(part).failoverBy && !(other && 'failoverBy' in other);
  if (clusterId === undefined && needsCluster) return;
  const serverIds = members.get(clusterId ?? '') ?? (other ? candidateServersOf(other) : []);
  const floating = users.filter(
    ({ serverId, standbyIds }) =>
      standbyIds.length > 0 && (hostId === undefined ? serverIds.includes(serverId) : serverId === hostId),
  );
  const follows = drawn ?? floating[0];
  if (use) context.take(use.link);
  else if (follows)
    context.builder.report(
      part.place,
      `The graph does not show what the address moves with. ${follows.name} was assumed.`,
    );
  if (follows) checkStandbys(part, follows, context);
  const ip = isIpAddress(part.name) ? part.name : '';
  const networkId =
    drawnAddresses(part, context)[0]?.networkId ?? context.networks.around({ ip, purpose: 'client' }, serverIds);
  context.add(FloatingAddress, part, {
    ...(clusterId !== undefined && { clusterId }),
    networkId,
    ip,
    ...drawnFailover(part),
    ...(follows && { followsId: follows.id }),
  });
}

function importQuorumDevice(part: DrawnPart, { clusterOf, members, onlyId }: Clusters, context: TopologyImport): void {
  const votes = context.linksFrom(part, 'use');
  const [drawnId] = votes.flatMap(({ to }) => clusterOf(to) ?? []);
  const [serverId, clusterId] = [context.serverIdOf(part), drawnId ?? onlyId];
  if (serverId === undefined || clusterId === undefined) return;
  if (drawnId === undefined)
    context.builder.report(part.place, 'No edge shows which cluster it votes in. The only cluster was assumed.');
  context.take(...votes.filter(({ to }) => clusterOf(to) === clusterId).map(({ link }) => link));
  context.networks.shared('client', [serverId, ...(members.get(clusterId) ?? [])]);
  context.add(QuorumDevice, part, { clusterId, serverId, algorithm: part.details.includes('lms') ? 'lms' : 'ffsplit' });
}
