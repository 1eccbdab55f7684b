import { defineRule } from '#core/rules/rule.ts';
import { diskfulReplicas } from '../../model/diskfulReplicas.ts';
import { Resource } from '../../model/elements.ts';
import { runsDualPrimary } from '../runsDualPrimary.ts';

export const rule = defineRule({
  id: 'drbd/dual-primary-more-than-two-replicas',
  title: 'Dual-primary with more than two replicas',
  severity: 'error',
  remedy: 'Use two replicas in a dual-primary resource, and keep a third copy as a backup.',
  sources: [
    {
      title: "DRBD user's guide, using GFS with DRBD",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#ch-gfs',
    },
    {
      title: "DRBD user's guide, enabling dual-primary mode",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-enable-dual-primary',
    },
  ],
  field: 'mode',
  appliesTo: [Resource],
  check(resource, context) {
    const { index } = context;
    const replicas = diskfulReplicas(resource.id, index);
    if (!runsDualPrimary(resource, context) || replicas.length <= 2) return [];
    return [
      {
        message: `${resource.name} has ${replicas.length} replicas, but DRBD supports only two in dual-primary mode.`,
        related: replicas.map(({ id }) => id),
      },
    ];
  },
});
