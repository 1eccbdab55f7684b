import { defineElement, type ElementOf } from '#core/model/element.ts';
import { field } from '#core/model/field.ts';
import { ref } from '#core/model/reference.ts';
import { z } from '#core/schema.ts';
import { hostNameFormat, hostOrAddressFormat } from '../values/addressFormats.ts';
import { domainRefs } from './fieldSchemas.ts';
import { procurementField } from './procurement.ts';

export const Server = defineElement(
  'server',
  {
    label: 'Server',
    summary: 'A host with disks, mounts and services.',
    parents: ['siteId'],
    canFail: true,
    box: { form: 'container' },
  },
  {
    hostName: field(z.string().max(300), {
      label: 'Hostname',
      example: {},
      format: hostNameFormat,
      help: 'Must match the output of uname -n. Used in every configuration file.',
      source: 'hostname(7)',
    }),
    siteId: field(ref('site', 'clear').optional(), { label: 'Location' }),
    domainIds: field(domainRefs(), {
      label: 'Depends on',
      help: 'Power feeds, hypervisor or enclosure. With two feeds, either one is sufficient.',
    }),
    memory: field(z.int().min(1).optional(), { label: 'Memory', fact: true, unit: 'bytes', advanced: true }),
    bmcAddress: field(z.string().max(100).optional(), {
      label: 'BMC address',
      example: { isUsed: () => false },
      format: hostOrAddressFormat,
      help: 'Kept until the server gets an IPMI fence device, which takes it over.',
      advanced: true,
    }),
    portFilter: field(z.enum(['elsewhere']).optional(), {
      label: 'Firewall',
      help: 'Without firewalld or ufw, the bundle restricts its own ports with nftables, unless they are filtered elsewhere.',
      source: 'nft(8)',
      options: { elsewhere: 'Filtered elsewhere' },
      unset: 'On this server (default)',
      advanced: true,
    }),
    timeSync: field(z.enum(['ntp', 'none']).optional(), {
      label: 'Time synchronization',
      fact: true,
      source: 'chrony.conf(5)',
      options: { ntp: 'NTP', none: 'None' },
      advanced: true,
    }),
    nameSource: field(z.enum(['hosts', 'dns', 'own-service']).optional(), {
      label: 'Name resolution',
      fact: true,
      source: 'nsswitch.conf(5)',
      options: { hosts: 'Hosts file only', dns: 'Hosts file and DNS', 'own-service': 'A service in this design' },
      advanced: true,
    }),
    monitoring: field(z.enum(['alerts', 'none']).optional(), {
      label: 'Monitoring',
      fact: true,
      options: { alerts: 'Alerts enabled', none: 'No alerts' },
      advanced: true,
    }),
    procurement: procurementField(),
  },
);
export type Server = ElementOf<typeof Server>;
