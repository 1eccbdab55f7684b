import { defineRule } from '#core/rules/rule.ts';
import { reportUnsafeOptions, switched, type UnsafeOption } from '#core/rules/unsafeOptions.ts';
import { Mount } from '#kinds/common/index.ts';
import { GlusterVolume } from '../../model/elements.ts';

/** glusterd also accepts an option name without its prefix. */
const OPTIONS: readonly UnsafeOption[] = [
  [switched('(?:features\\.)?read-only', 'on'), 'Its read-write mounts cannot write.'],
  [switched('(?:features\\.)?worm', 'on'), 'Its read-write mounts cannot change or delete a file.'],
];

export const rule = defineRule({
  id: 'gluster/unsafe-option',
  title: 'Volume option defeats writing',
  severity: 'warning',
  remedy: 'Remove the option, or mount the volume with ro. If it is intended, waive this finding.',
  sources: [{ title: 'gluster(8), volume set help' }],
  appliesTo: [GlusterVolume],
  check(volume, { index }) {
    const isWritten = index.by(Mount, 'sourceId', volume.id).some(({ options }) => !options.includes('ro'));
    return isWritten ? reportUnsafeOptions(volume, 'extraOptions', OPTIONS) : [];
  },
});
