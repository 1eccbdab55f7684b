import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'gluster/split-brain',
  title: 'GlusterFS reports files in split-brain',
  severity: 'warning',
  remedy:
    'Choose the valid copy of each entry with gluster volume heal VOLUME split-brain. Then import the files again, or waive this finding.',
  sources: [{ title: 'Gluster Troubleshooting Guide, Heal info and split-brain resolution' }],
  isObserved: true,
});
