import { fileRuleCases } from '#tests/rules/fileRuleCases.ts';
import { rule } from './rule.ts';

fileRuleCases(rule, {
  bad: {
    'an offline brick': [
      {
        status:
          'Status of volume: docs\nGluster process  TCP Port  RDMA Port  Online  Pid\nBrick oak:/b/docs  49152  0  Y  71\nBrick elm:/b/docs  N/A  N/A  N  N/A\n',
      },
      'elm',
    ],
    'an unreachable brick': [
      { status: 'Brick elm:/b/docs\nStatus: Transport endpoint is not connected\nNumber of entries: -\n' },
      'elm',
    ],
  },
  good: {
    'a stopped NFS server': {
      status:
        'Status of volume: docs\nGluster process  TCP Port  RDMA Port  Online  Pid\nBrick oak:/b/docs  49152  0  Y  71\nNFS Server on localhost  N/A  N/A  N  N/A\n',
    },
  },
});
