import { defineRule } from '#core/rules/rule.ts';
import { Resource } from '../../model/elements.ts';
import { runsDualPrimary } from '../runsDualPrimary.ts';

export const rule = defineRule({
  id: 'drbd/dual-primary-in-9-0',
  title: 'Permanent dual-primary with DRBD 9.0',
  severity: 'warning',
  remedy: 'Use a newer DRBD version, or make the resource single-primary.',
  sources: [
    {
      title: "DRBD user's guide, enabling dual-primary mode",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-enable-dual-primary',
    },
  ],
  appliesTo: [Resource],
  check(resource, context) {
    if (!runsDualPrimary(resource, context) || resource.generation !== '9' || resource.release !== '9.0') return [];
    return [
      {
        message: `${resource.name} is dual-primary with DRBD 9.0, in which two primaries are intended only for live migration.`,
      },
    ];
  },
});
