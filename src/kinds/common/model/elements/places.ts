import { defineElement, type ElementOf } from '#core/model/element.ts';
import { field } from '#core/model/field.ts';
import { ref } from '#core/model/reference.ts';
import { z } from '#core/schema.ts';
import { procurementField } from './procurement.ts';

export const Site = defineElement(
  'site',
  {
    label: 'Site or rack',
    isShared: true,
    summary: 'A failure domain. Everything located in it can fail together.',
    parents: ['siteId'],
    canFail: true,
    box: ({ scale }) => ({ form: 'container', icon: scale === 'rack' ? 'rack' : 'site' }),
  },
  {
    scale: field(z.enum(['site', 'room', 'rack']), {
      label: 'Location type',
      options: { site: 'Site', room: 'Room', rack: 'Rack' },
    }),
    siteId: field(ref('site', 'clear').optional(), { label: 'Located in' }),
    procurement: procurementField({ help: 'Applies to a rack, or to the racks in a room or site.' }),
  },
);
export type Site = ElementOf<typeof Site>;

export const FailureDomain = defineElement(
  'failure-domain',
  {
    label: 'Failure domain',
    isShared: true,
    summary:
      'A shared dependency, such as a power feed, switch or enclosure. Elements that depend on it fail with it, regardless of location.',
    parents: ['siteId'],
    canFail: true,
    box: ({ sort }) => ({ form: 'chip', icon: sort }),
  },
  {
    sort: field(z.enum(['power-feed', 'switch', 'hypervisor', 'enclosure']), {
      label: 'Type',
      options: {
        'power-feed': 'Power feed',
        switch: 'Network switch',
        hypervisor: 'Hypervisor',
        enclosure: 'Enclosure or shelf',
      },
    }),
    siteId: field(ref('site', 'clear').optional(), { label: 'Location' }),
    procurement: procurementField(),
  },
);
export type FailureDomain = ElementOf<typeof FailureDomain>;
