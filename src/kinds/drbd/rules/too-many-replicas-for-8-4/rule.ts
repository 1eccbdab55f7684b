import { defineRule } from '#core/rules/rule.ts';
import { Replica, Resource } from '../../model/elements.ts';
import { switchToDrbd9 } from '../../model/switchToDrbd9.ts';

export const rule = defineRule({
  id: 'drbd/too-many-replicas-for-8-4',
  title: 'More than two servers with DRBD 8.4',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Use DRBD 9 for the resource, or reduce it to two replicas.',
  sources: [{ title: "DRBD 8.4 user's guide, features: two nodes, three by stacking" }],
  appliesTo: [Resource],
  originFields: ['drbd-resource.generation'],
  check(resource, { index }) {
    const replicas = index.by(Replica, 'resourceId', resource.id);
    if (resource.generation !== '8.4' || replicas.length <= 2) return [];
    return [
      {
        message: `${resource.name} has ${replicas.length} servers, but DRBD 8.4 supports only two.`,
        related: replicas.map(({ id }) => id),
        fix: switchToDrbd9(resource, index),
      },
    ];
  },
});
