import { patchElement } from '#core/edits/edit.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { GlusterVolume } from '../../model/elements.ts';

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
    if (volume.encryption === 'tls' || open.length === 0) return [];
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
