import { defineRule } from '#core/rules/rule.ts';
import { reportUnsafeOptions, type UnsafeOption } from '#core/rules/unsafeOptions.ts';
import { Filesystem, Mount } from '../../model/elements/index.ts';

const NO_REPLAY = 'The journal is not replayed, so the filesystem is inconsistent after a crash or a failover.';
const NO_BARRIERS: UnsafeOption = [
  /^(?:nobarrier|barrier=0)$/,
  'Unless the write cache is protected, a power loss or fencing can corrupt the filesystem.',
];

const OPTIONS: Partial<Record<Filesystem['fsType'], readonly UnsafeOption[]>> = {
  xfs: [
    [/^(?:no)?barrier(?:=|$)/, 'Linux 4.19 removed this option from XFS, so mounting fails.'],
    [
      /^(?:(?:no)?delaylog|ihashsize|irixsgid|osyncis[do]sync)(?:=|$)/,
      'Linux 4.0 removed this option from XFS, so mounting fails.',
    ],
    [/^norecovery$/, NO_REPLAY],
  ],
  ext4: [NO_BARRIERS, [/^(?:noload|norecovery)$/, NO_REPLAY]],
  gfs2: [NO_BARRIERS],
};

export const rule = defineRule({
  id: 'common/unsafe-mount-option',
  title: 'Removed or unsafe mount option',
  severity: 'warning',
  remedy: 'Remove the option. If it is intended, waive this finding.',
  sources: [{ title: 'xfs(5), removed mount options' }, { title: 'ext4(5), barrier and norecovery' }],
  appliesTo: [Mount],
  check(mount, { index }) {
    const filesystem = index.find(Filesystem, mount.sourceId);
    return reportUnsafeOptions(mount, 'options', (filesystem && OPTIONS[filesystem.fsType]) ?? []);
  },
});
