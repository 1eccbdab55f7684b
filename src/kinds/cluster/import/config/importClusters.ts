import { isTrue, matchOf, type PacemakerConfig } from '#formats/pacemaker/pacemakerConfig.ts';
import {
  ConfigLimitError,
  formatSourceLocation,
  leaveOut,
  quoted,
  settingOf,
  type Located,
} from '#formats/config/source.ts';
import { BLANK_CLUSTER } from '../../model/blankCluster.ts';
import { Cluster, Member } from '../../index.ts';
import type { Server } from '#kinds/common/index.ts';
import { fencedNodesOf, kindOf, parameterOf, readSeconds } from '#formats/pacemaker/agents.ts';
import { readScore } from '#formats/pacemaker/cib.ts';
import type { ConfigDraft } from '#import/config/configDraft.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';
import { reportConflicts } from '#import/config/reportConflicts.ts';
import { groupClusterFiles, nodeNameOf, type ClusterFiles } from './clusterFiles.ts';
import { corosyncSettingsToCompare, importCorosync, importNodeIds, type ImportedNode } from './importCorosync.ts';
import { importFencing, isSbdProperty } from './importFencing.ts';
import { importResources } from './importResources.ts';
import { importUndefined } from './importUndefined.ts';
import { keepConfiguration } from './keepConfiguration.ts';
import { mergePacemaker, STATUS_PROPERTY } from './mergePacemaker.ts';
import { buildGraph } from './resourceGraph.ts';

/** Corosync supports 32 nodes. The import accepts up to this many, so that no node is lost. */
export const MAX_NODES = 256;

export function importClusters(context: ImportContext): void {
  for (const files of groupClusterFiles(context)) importCluster(context, files);
}

function importCluster(context: ImportContext, files: ClusterFiles): void {
  const { draft, networks } = context;
  const [corosync] = files.corosync;
  const { config, copies } = mergePacemaker(files.pacemaker);
  const at = (corosync ?? config)?.at;
  const candidates = nodesOf(context, files, config);
  if (!at) return;
  if (candidates.size > MAX_NODES)
    throw new ConfigLimitError(at, `The cluster has more than the limit of ${MAX_NODES} nodes.`);
  if (candidates.size === 0) {
    leaveOut(
      draft.report,
      { at, files },
      'This cluster configuration names no node and was not imported. Add corosync.conf, or a line such as "pcs cluster setup NAME NODE1 NODE2".',
    );
    return;
  }
  const name = settingOf(
    [...(config?.properties ?? []), ...(corosync?.settings ?? [])],
    'cluster-name',
    'totem.cluster_name',
  );
  const unknown = [
    'clusterName',
    'ringNetworkIds',
    ...(config ? [] : (['fencing', 'noQuorumPolicy', 'stickiness'] as const)),
  ] as const;
  const cluster = draft.add(
    Cluster,
    { name: name?.value ?? 'Cluster', at },
    { ...BLANK_CLUSTER, ringNetworkIds: [] },
    unknown,
  );
  draft.take(cluster, 'clusterName', name);
  const servers = [...candidates.keys()];
  const members = new Map(
    [...candidates].map(([server, line], index) => [
      server,
      addMember(draft, cluster, server, { at: line.at, nodeId: index + 1 }),
    ]),
  );
  if (corosync) {
    const nodes = corosync.nodes.flatMap((node): ImportedNode[] => {
      const server = context.hosts.find(nodeNameOf(node)?.value ?? '');
      const member = server && members.get(server);
      return server && member ? [{ node, server, member }] : [];
    });
    importCorosync(context, cluster, corosync, nodes);
    reportConflicts(draft, cluster, files.corosync.map(corosyncSettingsToCompare));
    if (config) checkNodeNames(context, cluster, nodes, config);
  }
  if (cluster.ringNetworkIds.length === 0) {
    const ring = networks.link(
      { name: 'ring0', purpose: 'cluster', at },
      servers.map((server) => ({ server, at })),
    );
    draft.assume(cluster, 'ringNetworkIds', [ring.id]);
  }
  if (!config) return;
  importNodeIds(context, members, config.nodes);
  reportConflicts(draft, cluster, copies);
  const scope = importUndefined({ ...context, cluster, servers, config, graph: buildGraph(config), drbd: new Map() });
  importFencing(scope);
  applyProperties(draft, cluster, config);
  importResources(scope);
  const extras = new Set(cluster.extraProperties?.map((one) => one.name));
  keepConfiguration(
    scope,
    (property) => MODELED.test(property) || extras.has(property) || isSbdProperty(scope, property),
  );
  for (const { at: line, kind, id } of config.others)
    draft.report(line, `The ${[kind, id].join(' ').trim()} is kept, but not simulated.`, 'note');
}

/** Adds a node whose id and votes are still unknown. */
export function addMember(
  draft: ConfigDraft,
  cluster: Cluster,
  server: Server,
  { at, nodeId }: Located & { readonly nodeId: number },
): Member {
  const fields = { clusterId: cluster.id, serverId: server.id, nodeId, votes: 1 };
  return draft.add(
    Member,
    { name: server.name, at },
    fields,
    cluster.manager === 'drbd-reactor' ? [] : ['nodeId', 'votes'],
  );
}

/** The cluster's nodes from its node lists or, without a list, from its fence devices, DRBD resources and constraints. */
function nodesOf(
  { hosts, storage }: ImportContext,
  { corosync, pacemaker }: ClusterFiles,
  config: PacemakerConfig | undefined,
): ReadonlyMap<Server, Located> {
  const listed = [
    ...(config?.nodes ?? []).map(({ name, at }) => ({ value: name, at })),
    ...(corosync[0]?.nodes ?? []).flatMap((node) => nodeNameOf(node) ?? []),
  ];
  const isComplete = corosync[0]?.nodes[0] ?? pacemaker.find(({ nodes, mayLackNodes }) => nodes[0] && !mayLackNodes);
  if (isComplete || !config) return new Map(listed.map((node) => [hosts.named(node.value, node.at), node]));
  const primitives = config.resources.filter((resource) => resource.form === 'primitive');
  const names = new Set(primitives.map((one) => kindOf(one) === 'drbd' && parameterOf(one, 'drbd_resource')));
  const servers = [
    ...listed.map(({ value, at }) => hosts.named(value, at)),
    ...pacemaker.flatMap(({ mentionedNodes = [] }) => mentionedNodes.map(({ name, at }) => hosts.named(name, at))),
    ...primitives.flatMap(fencedNodesOf).map(({ name, at }) => hosts.named(name, at)),
    ...(storage.replication()?.resources ?? []).flatMap(({ resource, replicas }) =>
      names.has(resource.resourceName) ? replicas.map(({ server }) => server) : [],
    ),
    ...config.locations.flatMap((location) => {
      const { match, names: nodes } = matchOf(location);
      return match === 'attributes' ? [] : nodes.map((node) => hosts.named(node, location.at));
    }),
  ];
  return new Map(servers.map((server) => [server, config]));
}

function checkNodeNames(
  { draft, hosts }: ImportContext,
  cluster: Cluster,
  nodes: readonly ImportedNode[],
  config: PacemakerConfig,
): void {
  const listed = new Map(nodes.map((node) => [node.server, settingOf(node.node.settings, 'name')]));
  for (const { name, at } of nodes.length === 0 ? [] : config.nodes) {
    const server = hosts.named(name, at);
    const other = listed.get(server);
    if (!listed.has(server)) {
      draft.mistake(
        cluster,
        'common/host-name-differs',
        at,
        `Pacemaker has the node ${quoted(name)}, which is not in the node list at ${formatSourceLocation(nodes[0]?.node.at ?? at)}.`,
      );
    } else if (other && other.value !== name) {
      draft.mistake(
        server,
        'common/host-name-differs',
        other.at,
        `Corosync names the host ${quoted(other.value)}, but Pacemaker names it ${quoted(name)}.`,
      );
    }
  }
}

/** The cluster properties that map to a design field, under both their old and their Pacemaker 3 names. */
const MODELED =
  /^(?:(?:stonith|fencing)[-_]enabled|no[-_]quorum[-_]policy|priority-fencing-delay|default-resource-stickiness)$/;

/** Properties kept in the imported configuration, because the simulation reads them or a bundle would override them. */
const KEPT =
  /^(?:maintenance-mode|symmetric[-_]cluster|placement-strategy|stop-all-resources|(?:stonith|fencing)[-_](?:watchdog-)?timeout)$/;

function applyProperties(
  draft: ConfigDraft,
  cluster: Cluster,
  { properties, resourceDefaults }: PacemakerConfig,
): void {
  const fencing = settingOf(properties, 'stonith-enabled', 'stonith_enabled', 'fencing-enabled');
  if (fencing) draft.set(cluster, 'fencing', isTrue(fencing) ? 'on' : 'off', fencing.at);
  draft.take(cluster, 'noQuorumPolicy', settingOf(properties, 'no-quorum-policy', 'no_quorum_policy'), (value) =>
    value.replace(/^fence$/, 'suicide'),
  );
  draft.take(cluster, 'priorityDelay', settingOf(properties, 'priority-fencing-delay'), readSeconds);
  const stickiness = settingOf(
    [...properties, ...resourceDefaults],
    'resource-stickiness',
    'default-resource-stickiness',
  );
  draft.take(cluster, 'stickiness', stickiness, readScore);
  draft.setOptions(
    cluster,
    'extraProperties',
    properties.filter(({ name }) => ![MODELED, STATUS_PROPERTY, KEPT].some((known) => known.test(name))),
  );
}
