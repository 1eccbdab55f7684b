import { field } from '#core/model/field.ts';
import { z } from '#core/schema.ts';
import { defineElement } from '#core/model/element.ts';
import { drawnRef } from '#core/model/reference.ts';
import type { ElementOf } from '#core/model/element.ts';

/** What the analysis needs for the RPO and RTO of a standby. */
export const takeoverFields = {
  lagSeconds: field(z.int().min(0).max(10_000_000).optional(), {
    label: 'Replication lag',
    help: 'How far the standby is usually behind. A takeover loses these writes (RPO).',
    unit: 'seconds',
    fact: true,
  }),
  takeoverMinutes: field(z.int().min(0).max(100_000).optional(), {
    label: 'Takeover time',
    help: 'From the failure until the clients work again, including the decision (RTO).',
    unit: 'minutes',
    fact: true,
  }),
};

// Shared, so that it does not join the independent groups of its ends.
export const Standby = defineElement(
  'standby',
  {
    label: 'Standby link',
    summary:
      'States that an operator can switch from one volume, service, cluster or site to another. The replication is assumed, and not configured.',
    isShared: true,
    isDescriptive: true,
  },
  {
    standbyId: field(drawnRef(), { label: 'Standby', exceptIn: 'productionId' }),
    productionId: field(drawnRef(), { label: 'Is the standby of', exceptIn: 'standbyId' }),
    ...takeoverFields,
  },
);
export type Standby = ElementOf<typeof Standby>;
