import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { GlusterVolume, Peer } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/server-quorum-off',
  title: 'Server quorum is disabled',
  severity: 'warning',
  remedy: 'Enable server quorum.',
  sources: [
    {
      title: 'Gluster docs, Arbiter volumes and quorum options',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/arbiter-volumes-and-quorum/',
    },
  ],
  appliesTo: [GlusterVolume],
  check(volume, { index }) {
    const peers = index.by(Peer, 'poolId', volume.poolId).length;
    if (volume.serverQuorum === 'on' || peers < 3) return [];
    return [
      {
        message: `${volume.name} has server quorum disabled in a pool of ${peers} peers, so an isolated minority can still change its configuration.`,
        fix: {
          label: `Enable server quorum for ${volume.name}`,
          edit: (design) => patchElement(design, volume.id, { serverQuorum: 'on' }),
        },
      },
    ];
  },
});
