import { defineRule } from '#core/rules/rule.ts';
import { takeFreeNumber } from '#core/rules/takeFreeNumber.ts';
import { VOLUME_MINOR } from '../../model/claims.ts';
import { Volume } from '../../model/elements.ts';

/** Linux keeps device minors in 20 bits. */
const HIGHEST_MINOR = 1_048_575;

export const rule = defineRule({
  id: 'drbd/minor-out-of-range',
  title: 'DRBD minor number out of range',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Choose a minor number from 0 to 1048575.',
  sources: [
    {
      title: "DRBD user's guide, hardware requirements",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-drbd-hardware-requirements',
    },
  ],
  appliesTo: [Volume],
  check(volume, { index }) {
    if (volume.minor <= HIGHEST_MINOR) return [];
    return [
      {
        message: `${volume.name} has the minor number ${volume.minor}, but the maximum is ${HIGHEST_MINOR}.`,
        fix: {
          label: `Assign an unused minor number to ${volume.name}`,
          edit: takeFreeNumber(volume, VOLUME_MINOR, [0, HIGHEST_MINOR], index),
        },
      },
    ];
  },
});
