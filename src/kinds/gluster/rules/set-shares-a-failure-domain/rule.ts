import type { DesignIndex } from '#core/model/designIndex.ts';
import { byName, formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Disk, lossCause, Server, sharedFailures, type SharedFailure } from '#kinds/common/index.ts';
import { brickSetsOf, type BrickSet } from '../../model/brickSets.ts';
import { GlusterVolume, type Brick } from '../../model/elements.ts';
import { thinArbiterOf } from '../../model/thinArbiter.ts';
import { hasUniqueBrickPositions } from '../hasUniqueBrickPositions.ts';

export const rule = defineRule({
  id: 'gluster/set-shares-a-failure-domain',
  title: 'Bricks of a set share a failure domain',
  severity: 'warning',
  labSeverity: 'info',
  remedy: 'Distribute the bricks of each set across separate racks, power feeds and enclosures.',
  sources: [
    {
      title: 'Gluster docs, Setting up volumes',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Setting-Up-Volumes/',
    },
    {
      title: 'Gluster docs, Arbiter volumes and quorum options',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/arbiter-volumes-and-quorum/',
    },
  ],
  appliesTo: [GlusterVolume],
  check(volume, { index }) {
    if (volume.form === 'distribute' || !hasUniqueBrickPositions(volume, index)) return [];
    const hits = new Map<SharedFailure['domain'], Brick[][]>();
    const thinArbiter = index.find(Server, thinArbiterOf(volume));
    for (const set of brickSetsOf(index, volume)) {
      for (const { domain, elements } of sharedFailures(
        [...hardwareOf(set, index), ...(thinArbiter ? [thinArbiter] : [])],
        index,
      )) {
        const lost = takenWith(new Set(elements.map(({ id }) => id)), set);
        const losesArbiter = elements.some(({ id }) => id === thinArbiter?.id);
        if (!losesArbiter && !isTooMany(volume, set, lost)) continue;
        const sets = hits.get(domain);
        if (sets) sets.push(lost);
        else hits.set(domain, [lost]);
      }
    }
    return byName([...hits.keys()]).map((domain) => {
      const sets = hits.get(domain) ?? [];
      const [first = []] = sets;
      const bricks = sets.length === 1 ? formatNames(first) : `bricks of ${sets.length} sets`;
      const what = thinArbiter && first.length === 1 ? `${bricks} and its thin arbiter` : bricks;
      return {
        message: `If ${domain.name} fails, ${volume.name} loses ${what}, which is more than a set can tolerate.`,
        cause: lossCause(domain),
        related: [domain.id, ...first.map(({ id }) => id)],
      };
    });
  },
});

/** What the bricks of a set depend on: their servers and disks. */
function hardwareOf(set: BrickSet, index: DesignIndex): readonly (Server | Disk)[] {
  return set.bricks.flatMap(({ serverId, backingId }) =>
    [index.find(Server, serverId), index.find(Disk, backingId)].filter((element) => element !== undefined),
  );
}

function takenWith(lost: ReadonlySet<string>, set: BrickSet): Brick[] {
  return set.bricks.filter(({ serverId, backingId }) => lost.has(serverId) || lost.has(backingId ?? ''));
}

/** True if bricks on several servers fail and the rest has no majority or too few fragments. */
function isTooMany(volume: GlusterVolume, set: BrickSet, lost: readonly Brick[]): boolean {
  if (new Set(lost.map(({ serverId }) => serverId)).size < 2) return false;
  return volume.form === 'disperse' ? lost.length > volume.redundancy : lost.length * 2 >= set.bricks.length;
}
