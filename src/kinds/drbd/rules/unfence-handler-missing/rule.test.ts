import { change } from '#tests/rules/designs.ts';
import { fileRuleCases } from '#tests/rules/fileRuleCases.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

fileRuleCases(rule, {
  bad: {
    'no handler': [{ 'r0.res': [['    unfence-peer "/usr/lib/drbd/crm-unfence-peer.9.sh";\n', '']] }, 'fence-peer'],
  },
  good: {},
});

const typed = (value: string) =>
  change('drbd-single-primary', {
    'drbd-kolab': { extraOptions: [{ section: 'handlers', name: 'unfence-peer', value }] },
  });

ruleCases(rule, {
  bad: {
    'typed /usr/local/bin/notify': { design: typed('/usr/local/bin/notify'), reports: ['drbd-kolab'] },
  },
  good: { 'the stock handler with an argument': typed('/usr/lib/drbd/crm-unfence-peer.9.sh --quiet') },
});
