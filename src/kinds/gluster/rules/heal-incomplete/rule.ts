import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'gluster/heal-incomplete',
  title: 'GlusterFS reports an incomplete heal',
  severity: 'warning',
  remedy:
    'Bring all bricks and self-heal daemons online, run gluster volume heal VOLUME, and wait until no entries are listed. Then import the files again, or waive this finding.',
  sources: [{ title: 'Gluster Troubleshooting Guide, Troubleshooting Self-heal' }],
  isObserved: true,
});
