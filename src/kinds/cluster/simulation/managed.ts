import type { DesignIndex } from '#core/model/designIndex.ts';
import { identify } from '#core/model/identifiers.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import type { PathContext } from '#core/storage/offer.ts';
import {
  subnetOf,
  candidateServersOf,
  clonedServiceNeeds,
  DLM_ID,
  dlmUsers,
  FloatingAddress,
  GROUP_RANK,
  groupOf,
  groupServices,
  requireMonitoredLink,
  uniqueNames,
  otherSoftwareOf,
} from '#kinds/common/index.ts';
import { prefixLength } from '../model/prefixLength.ts';

/** The managed resources for the elements of this kind. */
export function managed(index: DesignIndex, _paths: PathContext): readonly ManagedResource[] {
  return [...manageLocks(index), ...manageAddresses(index)];
}

/** Runs DLM on every server that mounts a cluster filesystem or shares a volume group (Clusters from Scratch, active/active). */
function manageLocks(index: DesignIndex): readonly ManagedResource[] {
  const users = dlmUsers(index);
  if (users.length === 0) return [];
  return [
    {
      id: DLM_ID,
      agent: { standard: 'ocf', provider: 'pacemaker', type: 'controld' },
      parameters: {},
      operations: [
        { name: 'start', interval: '0s', timeout: '90s' },
        { name: 'stop', interval: '0s', timeout: '100s' },
        { name: 'monitor', interval: '60s', timeout: '60s', onFail: 'fence' },
      ],
      form: { type: 'clone', interleave: true },
      serverIds: [...new Set(users.flatMap(candidateServersOf))],
      prefersFirst: false,
      needs: [],
      elementIds: users.map(({ id }) => id),
      title: 'The lock manager (DLM)',
    },
  ];
}

function manageAddresses(index: DesignIndex): readonly ManagedResource[] {
  const counts = new Map<string, number>();
  const unique = uniqueNames(groupServices(index).groups.map((group) => `p_ip_${group.name}`));
  return index.all(FloatingAddress).flatMap((address) => {
    const group = address.followsId === undefined ? undefined : groupOf(address.followsId, index);
    if (!group || otherSoftwareOf(address, index)) return [];
    const count = (counts.get(group.name) ?? 0) + 1;
    counts.set(group.name, count);
    const prefix = prefixLength(subnetOf(address, index)?.cidr ?? '');
    return [
      {
        ...identify(index, [address], 'resource', count === 1 ? `p_ip_${group.name}` : unique(`p_ip_${group.name}`)),
        agent: { standard: 'ocf', provider: 'heartbeat', type: 'IPaddr2' } as const,
        parameters: { ip: address.ip, ...(prefix === undefined ? {} : { cidr_netmask: String(prefix) }) },
        operations: [
          { name: 'start', interval: '0s', timeout: '60s' },
          { name: 'stop', interval: '0s', timeout: '60s' },
          { name: 'monitor', interval: '10s', timeout: '60s' },
        ],
        form: { type: 'member', group: group.id, rank: GROUP_RANK.address + count - 1 } as const,
        serverIds: group.serverIds,
        prefersFirst: true,
        needs: clonedServiceNeeds(group, index),
        ...requireMonitoredLink(address, index),
        elementIds: [address.id],
        ...(address.metaOptions && { metaOptions: address.metaOptions }),
        title: `Address ${address.ip}`,
      },
    ];
  });
}
