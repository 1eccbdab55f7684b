import { ruleCases } from '#tests/rules/ruleCases.ts';
import { edited, RECOVERY } from '#tests/sites/designs.ts';
import { rule } from './rule.ts';

const linked = (needsStandby) =>
  edited(RECOVERY, (builder) => {
    builder.add({ type: 'standby' }, 'standby', 'Standby', {
      productionId: 'site-production',
      standbyId: 'site-recovery',
    });
    builder.add({ type: 'box' }, 'box', 'Directory', { icon: 'none', siteId: 'site-recovery' });
    if (needsStandby) builder.patch({ [builder.newest('service')]: { callsIds: ['box'] } });
  });

ruleCases(rule, {
  bad: {
    'a dependency on the standby site': { design: linked(true), reports: ['standby'] },
    'a service of production that can also run at the standby site': {
      design: edited(linked(true), (builder) =>
        builder.patch({ [builder.newest('service')]: { standbyIds: ['server-bob', 'server-charlie'] } }),
      ),
      reports: ['standby'],
    },
  },
  good: {
    'independent sites': linked(false),
    'a service of the standby site': edited(linked(false), (builder) =>
      builder.service('nginx', '', ['server-charlie']),
    ),
  },
});
