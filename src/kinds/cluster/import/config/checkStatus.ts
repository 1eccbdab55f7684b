import type { AppliedEffect, Effect } from '#core/model/defect.ts';
import type { ElementBase } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { MAX_LISTED, joinFirstNames } from '#core/rules/formatNames.ts';
import type { Located } from '#formats/config/source.ts';
import type { Status } from '#formats/pacemaker/pacemakerConfig.ts';
import type { HostDocument } from '#import/config/documents.ts';
import { PACEMAKER_FORMATS } from '#import/config/pacemakerFormats.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';
import { recordFaults, type Fault } from '#kinds/common/import/config/recordFaults.ts';
import type { Server } from '#kinds/common/index.ts';
import { Cluster, Member } from '../../index.ts';
import { compileCib, type Item } from '../../simulation/scheduler/compileCib.ts';
import { describeFailedAction } from './describeFailedAction.ts';

type StatusDocument = HostDocument<(typeof PACEMAKER_FORMATS)[number]>;
type Described = Pick<Fault, 'ruleId' | 'message' | 'at' | 'effect'>;

/** What the configuration asks for. Without one, the status alone decides. */
interface Intent {
  readonly hasFencing: boolean;
  shouldRun(id: string): boolean;
  shouldBePromoted(id: string): boolean;
}

/** The nodes of a cluster, as one of its statuses and the others show them. */
interface Nodes {
  readonly online: readonly string[];
  /** The nodes that another current status shows as online. */
  readonly onlineElsewhere: ReadonlySet<string>;
  effectOn(type: Effect, names: readonly string[]): AppliedEffect | undefined;
}

/** Records the faults in the status of each cluster. Without a configuration, a node gets the findings. */
export function checkStatus(context: ImportContext): void {
  const { draft, documents, hosts } = context;
  const clusterIds = new Map(draft.all(Member).map(({ serverId, clusterId }) => [serverId, clusterId]));
  const clusters = new Map(draft.all(Cluster).map((cluster) => [cluster.id, cluster]));
  const clusterOf = (document: StatusDocument): Cluster | undefined => {
    const node = firstNodeIn(document);
    const server = node ? hosts.find(node.name) : hosts.findOf(document);
    return clusters.get(clusterIds.get(server?.id ?? '') ?? '') ?? (node ? undefined : draft.all(Cluster)[0]);
  };
  for (const [cluster, group] of groupBy(documents(...PACEMAKER_FORMATS), clusterOf)) {
    for (const { content } of group) if (cluster) checkAgents(context, cluster, content);
    if (!group.some(({ content }) => content.status)) continue;
    const configured = itemsIn(group);
    const withStatus = group.filter(({ content }) => content.status);
    // The status of a CIB repeats that of crm_mon.
    const printed = withStatus.filter(({ format }) => format !== 'cib');
    const shown = printed.length > 0 ? printed : withStatus;
    const names = draft
      .all(Member)
      .flatMap(({ clusterId, serverId }) =>
        clusterId === cluster?.id ? (draft.get(serverId) as Server).hostName : [],
      );
    const effectOn: Nodes['effectOn'] = (type, some) => {
      const elementIds = some.flatMap((name) => hosts.find(name)?.id ?? []);
      return elementIds.length > 0 ? { type, elementIds } : undefined;
    };
    const faults = shown.flatMap((document) => {
      const { status } = document.content;
      const node = firstNodeIn(document);
      const element = (): ElementBase => cluster ?? (node ? hosts.named(node.name, node.at) : hosts.of(document));
      if (!status) return [];
      const others = shown.filter((one) => one !== document && one.content.status?.use !== 'past-faults');
      const nodes = {
        online: document.content.nodes.length > 0 ? onlineIn(document) : names,
        onlineElsewhere: new Set(others.flatMap(onlineIn)),
        effectOn,
      };
      return describeFaults(status, intentOf(document, configured, cluster), nodes).map((one) => ({
        ...one,
        element,
        isSuperseded: status.use === 'past-faults',
      }));
    });
    recordFaults(draft, faults);
  }
}

function onlineIn({ content: { nodes, status } }: StatusDocument): readonly string[] {
  return nodes.flatMap(({ name }) => (status?.offline.some((one) => one.name === name) ? [] : name));
}

/** An effect on resources by their Pacemaker ids, which the rule resolves. */
const stops = (elementIds: readonly string[]): AppliedEffect => ({ type: 'prevents-start', elementIds });

function checkAgents({ draft }: ImportContext, cluster: Cluster, config: StatusDocument['content']): void {
  const ids = new Set(config.resources.map(({ id }) => id));
  for (const { name, value, at } of config.missingAgents?.filter((one) => ids.has(one.name)) ?? []) {
    const message = `pcs reports that the agent ${value} is not installed, so ${name} cannot start on the node where it was created.`;
    draft.fault(cluster, 'cluster/resource-not-running', at, { message, effect: stops([name]) });
  }
}

function firstNodeIn({
  content: { nodes, status },
}: StatusDocument): (Located & { readonly name: string }) | undefined {
  const [action] = status?.faults.actions.filter(({ node }) => node !== '') ?? [];
  return nodes[0] ?? status?.offline[0] ?? (action && { name: action.node, at: action.at });
}

/** The configured resources by the id of each primitive, and whether the primitive is enabled. */
function itemsIn(documents: readonly StatusDocument[]): ReadonlyMap<string, Item & { readonly isEnabled: boolean }> {
  return new Map(
    documents
      .flatMap(({ content }) => compileCib(content).items)
      .flatMap((item) => item.primitiveIds.map((id, at) => [id, { ...item, isEnabled: at < item.enabled }] as const)),
  );
}

function intentOf({ format }: StatusDocument, items: ReturnType<typeof itemsIn>, cluster: Cluster | undefined): Intent {
  // The history in a CIB also has deleted resources, and does not show which ones are promotable.
  const isShown = format !== 'cib';
  return {
    hasFencing: isShown || cluster?.fencing !== 'off',
    shouldRun: (id) => items.get(id)?.isEnabled ?? isShown,
    shouldBePromoted: (id) => {
      const item = items.get(id);
      return item ? item.isEnabled && (item.clone?.promotedMax ?? 0) > 0 : isShown;
    },
  };
}

function describeFaults({ faults, offline }: Status, intent: Intent, nodes: Nodes): readonly Described[] {
  const as = (ruleId: string, { at }: Located, message: string, effect?: Fault['effect']): Described => ({
    ruleId,
    at,
    message,
    effect,
  });
  const { online, onlineElsewhere, effectOn } = nodes;
  const explained = new Set(faults.actions.map(({ resourceId }) => resourceId));
  const stopped = faults.stopped.filter(({ id }) => intent.shouldRun(id));
  const names = [...new Set(stopped.map(({ id }) => id))];
  return [
    ...faults.actions.map((one) => as('cluster/action-failed', one, describeFailedAction(one))),
    ...faults.fencing.map((one) =>
      as(
        'cluster/fencing-failed',
        one,
        `Fencing ${one.node} failed. Pacemaker does not recover the resources of a lost node until it is fenced.`,
        LATER_FENCED.test(one.at.text) ? null : effectOn('prevents-fencing', [one.node]),
      ),
    ),
    ...faults.noQuorum.map((one) =>
      as(
        'cluster/quorum-lost',
        one,
        'The partition that printed this status has no quorum. By default, Pacemaker then stops all its resources.',
        effectOn('starts-blocked', online),
      ),
    ),
    ...offline.map((one) => {
      const state = intent.hasFencing ? one.state : 'offline';
      const effect = onlineElsewhere.has(one.name)
        ? effectOn('starts-disconnected', [one.name, ...online])
        : effectOn(state === 'unclean' ? 'starts-unfenced' : 'starts-down', [one.name]);
      return as('cluster/node-offline', one, `${one.name} ${NODE_STATES[state]}.`, effect);
    }),
    ...faults.failed
      .filter(({ id, isBlocked }) => isBlocked || !explained.has(id))
      .map(({ id, node, isBlocked, at }) => {
        const blocked = isBlocked ? ' It is blocked, so Pacemaker does not start it on another node.' : '';
        return as(
          'cluster/resource-not-running',
          { at },
          `${id} has failed${node && ` on ${node}`}.${blocked}`,
          isBlocked ? stops([id]) : null,
        );
      }),
    ...stopped
      .slice(0, 1)
      .map((one) =>
        as(
          'cluster/resource-not-running',
          one,
          `${joinFirstNames(names, MAX_LISTED)} ${names.length === 1 ? 'runs' : 'run'} on no node.`,
          stops(names),
        ),
      ),
    ...faults.unpromoted
      .filter(({ id }) => intent.shouldBePromoted(id))
      .map((one) => as('cluster/resource-not-running', one, `${one.id} is promoted on no node.`, stops([one.id]))),
  ];
}

const LATER_FENCED = /a later attempt (?:from \S+ )?succeeded/;

const NODE_STATES = {
  offline: 'is offline',
  pending: 'is a Corosync member, but has not joined Pacemaker',
  unclean: 'is unclean: its state is unknown and it has not been fenced, so its resources are not recovered',
} as const;
