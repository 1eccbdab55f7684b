import { change, extend } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { edited, RECOVERY } from '#tests/sites/designs.ts';
import { FailureDomain } from '#kinds/common/index.ts';
import { rule } from './rule.ts';

/** The server of the copy with a power feed at each of the sites. */
const fedFrom = (...siteIds: string[]) =>
  change(
    extend(RECOVERY, (build) => {
      for (const siteId of siteIds) build.add(FailureDomain, `feed-${siteId}`, 'Feed', { sort: 'power-feed', siteId });
    }),
    { 'server-charlie': { domainIds: siteIds.map((id) => `feed-${id}`) } },
  );

ruleCases(rule, {
  bad: {
    'powered from production': {
      design: fedFrom('site-production'),
      reports: ['remote-copy'],
      message: /depends on Feed in production/,
    },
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
  good: { 'the example': RECOVERY, 'powered from both sites': fedFrom('site-production', 'site-recovery') },
});
