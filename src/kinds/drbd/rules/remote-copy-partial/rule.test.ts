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
    'a dependency without a copy': {
      design: edited(RECOVERY, (builder) => {
        const user = builder.newest('service');
        builder.add({ type: 'service' }, 'ldap', 'LDAP', {
          serverId: 'server-bob',
          standbyIds: [],
          role: 'ldap',
          dataPath: '/var/lib/ldap',
        });
        builder.patch({ [user]: { callsIds: ['ldap'] } });
      }),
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
