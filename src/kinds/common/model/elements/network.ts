import { defineElement, type ElementOf } from '#core/model/element.ts';
import { field } from '#core/model/field.ts';
import { ref } from '#core/model/reference.ts';
import { z } from '#core/schema.ts';
import { addressFormat, subnetFormat } from '../values/addressFormats.ts';
import { domainRefs } from './fieldSchemas.ts';
import { procurementField } from './procurement.ts';

export const Network = defineElement(
  'network',
  {
    label: 'Network',
    summary: 'An IP subnet in which servers have addresses.',
    canFail: true,
    isShared: true,
    box: { form: 'chip' },
  },
  {
    cidr: field(z.string().max(60), {
      label: 'Subnet',
      example: {},
      format: subnetFormat,
      help: 'For example 10.1.1.0/24.',
    }),
    purpose: field(z.enum(['client', 'replication', 'cluster', 'storage', 'management']), {
      label: 'Purpose',
      options: {
        client: 'Clients',
        replication: 'Replication',
        cluster: 'Cluster communication',
        storage: 'Storage',
        management: 'Management and fencing',
      },
    }),
    domainIds: field(domainRefs(), {
      label: 'Depends on',
      help: 'The switches of this network. A server survives the loss of one only if its link is a bond.',
    }),
    speed: field(z.int().min(1).optional(), { label: 'Speed', fact: true, unit: 'Mbit/s', advanced: true }),
    roundTrip: field(z.int().min(0).max(10_000).optional(), {
      label: 'Round-trip time',
      fact: true,
      unit: 'milliseconds',
      help: 'Measured between the two most distant servers.',
      advanced: true,
    }),
    mtu: field(z.int().min(68).max(65_535).optional(), {
      label: 'MTU',
      fact: true,
      source: 'ip-link(8)',
      advanced: true,
    }),
    trust: field(z.enum(['private', 'shared']).optional(), {
      label: 'Network access',
      fact: true,
      options: { private: 'Dedicated to this design', shared: 'Shared with other hosts' },
      advanced: true,
    }),
    procurement: procurementField({ help: 'Applies to the switches and site links that the network implies.' }),
  },
);
export type Network = ElementOf<typeof Network>;

export const Subnet = defineElement(
  'subnet',
  {
    label: 'Routed subnet',
    summary:
      'The subnet of a network at one location, and its link to the rest of that network. A failure cuts only the link.',
    canFail: true,
    isShared: true,
    box: { form: 'chip', icon: 'network' },
  },
  {
    networkId: field(ref('network', 'cascade'), { label: 'Network' }),
    locationId: field(ref('site', 'cascade').optional(), {
      label: 'Location',
      help: 'Its servers have their addresses in this subnet.',
    }),
    cidr: field(z.string().max(60), {
      label: 'Subnet',
      example: {},
      format: subnetFormat,
      help: 'For example 10.1.2.0/24.',
    }),
    speed: field(z.int().min(1).optional(), { label: 'Link bandwidth', fact: true, unit: 'Mbit/s' }),
    roundTrip: field(z.int().min(0).max(10_000).optional(), {
      label: 'Link round-trip time',
      fact: true,
      unit: 'milliseconds',
    }),
    procurement: procurementField(),
  },
);
export type Subnet = ElementOf<typeof Subnet>;

export const Address = defineElement(
  'address',
  {
    label: 'Address',
    summary: 'The link of a server to a network, and its address there.',
    parents: ['serverId'],
    canFail: true,
  },
  {
    serverId: field(ref('server', 'cascade'), { label: 'Server' }),
    networkId: field(ref('network', 'cascade'), { label: 'Network' }),
    ip: field(z.string().max(60), { label: 'IP address', example: {}, format: addressFormat }),
    interfaceName: field(z.string().max(60).optional(), {
      label: 'Interface',
      example: {},
      help: 'The interface that has the address, such as eno1, bond0 or bond0.20. The preflight checks it.',
      source: 'ip-link(8)',
    }),
    linkType: field(z.enum(['single', 'bond']).optional(), {
      label: 'Link type',
      options: { single: 'Single port', bond: 'Bond' },
      unset: 'Single port (default)',
    }),
    vlanId: field(z.int().min(1).max(4094).optional(), { label: 'VLAN ID' }),
    sharesLinkWithId: field(ref('address', 'clear').optional(), {
      label: 'Same physical link as',
      help: 'Another address of this server on the same port or bond, as with VLANs. They fail together.',
      advanced: true,
    }),
    domainIds: field(domainRefs(), {
      label: 'Depends on',
      help: 'The switch of a single port, or the switches of a bond. Default: those of the network, of which a single port uses the first.',
      advanced: true,
    }),
  },
);
export type Address = ElementOf<typeof Address>;
