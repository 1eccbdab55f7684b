import { expect, test } from 'vitest';
import { change, template } from '#tests/rules/designs.ts';
import { findingOf, ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'no disk': { design: change('glusterfs', { 'brick-1': { backingId: undefined } }), reports: ['brick-1'] },
  },
  good: {
    'a disk for each': template('glusterfs'),
  },
});

test('suggests a disk for the brick', () => {
  const design = change('glusterfs', { 'brick-1': { backingId: undefined } })();
  expect(findingOf(rule, design).suggestions).toMatchObject([
    { label: 'Give the brick of gv0 on GlusterFS Node 1 a disk' },
  ]);
});
