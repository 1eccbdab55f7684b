import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { identify } from '#core/model/identifiers.ts';
import { slugOf } from '#core/model/slug.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { FloatingAddress } from '../model/services/floatingAddresses.ts';
import { hasLink } from '../model/servers/isLinked.ts';
import { commonInterface, serversOfAddress } from '../model/links/links.ts';
import { uniqueNames } from '../model/values/uniqueNames.ts';
import { otherSoftwareOf } from '../model/services/otherFailover.ts';

/** A clone that sets a node attribute, named like the resource, to 0 while a network is unreachable. */
interface Monitor {
  readonly resource: ManagedResource;
  readonly addressIds: readonly ElementId[];
}

/** The link monitors of all virtual IP addresses. Addresses that need the same check share a monitor. */
export function manageLinkMonitors(index: DesignIndex): readonly ManagedResource[] {
  return monitorsOf(index).map(({ resource }) => resource);
}

/** Prevents a monitored address from running on servers that have lost its network. */
export function requireMonitoredLink(
  { id, networkId, monitor }: FloatingAddress,
  index: DesignIndex,
): Pick<ManagedResource, 'requiredAttribute' | 'eligible'> {
  const found = monitor && monitorsOf(index).find(({ addressIds }) => addressIds.includes(id));
  if (!found) return {};
  return {
    requiredAttribute: found.resource.id,
    eligible: (serverId, simulation) =>
      hasLink(serverId, networkId, index, simulation)
        ? { score: 0, why: '' }
        : { score: null, why: `${formatName(index, serverId)} cannot reach ${formatName(index, networkId)}.` },
  };
}

const monitorsOf = memoize((index: DesignIndex): readonly Monitor[] => {
  const unique = uniqueNames();
  const watched = index
    .all(FloatingAddress)
    .filter((one) => one.monitor && !otherSoftwareOf(one, index) && serversOfAddress(one, index).length > 0);
  const keyOf = (one: FloatingAddress): string => JSON.stringify([one.clusterId, one.networkId, agentOf(one, index)]);
  return [...groupBy(watched, keyOf).values()].map((alike) => {
    const [first] = alike;
    const network = formatName(index, first.networkId);
    const derived = unique(`p_${first.monitor}_${slugOf(network).replaceAll('-', '_')}`);
    const { id, identity } = identify(index, alike, `resource:${first.monitor}`, derived);
    const { agent, parameters } = agentOf(first, index);
    const resource: ManagedResource = {
      id,
      identity,
      agent,
      parameters: { ...parameters, name: id },
      operations: [
        { name: 'start', interval: '0s', timeout: '90s' },
        { name: 'stop', interval: '0s', timeout: '60s' },
        { name: 'monitor', interval: '10s', timeout: '90s' },
      ],
      omitsOperations: true,
      form: { type: 'clone', interleave: true },
      serverIds: [...new Set(alike.flatMap((one) => serversOfAddress(one, index)))],
      prefersFirst: false,
      needs: [],
      elementIds: [first.clusterId ?? first.networkId],
      title: `The link monitor for ${network}`,
    };
    return { resource, addressIds: alike.map((one) => one.id) };
  });
});

/** A link monitor's agent and parameters. Without `link_status_only`, ethmonitor reports an idle network as down (ocf_heartbeat_ethmonitor(7)). */
function agentOf(address: FloatingAddress, index: DesignIndex): Pick<ManagedResource, 'agent' | 'parameters'> {
  return address.monitor === 'ping'
    ? {
        agent: { standard: 'ocf', provider: 'pacemaker', type: 'ping' },
        parameters: { dampen: '15s', host_list: [...new Set(address.pingHosts)].join(' ') },
      }
    : {
        agent: { standard: 'ocf', provider: 'heartbeat', type: 'ethmonitor' },
        parameters: { interface: commonInterface(address, index) ?? '', link_status_only: 'true' },
      };
}
