import { fileRuleCases } from '../../../../../tests/rules/fileRuleCases.ts';
import { rule } from './rule.ts';

fileRuleCases(rule, {
  bad: {
    'a database that starts before its filesystem': [
      { 'crm.txt': [['fs vip db', 'fs vip\ncolocation c inf: db g_db\norder o Mandatory: db g_db']] },
      'primitive db',
    ],
    'no order': [
      { 'crm.txt': [['order after_promotion Mandatory: ms_data:promote g_db:start\n', '']] },
      'primitive fs',
    ],
    'an order after the start': [{ 'crm.txt': [['ms_data:promote', 'ms_data:start']] }, 'primitive fs'],
    'an order whose second action is also the promotion': [{ 'crm.txt': [['g_db:start', 'g_db']] }, 'primitive fs'],
    'an optional order': [{ 'crm.txt': [['Mandatory:', 'Optional:']] }, 'primitive fs'],
    'no order after the lock manager': [
      {
        'crm.txt': [
          ['fstype=xfs', 'fstype=gfs2'],
          [
            'group g_db fs vip db',
            'group g_db vip db\nclone c_fs fs meta interleave=true\norder fs_after_data Mandatory: ms_data:promote c_fs:start\ncolocation fs_on_data inf: c_fs ms_data:Master',
          ],
          [
            'property ',
            'primitive dlm ocf:pacemaker:controld\nclone c_dlm dlm meta interleave=true\norder locks Mandatory: c_dlm c_fs\nproperty ',
          ],
          ['order locks Mandatory: c_dlm c_fs\n', ''],
        ],
      },
      'primitive fs',
    ],
  },
  good: {
    'a database that starts after the group': {
      'crm.txt': [['fs vip db', 'fs vip\ncolocation c inf: db g_db\norder o Mandatory: g_db db']],
    },
    'the order of the stops': { 'crm.txt': [['ms_data:promote g_db:start', 'g_db:stop ms_data:demote']] },
    'a cluster filesystem': {
      'crm.txt': [
        ['fstype=xfs', 'fstype=gfs2'],
        [
          'group g_db fs vip db',
          'group g_db vip db\nclone c_fs fs meta interleave=true\norder fs_after_data Mandatory: ms_data:promote c_fs:start\ncolocation fs_on_data inf: c_fs ms_data:Master',
        ],
        [
          'property ',
          'primitive dlm ocf:pacemaker:controld\nclone c_dlm dlm meta interleave=true\norder locks Mandatory: c_dlm c_fs\nproperty ',
        ],
      ],
    },
  },
});
