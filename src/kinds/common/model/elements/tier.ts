import { defineElement, type ElementOf } from '#core/model/element.ts';
import { field } from '#core/model/field.ts';
import { MAX_NAME_LENGTH } from '#core/model/nameLength.ts';
import { dependencyRef } from '#core/model/reference.ts';
import { z } from '#core/schema.ts';
import { dependencyLabelsField, dependencyRefs } from './fieldSchemas.ts';

export const Tier = defineElement(
  'tier',
  {
    label: 'Tier',
    summary: 'Interchangeable services, of which only some have to work. Their replication and balancing are assumed.',
    isDescriptive: true,
    box: { form: 'container', followsMembers: true },
    surrounds: { field: 'memberIds', through: 'serverId' },
  },
  {
    memberIds: field(z.array(dependencyRef(['service', 'box'], 'drop')), { label: 'Members' }),
    needs: field(z.enum(['one', 'majority', 'count']), {
      label: 'Works with',
      help: 'A database with a quorum needs a majority. Enter a number if fewer members cannot carry the load.',
      options: { one: 'Any one member', majority: 'A majority of the members', count: 'A number of members' },
    }),
    count: field(z.int().min(1).max(1_000).optional(), {
      label: 'Members needed',
      defaultOf: () => '1',
      when: { field: 'needs', is: ['count'] },
    }),
    replication: field(z.string().max(MAX_NAME_LENGTH).optional(), {
      label: 'Replication',
      help: 'If the members replicate to each other, the label of the lines between them, such as wsrep. It is drawn, and not configured.',
    }),
    callsIds: field(dependencyRefs(), { label: 'Depends on', help: 'Each member works only while all of these work.' }),
    callLabels: dependencyLabelsField(),
  },
);
export type Tier = ElementOf<typeof Tier>;
