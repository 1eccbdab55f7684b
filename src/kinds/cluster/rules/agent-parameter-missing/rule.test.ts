import { fileRuleCases } from '#tests/rules/fileRuleCases.ts';
import { rule } from './rule.ts';

fileRuleCases(rule, {
  bad: {
    'a misspelled parameter': [{ 'crm.txt': [['drbd_resource', 'drbd_ressource']] }, 'primitive data'],
    'no filesystem type': [{ 'crm.txt': [[' fstype=xfs', '']] }, 'primitive fs'],
    'an address without ip': [{ 'crm.txt': [[' ip=192.0.2.10', '']] }, 'primitive vip'],
    'a link monitor without hosts': [
      { 'crm.txt': [['property ', 'primitive link ping\nproperty ']] },
      'primitive link',
    ],
  },
  good: {},
});
