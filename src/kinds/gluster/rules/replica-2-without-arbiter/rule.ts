import type { DesignIndex } from '#core/model/designIndex.ts';
import { byName, formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Server } from '#kinds/common/index.ts';
import { arbiterActions } from '../../edits/actions.ts';
import { bricksOf } from '../../model/brickSets.ts';
import { GlusterVolume, Peer } from '../../model/elements.ts';
import { quorumTypeOf } from '../../simulation/clientQuorum.ts';

export const rule = defineRule({
  id: 'gluster/replica-2-without-arbiter',
  title: 'Replica 2 without an arbiter',
  severity: 'error',
  labSeverity: 'warning',
  remedy: 'Add a third replica or an arbiter brick on a third server, or change the volume type to use a thin arbiter.',
  sources: [
    {
      title: 'Gluster docs, Split brain and the ways to deal with it',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Split-brain-and-ways-to-deal-with-it/',
    },
    {
      title: 'Gluster docs, Arbiter volumes and quorum options',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/arbiter-volumes-and-quorum/',
    },
  ],
  field: 'form',
  yieldsTo: ['gluster/brick-count', 'gluster/volume-without-bricks'],
  appliesTo: [GlusterVolume],
  check(volume, { index }) {
    if (volume.form !== 'replicate' || volume.setSize !== 2 || !lettingOneWrite(volume)) return [];
    const voters = votersWithoutBrick(volume, index);
    const dummies =
      voters.length === 0
        ? ''
        : ` The vote of ${formatNames(voters)} without a brick does not help, because server quorum counts servers instead of copies.`;
    return [
      {
        message: `${volume.name} has two replicas and no arbiter. Two consecutive outages can leave files in split brain.${dummies}`,
        related: voters.slice(0, MAX_RELATED).map(({ id }) => id),
        suggestions: arbiterActions(volume, index)
          .slice(0, 1)
          .map(({ label, edit }) => ({ label, edit })),
      },
    ];
  },
});

/** True if either of two replicas may write alone. Other rules cover a quorum that requires the first brick or both. */
function lettingOneWrite(volume: GlusterVolume): boolean {
  const type = quorumTypeOf(volume, 2);
  return type === 'none' || (type === 'fixed' && volume.quorumCount === 1);
}

/** The maximum number of related elements, which keeps the check linear. */
const MAX_RELATED = 9;

/** The servers of the pool that count for the server quorum of the volume and hold no brick of it, sorted by name. */
function votersWithoutBrick(volume: GlusterVolume, index: DesignIndex): readonly Server[] {
  const holders = new Set(bricksOf(index, volume).map(({ serverId }) => serverId));
  if (volume.serverQuorum === 'off' || holders.size === 0) return [];
  const voters = index.by(Peer, 'poolId', volume.poolId).filter(({ serverId }) => !holders.has(serverId));
  return byName(voters.flatMap(({ serverId }) => index.find(Server, serverId) ?? []));
}
