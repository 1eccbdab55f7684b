import { TARGET_OS } from '#core/model/design.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Filesystem } from '../../model/elements/index.ts';
import { STACK_NAMES, supportStatusOf } from '../../model/system/lifeCycle.ts';
import { formatStorageName } from '../../model/storage/formatStorageName.ts';

export const rule = defineRule({
  id: 'common/cluster-filesystem-not-on-target',
  title: 'Cluster filesystem not available on the target OS',
  severity: 'error',
  effect: 'prevents-start',
  remedy:
    'Choose another target OS, or use a local filesystem with a single mount that fails over between the servers.',
  sources: [
    {
      title: 'CentOS Stream 10 package set, removal of gfs2-utils',
      url: 'https://github.com/minimization/content-resolver-input/pull/1247',
    },
    {
      title: 'CentOS Stream 10 package set, removal of dlm',
      url: 'https://github.com/minimization/content-resolver-input/pull/1266',
    },
    {
      title: "Oracle Linux, administrator's guide, OCFS2",
      url: 'https://docs.oracle.com/en/operating-systems/oracle-linux/6/admin/ol_ocfs2.html',
    },
  ],
  field: 'fsType',
  appliesTo: [Filesystem],
  check(filesystem, { index, design }) {
    const { fsType } = filesystem;
    if (fsType !== 'gfs2' && fsType !== 'ocfs2') return [];
    const support = supportStatusOf(fsType, design.targetOs);
    if (support?.have !== 'absent') return [];
    return [
      {
        message: `${formatStorageName(filesystem, index)} cannot be created on ${TARGET_OS[design.targetOs]}, which does not provide ${STACK_NAMES[fsType]}. It is ${support.where}.`,
      },
    ];
  },
});
