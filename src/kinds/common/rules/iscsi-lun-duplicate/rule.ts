import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { joinNames } from '#core/rules/formatNames.ts';
import { TARGET_LUNS } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'common/iscsi-lun-duplicate',
  title: 'LUN used twice in an iSCSI target',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Give each raw volume of the target its own LUN.',
  sources: [{ title: 'ocf_heartbeat_iSCSILogicalUnit(7)' }],
  field: 'rawVolumes',
  claims: [TARGET_LUNS],
  message: ({ name }, { all }) =>
    `${name} exports several volumes as ${joinNames([...new Set(all.map(({ own }) => `LUN ${own.text}`))])}, so it cannot start.`,
});
