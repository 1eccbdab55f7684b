import { expect, test } from 'vitest';
import { designOf } from '#tests/support/designOf.ts';
import { patchElement } from '#core/edits/edit.ts';
import type { Goal } from '#core/model/goal.ts';
import { engine } from '#engine/engine.ts';
import { rule } from './rule.ts';

/** With a bond, the link of the active server is no single point of failure. */
const bonded = () => patchElement(designOf('postgresql-drbd'), 'address-alice-client', { linkType: 'bond' });

const findingsWith = (goal: Goal, design = bonded()) =>
  engine.analyze({ ...design, goal }).findings.filter(({ ruleId }) => ruleId === rule.id);

test.each<[Goal, RegExp]>([
  [{ maxDowntimeMinutes: 30 }, /^PostgreSQL has an estimated 5\d min of downtime per year; the goal is 30 min\.$/],
  [
    { maxRtoSeconds: 20 },
    /RTO of \d+ s after a failure of Data Disk of alice; the goal is 20 s\. The longest phase is/,
  ],
  [{ survives: ['server', 'switch'] }, /^PostgreSQL does not survive the loss of client network\.$/],
  [{ survives: ['site'] }, /no site/],
])('reports the goal %j with one warning', (goal, message) => {
  expect(findingsWith(goal)).toMatchObject([{ severity: 'warning', message: expect.stringMatching(message) }]);
});

test('an RTO goal is missed if the service stays on a server that has lost its link', () => {
  expect(findingsWith({ maxRtoSeconds: 120 }, designOf('postgresql-drbd'))).toMatchObject([
    { message: expect.stringContaining('does not fail over after a failure of client link of alice') },
  ]);
});

test('accepts a goal that is met', () => {
  expect(findingsWith({ maxDowntimeMinutes: 70, maxRtoSeconds: 120, maxRpoSeconds: 0, survives: ['server'] })).toEqual(
    [],
  );
  expect(findingsWith({ survives: ['site'] }, designOf('drbd-two-sites'))).toEqual([]);
});

test('services with the same results share one finding', () => {
  const [finding, ...others] = findingsWith({ maxDowntimeMinutes: 30 }, designOf('drbd-single-primary'));
  expect([finding?.related.length, others]).toEqual([4, []]);
});
