import { patchElement } from '#core/edits/edit.ts';
import { defineRule, type Fix } from '#core/rules/rule.ts';
import { GlusterVolume, Peer, Pool } from '../../model/elements.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { byName } from '#core/rules/formatNames.ts';
import { siteOf } from '#kinds/common/index.ts';
import { peersNeeded } from '../../simulation/serverQuorum.ts';

export const rule = defineRule({
  id: 'gluster/server-quorum-off',
  title: 'Server quorum is disabled',
  severity: 'warning',
  remedy: 'If the peers are at two sites, first add a peer at a third site. Then enable server quorum.',
  sources: [
    {
      title: 'Gluster docs, Arbiter volumes and quorum options',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/arbiter-volumes-and-quorum/',
    },
  ],
  appliesTo: [GlusterVolume],
  check(volume, { index }) {
    const peers = index.by(Peer, 'poolId', volume.poolId);
    if (volume.serverQuorum === 'on' || peers.length < 3) return [];
    const message = `${volume.name} has server quorum disabled in a pool of ${peers.length} peers, so an isolated minority can still change its configuration.`;
    const enable: Fix = {
      label: `Enable server quorum for ${volume.name}`,
      edit: (design) => patchElement(design, volume.id, { serverQuorum: 'on' }),
    };
    const needed = peersNeeded(index.find(Pool, volume.poolId), peers.length);
    const deciding = [...groupBy(peers, ({ serverId }) => siteOf(serverId, index))].flatMap(([site, { length }]) =>
      site && length < peers.length && peers.length - length < needed ? site : [],
    );
    if (deciding.length === 0) return [{ message, fix: enable }];
    const names = byName(deciding).map(({ name }) => name);
    return [
      {
        message: `${message} With server quorum, the loss of ${names.join(' or ')} would stop all bricks.`,
        alternatives: [enable],
      },
    ];
  },
});
