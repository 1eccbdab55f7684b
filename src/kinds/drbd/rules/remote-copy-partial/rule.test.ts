import { change } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { edited, RECOVERY } from '#tests/sites/designs.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'at the production site': {
      design: change(RECOVERY, { 'server-charlie': { siteId: 'site-production' } }),
      reports: ['remote-copy'],
    },
    LVM: {
      design: edited(RECOVERY, (builder) =>
        builder.patch({ [builder.newest('drbd-volume')]: { volumeGroup: 'data' } }),
      ),
      reports: ['remote-copy'],
    },
  },
  good: { 'the example': RECOVERY },
});
