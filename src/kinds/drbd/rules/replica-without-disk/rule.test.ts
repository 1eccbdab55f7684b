import { expect, test } from 'vitest';
import { change, template } from '#tests/rules/designs.ts';
import { findingOf, ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'bob has no disk': {
      design: change('drbd-single-primary', { 'drbd-kolab-bob': { disks: [] } }),
      reports: ['drbd-kolab-bob'],
    },
    'the disk was taken away': {
      design: change('drbd-single-primary', { 'disk-bob-kolab': null }),
      reports: ['drbd-kolab-bob'],
    },
  },
  good: {
    'both have disks': template('drbd-single-primary'),
    'a tie-breaker has none': change('drbd-single-primary', { 'drbd-kolab-bob': { role: 'tie-breaker', disks: [] } }),
  },
});

test('suggests a new disk', () => {
  const design = change('drbd-single-primary', { 'disk-bob-kolab': null })();
  expect(findingOf(rule, design).suggestions).toMatchObject([{ label: expect.stringContaining('a new disk on bob') }]);
});
