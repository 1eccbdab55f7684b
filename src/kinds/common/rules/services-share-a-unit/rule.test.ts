import { change, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

const ON_BOB = { role: 'database', serverId: 'server-bob', standbyIds: [], dataPath: '/var/lib/mysql' };

ruleCases(rule, {
  bad: {
    'two databases on a server': {
      design: change('drbd-single-primary', { 'service-web': { role: 'database' } }),
      reports: ['service-database', 'service-web'],
      message: /the systemd unit mariadb on alice/,
    },
    'two LDAP instances with different names': {
      design: change('drbd-single-primary', { 'service-web': { role: 'ldap', instanceName: 'second' } }),
      reports: ['service-ldap', 'service-web'],
      message: /the LDAP ports on alice/,
    },
    'they meet after a failover': {
      design: change('drbd-single-primary', { 'service-web': ON_BOB }),
      reports: ['service-database', 'service-web'],
      message: /on bob/,
    },
    'one has no standby, but follows its mount': {
      design: change('drbd-single-primary', { 'service-web': ON_BOB, 'service-database': { standbyIds: [] } }),
      reports: ['service-database', 'service-web'],
    },
  },
  good: {
    'one of each kind': template('drbd-single-primary'),
    'each stays on its server': change('drbd-single-primary', {
      'service-web': ON_BOB,
      'service-database': { standbyIds: [] },
      'mount-alice-srv-kolab': { standbyIds: [] },
    }),
  },
});
