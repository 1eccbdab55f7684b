import { expect, test } from 'vitest';
import { designOf } from '#tests/support/designOf.ts';
import type { Goal } from '#core/model/goal.ts';
import { engine } from '#engine/engine.ts';
import { rule } from './rule.ts';

const findingsWith = (goal: Goal, id = 'postgresql-drbd') =>
  engine.analyze({ ...designOf(id), goal }).findings.filter(({ ruleId }) => ruleId === rule.id);

test.each<[Goal, RegExp]>([
  [{ maxDowntimeMinutes: 30 }, /^PostgreSQL has an estimated 6\d min of downtime per year; the goal is 30 min\.$/],
  [
    { maxRtoSeconds: 20 },
    /RTO of \d+ s after a failure of Data Disk of alice; the goal is 20 s\. The longest phase is/,
  ],
  [{ survives: ['server', 'switch'] }, /^PostgreSQL does not survive the loss of client network\.$/],
  [{ survives: ['site'] }, /no site/],
])('reports the goal %j with one warning', (goal, message) => {
  expect(findingsWith(goal)).toMatchObject([{ severity: 'warning', message: expect.stringMatching(message) }]);
});

test('accepts a goal that is met', () => {
  expect(findingsWith({ maxDowntimeMinutes: 70, maxRtoSeconds: 120, maxRpoSeconds: 0, survives: ['server'] })).toEqual(
    [],
  );
  expect(findingsWith({ survives: ['site'] }, 'drbd-two-sites')).toEqual([]);
});

test('services with the same results share one finding', () => {
  const [finding, ...others] = findingsWith({ maxDowntimeMinutes: 30 }, 'drbd-single-primary');
  expect([finding?.related.length, others]).toEqual([4, []]);
});
