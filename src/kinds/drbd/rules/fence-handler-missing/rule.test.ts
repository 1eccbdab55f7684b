import { change } from '#tests/rules/designs.ts';
import { fileRuleCases } from '#tests/rules/fileRuleCases.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

fileRuleCases(rule, {
  bad: {
    'no handler': [{ 'r0.res': [['    fence-peer "/usr/lib/drbd/crm-fence-peer.9.sh";\n', '']] }, 'fencing'],
    'the handler of DRBD 8.4': [{ 'r0.res': [['crm-fence-peer.9.sh', 'crm-fence-peer.sh']] }, 'crm-fence-peer.sh'],
  },
  good: { 'a custom handler': { 'r0.res': [['/usr/lib/drbd/crm-fence-peer.9.sh', '/usr/local/bin/fence']] } },
});

const typed = (value: string) =>
  change('drbd-single-primary', {
    'drbd-kolab': { extraOptions: [{ section: 'handlers', name: 'fence-peer', value }] },
  });

ruleCases(rule, {
  bad: {
    'typed /bin/true': { design: typed('/bin/true'), reports: ['drbd-kolab'] },
    'typed /usr/lib/drbd/crm-fence-peer.sh': {
      design: typed('/usr/lib/drbd/crm-fence-peer.sh'),
      reports: ['drbd-kolab'],
    },
  },
  good: { 'the stock handler with an argument': typed('/usr/lib/drbd/crm-fence-peer.9.sh --timeout 60') },
});
