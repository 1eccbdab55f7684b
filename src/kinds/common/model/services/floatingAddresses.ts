import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { defineElement, type ElementOf } from '#core/model/element.ts';
import { field } from '#core/model/field.ts';
import { ref } from '#core/model/reference.ts';
import { z } from '#core/schema.ts';
import { addressFormat } from '../values/addressFormats.ts';
import { metaOptionsField, failoverByField, takeoverSecondsField } from '../elements/fieldSchemas.ts';
import { groupOf, type ServiceGroup } from './serviceGroups.ts';
import { OTHER_SOFTWARE_IDS } from '../values/otherSoftware.ts';

export const FloatingAddress = defineElement(
  'floating-address',
  {
    label: 'Virtual IP address',
    summary: 'An IP address that fails over with a mount or a service.',
    parents: ['clusterId'],
    box: { form: 'chip' },
  },
  {
    clusterId: field(ref('cluster', 'cascade').optional(), { label: 'Cluster' }),
    networkId: field(ref('network', 'cascade'), { label: 'Network' }),
    ip: field(z.string().max(60), { label: 'IP address', example: {}, format: addressFormat }),
    followsId: field(ref(['mount', 'service'], 'clear').optional(), { label: 'Colocated with' }),
    failoverBy: failoverByField,
    takeoverSeconds: takeoverSecondsField,
    monitor: field(z.enum(['ethmonitor', 'ping']).optional(), {
      label: 'Link monitor',
      help: 'Moves the address and its services away from a node that loses this network. If all nodes lose it, they stop.',
      options: { ethmonitor: 'Link status (ethmonitor)', ping: 'Reachable hosts (ping)' },
      unset: 'None',
      when: { field: 'failoverBy', isNot: OTHER_SOFTWARE_IDS },
    }),
    pingHosts: field(z.array(z.string().max(60)).max(10).optional(), {
      label: 'Ping targets',
      example: {},
      format: addressFormat,
      help: 'IP addresses in this network, such as its gateway. One reply is sufficient.',
      source: 'ocf_pacemaker_ping(7)',
      when: { field: 'monitor', is: ['ping'] },
    }),
    metaOptions: metaOptionsField(),
  },
);
export type FloatingAddress = ElementOf<typeof FloatingAddress>;

const addressesByGroup = memoize((index: DesignIndex) => {
  const addresses = new Map<string, FloatingAddress[]>();
  for (const address of index.all(FloatingAddress)) {
    const group = address.followsId === undefined ? undefined : groupOf(address.followsId, index);
    if (group) addresses.set(group.id, [...(addresses.get(group.id) ?? []), address]);
  }
  return addresses;
});

/** The virtual IP addresses that move with a group, in the design's element order. */
export function floatingAddressesOf(group: ServiceGroup, index: DesignIndex): readonly FloatingAddress[] {
  return addressesByGroup(index).get(group.id) ?? [];
}
