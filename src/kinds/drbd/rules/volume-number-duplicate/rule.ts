import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { takeFreeNumber } from '#core/rules/takeFreeNumber.ts';
import { VOLUME_NUMBER } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'drbd/volume-number-duplicate',
  title: 'Duplicate volume number',
  severity: 'error',
  effect: 'prevents-start',
  affects: 'resourceId',
  remedy: 'Assign a unique number to each volume of the resource.',
  sources: [{ title: 'drbd.conf(5), volume' }],
  claims: [VOLUME_NUMBER],
  message: ({ name, number, resourceId }, { names, index }) =>
    `${name} has the volume number ${number} in ${formatName(index, resourceId)}, which is also used by ${names}.`,
  fix: (volume, index) => ({
    label: `Assign an unused volume number to ${volume.name}`,
    edit: takeFreeNumber(volume, VOLUME_NUMBER, [0, 65_534], index),
  }),
});
