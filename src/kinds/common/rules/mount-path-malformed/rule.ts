import { isPlainPath } from '#core/model/isPlainPath.ts';
import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Mount } from '../../model/elements/index.ts';

export const rule = defineRule({
  id: 'common/mount-path-malformed',
  title: 'Invalid mount point',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Enter an absolute path other than /, such as /srv/kolab.',
  sources: [{ title: 'fstab(5)' }, { title: 'ocf_heartbeat_Filesystem(7), directory' }],
  appliesTo: [Mount],
  check(mount, { index }) {
    return reportMalformed({
      owner: mount,
      index,
      field: 'path',
      text: mount.path,
      what: 'mount point',
      grammar: 'an absolute path that contains only letters, digits and _ . , : = + @ % -',
      isGood: (text) => text !== '/' && isPlainPath(text),
    });
  },
});
