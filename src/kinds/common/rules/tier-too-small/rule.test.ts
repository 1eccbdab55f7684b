import { expect, test } from 'vitest';
import { change } from '#tests/rules/designs.ts';
import { findingOf, ruleCases } from '#tests/rules/ruleCases.ts';
import { designOf } from '#tests/support/designOf.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'four of three': {
      design: change(() => designOf('web-application'), { 'tier-web': { needs: 'count', count: 4 } }),
      reports: ['tier-web'],
      message: /has 3 of the 4 members/,
    },
    'no members': {
      design: change(() => designOf('web-application'), { 'tier-web': { memberIds: [] } }),
      reports: ['tier-web'],
      message: /has no members/,
    },
  },
  good: {
    'one of three': () => designOf('web-application'),
    'three of three': change(() => designOf('web-application'), { 'tier-web': { needs: 'count', count: 3 } }),
  },
});

test.each([
  { fields: { needs: 'count', count: 4 }, field: 'count' },
  { fields: { memberIds: [] }, field: 'memberIds' },
])('the field to change is $field', ({ fields, field }) => {
  expect(findingOf(rule, change(() => designOf('web-application'), { 'tier-web': fields })()).field).toBe(field);
});
