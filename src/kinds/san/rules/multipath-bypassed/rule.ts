import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'san/multipath-bypassed',
  title: 'A single path is used instead of the multipath device',
  severity: 'error',
  remedy:
    'Use the device in /dev/mapper, or the UUID of the filesystem, instead of the path device. Then import the files again, or waive this finding.',
  sources: [
    { title: 'multipath(8)' },
    { title: 'Red Hat Enterprise Linux, Configuring device mapper multipath: Multipath device identifiers' },
  ],
  isObserved: true,
});
