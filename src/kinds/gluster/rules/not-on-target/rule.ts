import { TARGET_OS } from '#core/model/design.ts';
import { defineRule } from '#core/rules/rule.ts';
import { supportStatusOf } from '#kinds/common/index.ts';
import { Pool } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/not-on-target',
  title: 'GlusterFS is not packaged for the target OS',
  severity: 'warning',
  remedy: 'Choose a target OS that provides GlusterFS, or use a different storage technology.',
  sources: [
    { title: 'Gluster, packages for RHEL and derivatives', url: 'https://github.com/gluster/glusterfs/issues/4646' },
  ],
  appliesTo: [Pool],
  check(pool, { design }) {
    const support = supportStatusOf('glusterfs', design.targetOs);
    if (support?.have !== 'absent') return [];
    return [
      {
        message: `${pool.name} requires GlusterFS, but on ${TARGET_OS[design.targetOs]} it is ${support.where}.`,
      },
    ];
  },
});
