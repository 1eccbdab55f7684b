import { change } from '#tests/rules/designs.ts';
import { fileRuleCases } from '#tests/rules/fileRuleCases.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

fileRuleCases(rule, {
  bad: {
    'a wildcard': [{ exports: '/export/a *(rw,sync)\n' }, '/export/a'],
    'a space before the options': [{ exports: '/export/a oak (rw,sync)\n' }, '/export/a'],
    'all of IPv6': [{ exports: '/export/a ::/0(rw)\n' }, '/export/a'],
  },
  good: {
    'a read-only subnet of all': { exports: '/export/a 0.0.0.0/0(ro)\n' },
    'a read-only wildcard': { exports: '/export/a *(ro) oak(rw)\n' },
  },
});

const serving = (client: string) => change('nas', { 'export-kolab': { externalClients: [client] } });

ruleCases(rule, {
  bad: {
    'typed 0.0.0.0/0': { design: serving('0.0.0.0/0'), reports: ['export-kolab'], message: /allows 0\.0\.0\.0\/0/ },
    'typed ::/0': { design: serving('::/0'), reports: ['export-kolab'] },
  },
  good: { 'a subnet': serving('10.0.0.0/8') },
});
