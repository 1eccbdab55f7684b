import { fileRuleCases } from '#tests/rules/fileRuleCases.ts';
import { rule } from './rule.ts';

fileRuleCases(rule, {
  bad: {
    'an offline node': [{ status: 'Online: [ oak ]\nOFFLINE: [ elm ]\n' }, 'elm'],
    'an unclean node': [{ status: 'Node elm: UNCLEAN (offline)\nOnline: [ oak ]\n' }, 'elm'],
  },
  good: { 'a node in standby': { status: 'Online: [ oak ]\nNode elm: standby\n' } },
});
