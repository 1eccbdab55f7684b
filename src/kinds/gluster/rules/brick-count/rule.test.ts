import { expect, test } from 'vitest';
import { change, template } from '#tests/rules/designs.ts';
import { findingOf, ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'one brick of two': {
      design: change('glusterfs', { 'brick-2': null }),
      reports: ['gluster-volume-gv0'],
      message: /one brick/,
    },
    'two bricks for three copies': {
      design: change('glusterfs', { 'gluster-volume-gv0': { setSize: 3 } }),
      reports: ['gluster-volume-gv0'],
    },
  },
  good: {
    'two of two': template('glusterfs'),
    'two sets of one': change('glusterfs', { 'gluster-volume-gv0': { form: 'distribute' } }),
  },
});

test.each([
  ['replicate', 'setSize'],
  ['disperse', 'setSize'],
  ['arbiter', 'form'],
])('the field to change in a volume of the form %s is %s', (form, field) => {
  const design = change('glusterfs', { 'gluster-volume-gv0': { form, setSize: 3 } })();
  expect(findingOf(rule, design).field).toBe(field);
});
