import { fileRuleCases } from '#tests/rules/fileRuleCases.ts';
import { rule } from './rule.ts';

fileRuleCases(rule, {
  bad: {
    'a pending entry': [{ status: 'Brick oak:/b/docs\n/a\nStatus: Connected\nNumber of entries: 1\n' }, 'oak'],
    'a stopped daemon': [
      {
        status:
          'Status of volume: docs\nGluster process  TCP Port  RDMA Port  Online  Pid\nSelf-heal Daemon on elm  N/A  N/A  N  N/A\n',
      },
      'elm',
    ],
  },
  good: { 'no entries': { status: 'Brick oak:/b/docs\nStatus: Connected\nNumber of entries: 0\n' } },
});
