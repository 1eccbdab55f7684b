import { change } from '#tests/rules/designs.ts';
import { fileRuleCases } from '#tests/rules/fileRuleCases.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

fileRuleCases(rule, {
  bad: {
    'a stopped group': [{ 'crm.txt': [['fs vip db', 'fs vip db meta target-role=Stopped']] }, 'target-role'],
    'an unmanaged resource': [
      { 'crm.txt': [['systemd:mariadb', 'systemd:mariadb meta is-managed=false']] },
      'is-managed',
    ],
    'maintenance mode': [{ 'crm.txt': [['property ', 'property maintenance-mode=true ']] }, 'maintenance-mode'],
  },
  good: { 'a started group': { 'crm.txt': [['fs vip db', 'fs vip db meta target-role=Started']] } },
});

const meta = (name: string, value: string, more = {}) =>
  change('drbd-single-primary', { 'service-ldap': { metaOptions: [{ name, value }] }, ...more });

ruleCases(rule, {
  bad: {
    'typed is-managed': { design: meta('is-managed', 'no'), reports: ['service-ldap'], message: /sets is-managed=no/ },
    'typed target-role': { design: meta('target-role', 'Stopped'), reports: ['service-ldap'] },
    'typed stop-all-resources': {
      design: change('drbd-single-primary', {
        'cluster-kolab': { extraProperties: [{ name: 'stop-all-resources', value: 'true' }] },
      }),
      reports: ['cluster-kolab'],
    },
  },
  good: {
    managed: meta('is-managed', 'true'),
    'drbd-reactor has no meta attributes': meta('is-managed', 'false', {
      'cluster-kolab': { manager: 'drbd-reactor' },
    }),
  },
});
