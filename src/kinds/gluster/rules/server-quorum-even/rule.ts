import { defineRule } from '#core/rules/rule.ts';
import { GlusterVolume, Peer, Pool } from '../../model/elements.ts';
import { peersNeeded } from '../../simulation/serverQuorum.ts';

export const rule = defineRule({
  id: 'gluster/server-quorum-even',
  title: 'Server quorum with an even number of peers',
  severity: 'info',
  remedy:
    'Use an odd number of peers. The additional peer needs no data bricks, but place the arbiters of two-replica volumes on it.',
  risk: 'This number of storage servers tolerates no more failures than one server fewer would.',
  sources: [
    {
      title: 'Gluster docs, Arbiter volumes and quorum options',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/arbiter-volumes-and-quorum/',
    },
    {
      title: 'GlusterFS 10 source, glusterd-server-quorum.c',
      url: 'https://github.com/gluster/glusterfs/blob/v10.3/xlators/mgmt/glusterd/src/glusterd-server-quorum.c',
    },
  ],
  appliesTo: [Pool],
  check(pool, { index }) {
    const total = index.by(Peer, 'poolId', pool.id).length;
    const spare = total - peersNeeded(pool, total);
    if (total % 2 === 1 || spare < 1 || spare > total - 1 - peersNeeded(pool, total - 1)) return [];
    if (index.by(GlusterVolume, 'poolId', pool.id).every(({ serverQuorum }) => serverQuorum === 'off')) return [];
    return [
      {
        message: `With ${total} peers, the server quorum of ${pool.name} tolerates the loss of ${spare}, which is no better than with ${total - 1} peers.`,
      },
    ];
  },
});
