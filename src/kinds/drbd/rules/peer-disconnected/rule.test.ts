import { fileRuleCases } from '#tests/rules/fileRuleCases.ts';
import { rule } from './rule.ts';

fileRuleCases(rule, {
  bad: {
    'DRBD 9': [
      { status: 'root@oak:~# drbdadm status\nr0 role:Primary\n  disk:UpToDate\n  elm connection:StandAlone\n' },
      'elm',
    ],
    'DRBD 8': [{ status: ' 0: cs:WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown C r-----\n' }, 'WFConnection'],
  },
  good: { 'an online verification': { status: ' 0: cs:VerifyS ro:Primary/Secondary ds:UpToDate/UpToDate C r-----\n' } },
});
