import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'cluster/filesystem-device-wrong',
  title: 'Filesystem resource has the wrong device or type',
  severity: 'error',
  effect: 'risks-data',
  isObserved: true,
  remedy:
    'Mount the DRBD device of the resource, with the type of the filesystem on it. Then import the files again, or waive this finding.',
  sources: [
    { title: "DRBD user's guide, Integrating DRBD with Pacemaker clusters" },
    { title: 'ocf_heartbeat_Filesystem(7)' },
  ],
});
