import { fileRuleCases } from '#tests/rules/fileRuleCases.ts';
import { rule } from './rule.ts';

fileRuleCases(rule, {
  bad: {
    'no quorum': [{ status: 'root@oak:~# drbdadm status\nr0 role:Primary\n  disk:UpToDate quorum:no\n' }, 'quorum'],
    'suspended I/O': [
      { status: 'root@oak:~# drbdadm status\nr0 role:Primary suspended:fencing\n  disk:UpToDate\n' },
      'suspended',
    ],
  },
  good: {
    'verbose output': {
      status: 'root@oak:~# drbdadm status\nr0 role:Primary suspended:no\n  disk:UpToDate quorum:yes\n',
    },
  },
});
