import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { defineRule } from '#core/rules/rule.ts';
import { GlusterVolume } from '../../model/elements.ts';
import { isVolumeName } from '../../model/isVolumeName.ts';

export const rule = defineRule({
  id: 'gluster/volume-name-malformed',
  title: 'Invalid GlusterFS volume name',
  severity: 'error',
  effect: 'prevents-start',
  remedy:
    'Choose a volume name of at most 63 letters, digits, _ and - that does not start with a hyphen and is not "all", "volume" or "help".',
  sources: [{ title: 'gluster(8), volume create' }],
  appliesTo: [GlusterVolume],
  check(volume, { index }) {
    return reportMalformed({
      owner: volume,
      index,
      field: 'volumeName',
      text: volume.volumeName,
      what: 'volume name',
      grammar: 'at most 63 letters, digits, _ and -, not starting with a hyphen, other than "all", "volume" or "help"',
      isGood: isVolumeName,
    });
  },
});
