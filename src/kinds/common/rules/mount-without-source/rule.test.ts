import { expect, test } from 'vitest';
import { change, template } from '#tests/rules/designs.ts';
import { findingOf, ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'the filesystem is gone': {
      design: change('drbd-single-primary', { 'mount-alice-srv-kolab': { sourceId: undefined } }),
      reports: ['mount-alice-srv-kolab'],
    },
  },
  good: {
    'each mount has one': template('nas'),
  },
});

test('offers the data disk, but not the OS disk', () => {
  const design = change('drbd-single-primary', { 'mount-alice-srv-kolab': { sourceId: undefined } })();
  expect(findingOf(rule, design).gestures).toEqual([{ link: 'mount-alice-srv-kolab', to: 'disk-alice-kolab' }]);
});
