import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { takeFreeNumber } from '#core/rules/takeFreeNumber.ts';
import { VOLUME_MINOR } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'drbd/minor-duplicate',
  title: 'Duplicate DRBD minor number',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Assign a unique minor number to each volume on a server.',
  sources: [{ title: 'drbd.conf(5), device' }],
  claims: [VOLUME_MINOR],
  originFields: ['drbd-volume.minor'],
  message: ({ name, minor }, { names }) =>
    `${name} uses /dev/drbd${minor}, which is also used by ${names} on the same server.`,
  fix: (volume, index) => ({
    label: `Assign an unused minor number to ${volume.name}`,
    edit: takeFreeNumber(volume, VOLUME_MINOR, [0, 1_048_575], index),
  }),
});
