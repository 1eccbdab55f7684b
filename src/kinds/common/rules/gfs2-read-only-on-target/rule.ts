import { defineRule } from '#core/rules/rule.ts';
import { Filesystem } from '../../model/elements/index.ts';
import { formatStorageName } from '../../model/storage/formatStorageName.ts';

export const rule = defineRule({
  id: 'common/gfs2-read-only-on-target',
  title: 'Writing to GFS2 is not supported on the target OS',
  severity: 'warning',
  remedy: 'Use OCFS2, or choose another target OS.',
  sources: [
    {
      title: 'SUSE Linux Enterprise High Availability 15 SP6, administration guide, GFS2',
      url: 'https://documentation.suse.com/sle-ha/15-SP6/html/SLE-HA-all/cha-ha-gfs2.html',
    },
  ],
  appliesTo: [Filesystem],
  check(filesystem, { index, design }) {
    if (filesystem.fsType !== 'gfs2' || design.targetOs !== 'sles-15') return [];
    return [
      {
        message: `${formatStorageName(filesystem, index)} uses GFS2, which SUSE supports only for reading on SLES 15 SP5 and SP6.`,
      },
    ];
  },
});
