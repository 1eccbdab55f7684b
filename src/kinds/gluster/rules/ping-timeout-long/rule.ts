import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { GlusterVolume } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/ping-timeout-long',
  title: 'Ping timeout too long',
  severity: 'info',
  remedy: 'Set the ping timeout to a value from 10 to 20 seconds.',
  sources: [
    {
      title: 'Gluster docs, Tuning volume options',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Tuning-Volume-Options/',
    },
  ],
  appliesTo: [GlusterVolume],
  originFields: ['gluster-volume.pingTimeout'],
  check(volume) {
    if (volume.pingTimeout < 42) return [];
    return [
      {
        message: `If a server of ${volume.name} loses power, all clients block for ${volume.pingTimeout} seconds.`,
        fix: {
          label: `Set the ping timeout of ${volume.name} to 20 seconds`,
          edit: (design) => patchElement(design, volume.id, { pingTimeout: 20 }),
        },
      },
    ];
  },
});
