import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { METADATA_SLOTS } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'drbd/metadata-slot-taken-twice',
  title: 'Two volumes share a metadata location',
  severity: 'error',
  effect: 'prevents-start',
  affects: 'resourceId',
  remedy: 'Use a separate metadata device for each volume, or a unique index on a shared device.',
  sources: [
    { title: 'drbd.conf(5), meta-disk' },
    {
      title: "DRBD user's guide, external metadata",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-external-meta-data',
    },
  ],
  field: 'disks',
  claims: [METADATA_SLOTS],
  message({ name }, { all, others, names, index }) {
    const devices = formatNames([...new Set(all.map(({ own }) => index.get(own.text.split(' ')[0])))]);
    return `${name} uses the same metadata location on ${devices} ${others.length === 0 ? 'for two volumes' : `as ${names}`}.`;
  },
});
