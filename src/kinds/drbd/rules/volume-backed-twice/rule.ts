import type { ElementId } from '#core/model/element.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Replica } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'drbd/volume-backed-twice',
  title: 'Volume has two backing disks on one replica',
  severity: 'error',
  effect: 'prevents-start',
  affects: 'resourceId',
  remedy: 'Keep one backing disk for each volume.',
  sources: [{ title: 'drbd.conf(5), disk' }],
  field: 'disks',
  appliesTo: [Replica],
  check(replica, { index }) {
    const seen = new Set<ElementId>();
    const twice = replica.disks.filter(({ volumeId }) => seen.has(volumeId) || !seen.add(volumeId));
    if (twice.length === 0) return [];
    return [
      {
        message: `${replica.name} has more than one backing disk for ${formatNames([...new Set(twice.map(({ volumeId }) => index.get(volumeId)))])}.`,
      },
    ];
  },
});
