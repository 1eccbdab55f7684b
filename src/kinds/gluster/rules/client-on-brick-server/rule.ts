import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { candidateServersOf, Mount } from '#kinds/common/index.ts';
import { Brick, GlusterVolume } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/client-on-brick-server',
  title: 'Client also hosts a brick',
  severity: 'info',
  remedy: 'Plan for losing the services and the brick of this server at the same time.',
  risk: 'The same servers run the services and hold copies of the data. The failure of one therefore affects both at once. Separate storage servers would avoid that.',
  sources: [
    {
      title: 'Gluster docs, Setting up clients',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Setting-Up-Clients/',
    },
  ],
  appliesTo: [Mount],
  check(mount, { index }) {
    const volume = index.find(GlusterVolume, mount.sourceId);
    if (!volume) return [];
    const both = candidateServersOf(mount).filter((serverId) =>
      index.by(Brick, 'serverId', serverId).some(({ volumeId }) => volumeId === volume.id),
    );
    if (both.length === 0) return [];
    return [
      {
        message: `${volume.name} is mounted on ${formatNames(both.map((id) => index.get(id)))}, where it also has bricks. A server failure affects both the services and a copy of the data.`,
        related: both,
      },
    ];
  },
});
