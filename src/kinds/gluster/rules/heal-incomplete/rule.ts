import { defineFileRule, hasMistake } from '#core/rules/defineFileRule.ts';
import { setOf } from '../../model/brickSets.ts';
import { Brick, GlusterVolume } from '../../model/elements.ts';

export const rule = defineFileRule({
  id: 'gluster/heal-incomplete',
  title: 'GlusterFS reports an incomplete heal',
  severity: 'warning',
  effect: 'starts-outdated',
  remedy:
    'Bring all bricks and self-heal daemons online, run gluster volume heal VOLUME, and wait until no entries are listed. Then import the files again, or mark the faults as repaired.',
  sources: [{ title: 'Gluster Troubleshooting Guide, Troubleshooting Self-heal' }],
  isObserved: true,
  // A brick lists what others lack. Those are the offline bricks of its set, or else the ones that list nothing.
  effectOf: ({ id }, _mistake, { index }) => {
    const volume = index.find(GlusterVolume, index.find(Brick, id)?.volumeId);
    const set = setOf(id, index);
    if (!volume || !set) return null;
    const silent = set.bricks.filter((one) => !hasMistake(one, 'gluster/heal-incomplete'));
    const offline = silent.filter((one) => hasMistake(one, 'gluster/brick-offline'));
    const stale = offline.length > 0 ? offline : silent;
    const sources = set.bricks.filter((one) => one !== set.arbiter && !stale.includes(one)).length;
    const needed = volume.form === 'disperse' ? set.bricks.length - volume.redundancy : 1;
    return stale.length > 0 && sources >= needed
      ? { type: 'starts-outdated', elementIds: stale.map((one) => one.id) }
      : { type: 'risks-data', elementIds: [volume.id] };
  },
});
