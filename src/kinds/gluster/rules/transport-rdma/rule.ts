import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { GlusterVolume, Peer } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/transport-rdma',
  title: 'RDMA transport is no longer supported',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Set the transport to TCP.',
  sources: [
    {
      title: 'Gluster docs, RDMA transport',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/RDMA-Transport/',
    },
    { title: 'gluster(8), volume create' },
  ],
  appliesTo: [GlusterVolume],
  check(volume, { index }) {
    if (volume.transport === undefined || volume.transport === 'tcp') return [];
    const releases = index.by(Peer, 'poolId', volume.poolId).map(({ release }) => release);
    if (releases.length > 0 && releases.every((release) => release !== undefined && release < RDMA_REMOVED)) return [];
    return [
      {
        message: `${volume.name} uses the transport ${volume.transport}. GlusterFS still accepts the setting, but RDMA support was removed in version ${RDMA_REMOVED}.`,
        fix: {
          label: `Set the transport of ${volume.name} to TCP`,
          edit: (design) => patchElement(design, volume.id, { transport: 'tcp' }),
        },
      },
    ];
  },
});

/** The GlusterFS version that removed the RDMA transport (GlusterFS 8 release notes). */
const RDMA_REMOVED = 8;
