import { fileRuleCases } from '#tests/rules/fileRuleCases.ts';
import { rule } from './rule.ts';

fileRuleCases(rule, {
  bad: {
    'an inconsistent peer': [
      {
        status:
          'root@oak:~# drbdadm status\nr0 role:Primary\n  disk:UpToDate\n  elm role:Secondary\n    peer-disk:Inconsistent\n',
      },
      'Inconsistent',
    ],
    'a detached disk': [
      { status: ' 0: cs:Connected ro:Primary/Secondary ds:Diskless/UpToDate C r-----\n' },
      'Diskless',
    ],
  },
  good: {
    'a diskless client': {
      status:
        'root@oak:~# drbdadm status\nr0 role:Primary\n  disk:UpToDate\n  ash role:Secondary\n    peer-disk:Diskless peer-client:yes\n',
    },
  },
});
