import { createDisjointSets } from '#core/model/disjointSets.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { emptyConfig, readAgent, type PacemakerConfig } from '#formats/pacemaker/pacemakerConfig.ts';
import type { Promoter } from '#formats/reactor/parseReactor.ts';
import { leaveOut, quoted, settingOf } from '#formats/config/source.ts';
import { INFINITY, printAgent, singleSet } from '#formats/pacemaker/cib.ts';
import { BLANK_CLUSTER } from '../../model/blankCluster.ts';
import { Cluster } from '../../index.ts';
import type { Server } from '#kinds/common/index.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';
import { reportConflicts, type Copy } from '#import/config/reportConflicts.ts';
import { addMember } from './importClusters.ts';
import { importResources } from './importResources.ts';
import { buildGraph } from './resourceGraph.ts';

/** One promoter as configured on each host, and the servers that run it. */
interface Promoted {
  readonly copies: readonly [Promoter, ...Promoter[]];
  readonly servers: readonly Server[];
  /** The nodes of the promoter's DRBD resource. */
  readonly nodes: readonly Server[];
}

/** Imports drbd-reactor promoters. Promoters whose DRBD resources share a node form one cluster. */
export function importReactor(context: ImportContext): void {
  const { documents, hosts, draft } = context;
  const found = documents('reactor').flatMap((document) =>
    document.content.map((promoter) => ({ promoter, document })),
  );
  const byName = new Map(
    context.storage.replication()?.resources.map((imported) => [imported.resource.resourceName, imported]),
  );
  const sets = createDisjointSets();
  const promoted = [...groupBy(found, ({ promoter }) => promoter.resourceName)].flatMap(
    ([name, [first, ...others]]): Promoted[] => {
      const { preferredNodes, at } = first.promoter;
      const replicas = byName.get(name)?.replicas;
      const named = [
        ...preferredNodes.slice(0, 32),
        ...[first, ...others].flatMap(({ document }) => document.host ?? []),
      ].map((host) => hosts.named(host, at));
      const nodes = replicas?.map(({ server }) => server) ?? [...new Set(named)];
      const diskful =
        replicas?.flatMap(({ replica, server }) => (replica.role === 'tie-breaker' ? [] : [server])) ?? nodes;
      for (const { id } of nodes) sets.join(nodes[0]?.id ?? id, id);
      if (nodes.length === 0)
        leaveOut(
          draft.report,
          first.promoter,
          `No given file names the hosts of ${quoted(name)}, so its promoter was not imported. Add its .res file.`,
        );
      return nodes.length === 0
        ? []
        : [{ copies: [first.promoter, ...others.map(({ promoter }) => promoter)], servers: diskful, nodes }];
    },
  );
  for (const group of groupBy(promoted, ({ nodes }) => sets.find(nodes[0]?.id ?? '')).values()) {
    const [{ settings, at }] = group[0].copies;
    const fields = {
      ...BLANK_CLUSTER,
      ringNetworkIds: [],
      clusterName: 'reactor',
      manager: 'drbd-reactor' as const,
      demoteFailure: 'none' as const,
    };
    const cluster = draft.add(Cluster, { name: 'drbd-reactor', at }, fields);
    draft.take(cluster, 'demoteFailure', settingOf(settings, 'on-drbd-demote-failure'));
    importPolicy(
      context,
      cluster,
      group.map(({ copies }) => copies[0]),
    );
    const servers = [...new Set(group.flatMap(({ nodes }) => nodes))];
    for (const [index, server] of servers.entries()) addMember(draft, cluster, server, { at, nodeId: index + 1 });
    const config = emptyConfig(at);
    const used = new Set<string>();
    for (const one of group) {
      addPromoter(config, one, servers, used);
      reportConflicts(draft, cluster, one.copies.map(copyOf));
      for (const setting of one.copies[0].settings) {
        if (!/^(?:on-drbd-demote-failure|preferred-nodes-policy|stop-services-on-exit)$/.test(setting.name))
          leaveOut(draft.report, setting, `${quoted(setting.name)} was not imported.`);
      }
    }
    importResources({ ...context, cluster, servers, config, graph: buildGraph(config), drbd: new Map() });
  }
}

/** drbd-reactor defaults to the policy `always`, but a design does not. The policy matters only with preferred nodes. */
function importPolicy({ draft }: ImportContext, cluster: Cluster, promoters: readonly Promoter[]): void {
  const [first, ...others] = promoters.flatMap(
    ({ settings, preferredNodes, at }) =>
      settingOf(settings, 'preferred-nodes-policy') ?? (preferredNodes.length > 0 ? [{ value: 'always', at }] : []),
  );
  if (!first) return;
  draft.set(cluster, 'preferredNodesPolicy', first.value, first.at);
  for (const { value, at } of others) {
    if (value !== first.value)
      draft.report(
        at,
        `A cluster has one preferred-nodes-policy in a design. This promoter was imported with ${quoted(first.value)}.`,
      );
  }
}

/** Imports a promoter like a Pacemaker group that is colocated with a promoted DRBD resource. */
function addPromoter(
  config: PacemakerConfig,
  { copies: [promoter], servers }: Promoted,
  members: readonly Server[],
  used: Set<string>,
): void {
  const { resourceName: name, at, preferredNodes } = promoter;
  const [data, clone, group] = [`${name} data`, `${name} clone`, `${name} group`];

  const start = promoter.start.map((item) => (used.has(item.id) ? { ...item, id: `${item.id} (${name})` } : item));
  const parameters = [{ name: 'drbd_resource', value: name, at }];
  config.resources.push(
    { form: 'primitive', id: data, agent: readAgent('ocf:linbit:drbd', at), parameters, meta: [], operations: [], at },
    { form: 'clone', id: clone, memberIds: [data], meta: [{ name: 'promotable', value: 'true', at }], at },
    { form: 'group', id: group, memberIds: start.map(({ id }) => id), meta: [], at },
  );
  for (const item of start) {
    config.resources.push(item);
    used.add(item.id);
  }
  config.constraints.push({
    id: '',
    type: 'colocation',
    score: INFINITY,
    sets: [singleSet(group, undefined), singleSet(clone, 'Promoted')],
    at,
  });
  const location = { id: '', resourceId: group, at };
  for (const server of members)
    if (!servers.includes(server)) config.locations.push({ ...location, score: -INFINITY, node: server.name });
  for (const [rank, node] of preferredNodes.slice(0, 32).entries())
    config.locations.push({ ...location, score: 100 - rank, node });
}

function copyOf({ at, resourceName, start, settings, preferredNodes }: Promoter): Copy {
  const items = start.map(({ agent, parameters, at: line }, index) => ({
    name: `start item ${index + 1} of ${resourceName}`,
    value: [printAgent(agent), ...parameters.map(({ name, value }) => `${name}=${value}`)].join(' '),
    at: line,
  }));
  return { at, facts: [...settings, ...items, { name: 'preferred-nodes', value: preferredNodes.join(' '), at }] };
}
