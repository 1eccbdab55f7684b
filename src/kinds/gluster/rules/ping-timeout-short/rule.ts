import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { GlusterVolume } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/ping-timeout-short',
  title: 'Ping timeout too short or disabled',
  severity: 'warning',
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
    if (volume.pingTimeout >= 10) return [];
    return [
      {
        message:
          volume.pingTimeout === 0
            ? `${volume.name} never times out an unresponsive server, so its clients hang until the server returns.`
            : `${volume.name} disconnects a server after ${volume.pingTimeout} ${volume.pingTimeout === 1 ? 'second' : 'seconds'}, which high load alone can trigger.`,
        fix: {
          label: `Set the ping timeout of ${volume.name} to 20 seconds`,
          edit: (design) => patchElement(design, volume.id, { pingTimeout: 20 }),
        },
      },
    ];
  },
});
