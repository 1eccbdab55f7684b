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
  bad: { 'a dependency on the standby site': { design: linked(true), reports: ['standby'] } },
  good: { 'independent sites': linked(false) },
});
