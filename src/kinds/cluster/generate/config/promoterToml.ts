import type { ConfigLine } from '#bundle/files/configFragment.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import { quoteShell } from '#formats/shell.ts';
import { quoteToml, quoteTomlKey } from '#formats/toml.ts';
import type { Cluster } from '../../model/elements.ts';
import type { StartList } from '../../model/startLists.ts';
import { agentName } from './agentName.ts';

/**
 * The drbd-reactor promoter snippet for one DRBD resource, identical on all servers that can promote it
 * (drbd-reactor.promoter(5), drbd-reactor.toml(5)). Filesystems use the agent instead of mount units, because the agent
 * can also unmount a busy filesystem (promoter.md, HA involving File System Mount Points).
 */
export function promoterToml(
  { data, units, serverIds, prefersFirst }: StartList,
  cluster: Cluster,
  hostOf: (serverId: string) => string,
): readonly ConfigLine[] {
  const name = drbdNameOf(data);
  const preferred = [
    `preferred-nodes = [${serverIds.map((id) => quoteToml(hostOf(id))).join(', ')}]`,
    `preferred-nodes-policy = ${quoteToml(cluster.preferredNodesPolicy ?? 'start-only')}`,
  ];
  const plain = (text: string, ...elementIds: string[]): ConfigLine => ({
    text,
    elementIds: elementIds.length > 0 ? elementIds : data.elementIds,
  });
  return [
    plain('# drbd-reactor starts these items in order on the node where it promotes the resource.'),
    plain('[[promoter]]'),
    plain(`[promoter.resources.${quoteTomlKey(name)}]`),
    plain('start = ['),
    ...startItems(units.flatMap(({ resources }) => resources)),
    plain(']'),
    plain('stop-services-on-exit = false'),
    plain(`on-drbd-demote-failure = ${quoteToml(cluster.demoteFailure ?? 'reboot')}`, cluster.id),
    ...(prefersFirst ? preferred.map((text) => plain(text, cluster.id, ...serverIds)) : []),
  ];
}

/** The DRBD name of a replicated resource (ocf_linbit_drbd(7), drbd_resource). */
export function drbdNameOf({ id, parameters }: ManagedResource): string {
  return parameters['drbd_resource'] ?? id;
}

/** The path of the promoter snippet of a replicated resource, without the leading slash. */
export function promoterPath(data: ManagedResource): string {
  return `etc/drbd-reactor.d/${drbdNameOf(data)}.toml`;
}

export function unitOf({ agent }: ManagedResource): string | undefined {
  return agent.standard === 'systemd' ? `${agent.type}.service` : undefined;
}

/** The entries of the promoter's start list. Each systemd unit appears once, because drbd-reactor rejects duplicates. */
function startItems(resources: readonly ManagedResource[]): readonly ConfigLine[] {
  const items = new Map<string, ConfigLine>();
  for (const resource of resources) {
    const item = unitOf(resource) ?? agentItem(resource);
    const elementIds = [...(items.get(item)?.elementIds ?? []), ...resource.elementIds];
    items.set(item, { text: `  ${quoteToml(item)},`, elementIds });
  }
  return [...items.values()];
}

/**
 * The start list entry for an OCF agent and its parameters. drbd-reactor splits them like a shell and passes them as a systemd unit's environment,
 * where `%` starts a specifier (systemd.exec(5), Environment).
 */
function agentItem(resource: ManagedResource): string {
  const parameters = Object.entries(resource.parameters).map(([name, value]) =>
    quoteShell(`${name}=${value.replaceAll('%', '%%')}`),
  );
  return [agentName(resource), resource.id, ...parameters].join(' ');
}
