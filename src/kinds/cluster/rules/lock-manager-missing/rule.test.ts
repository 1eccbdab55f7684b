import { fileRuleCases } from '../../../../../tests/rules/fileRuleCases.ts';
import { rule } from './rule.ts';

fileRuleCases(rule, {
  bad: {
    'a shared volume group without lvmlockd': [
      {
        'crm.txt': [
          ['"/dev/drbd0" directory="/srv/db" fstype=xfs', '/dev/shared/db directory=/srv/db fstype=ocfs2'],
          ['group g_db fs vip db', 'primitive vg LVM-activate params vgname=shared\ngroup g_fs vg fs\nclone g_db g_fs'],
        ],
      },
      'primitive fs',
    ],
    'no controld': [
      {
        'crm.txt': [
          ['fstype=xfs', 'fstype=gfs2'],
          [
            'group g_db fs vip db',
            'group g_db vip db\nclone c_fs fs meta interleave=true\norder fs_after_data Mandatory: ms_data:promote c_fs:start\ncolocation fs_on_data inf: c_fs ms_data:Master',
          ],
        ],
      },
      'primitive fs',
    ],
  },
  good: {
    'a controld clone': {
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
