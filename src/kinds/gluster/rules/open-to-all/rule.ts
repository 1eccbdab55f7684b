import { patchElement } from '#core/edits/edit.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { externalClientsOf, Mount } from '#kinds/common/index.ts';
import { Brick, GlusterVolume } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/open-to-all',
  title: 'Any host can mount the volume',
  severity: 'warning',
  remedy: 'Allow only the servers that mount the volume, or enable TLS with certificates from your own CA.',
  sources: [
    {
      title: 'Gluster docs, Tuning volume options',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Tuning-Volume-Options/',
    },
    {
      title: 'Gluster docs, Setting up GlusterFS with SSL/TLS',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/SSL/',
    },
  ],
  appliesTo: [GlusterVolume],
  check(volume, { index }) {
    const open = (volume.allow ?? []).filter((entry) => /^[*.]+$/.test(entry));
    if (volume.encryption === 'tls') return [];
    if (hasNoClientList(volume, index)) {
      const message = `${volume.name} has no clients, so auth.allow keeps its default and any host can mount it.`;
      return [{ message, field: 'externalClients', isMissingValue: true }];
    }
    if (open.length === 0) return [];
    return [
      {
        message: `${volume.name} allows ${open[0] ?? ''}, so any host that can reach ${formatName(index, volume.poolId)} can mount it and read and write all data.`,
        fix: {
          label: `Allow only the servers that mount ${volume.name}`,
          edit: (design) => patchElement(design, volume.id, { allow: undefined }),
        },
      },
    ];
  },
});

/** True if the bundle creates the volume, and has no client to allow. */
function hasNoClientList(volume: GlusterVolume, index: DesignIndex): boolean {
  if (volume.imported || index.by(Brick, 'volumeId', volume.id).length === 0) return false;
  return [volume.allow ?? [], index.by(Mount, 'sourceId', volume.id), externalClientsOf(volume, index)].every(
    ({ length }) => length === 0,
  );
}
