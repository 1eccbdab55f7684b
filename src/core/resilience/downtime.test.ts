import { expect, test } from 'vitest';
import { componentReliability, estimateDowntime, reliabilityOf, withTakeover } from './downtime.ts';

test.each([
  [100, 0.04],
  [90, 0.24],
])('with %d percent of failovers working, a pair has %d outages per year', (coveragePercent, outages) => {
  // Each server fails twice a year, and finds its peer down 1 % of the time: 2 × 2 × 0.01. The active one adds its failed failovers.
  const server = () => ({ unavailability: 0.01, failuresPerHour: 2 / 8760 });
  const failover = { componentId: 'active', seconds: 30, isFailover: true };
  const assumptions = { coveragePercent, manualRecoveryHours: 1 };
  expect(
    estimateDowntime([{ elementIds: ['active', 'standby'] }], [failover], server, assumptions).outagesPerYear,
  ).toBeCloseTo(outages, 9);
});

const close = (value) => expect.closeTo(value, 12);

test('a component fails once in its MTBF and MTTR together, and never without a class', () => {
  const assumptions = { serverMtbfHours: 90, serverMttrHours: 10 };
  expect(reliabilityOf('server', assumptions)).toEqual({ unavailability: 0.1, failuresPerHour: 0.01 });
  expect(reliabilityOf(undefined, assumptions)).toEqual({ unavailability: 0, failuresPerHour: 0 });
});

test.each([
  [4, 0.005],
  [0, 0.02],
])('with a manual recovery of %d h, an unavailability of 0.02 is %d failures per hour', (manualRecoveryHours, rate) => {
  expect(componentReliability({ unavailability: 0.02, isStated: true }, { manualRecoveryHours }).failuresPerHour).toBe(
    rate,
  );
});

test.each([
  [1_800, 0.8 * 0.005 + 0.2 * 0.1],
  [72_000, 0.1],
])('a takeover after %d s shortens the outages of 10 h in which it works', (seconds, unavailability) => {
  const own = { unavailability: 0.1, failuresPerHour: 0.01 };
  expect(withTakeover(own, seconds, { coveragePercent: 80 }).unavailability).toBeCloseTo(unavailability, 12);
});

test('failovers and stalls add to the downtime, and contributions come largest first', () => {
  const reliability = (id) =>
    id === 'perfect' ? { unavailability: 0, failuresPerHour: 0 } : { unavailability: 0.1, failuresPerHour: 0.01 };
  const interruptions = [
    { componentId: 'standby', seconds: 360, isFailover: false },
    { componentId: 'active', seconds: 1_800, isFailover: true },
    { componentId: 'fence', seconds: 0, isFailover: false },
  ];
  const cutSets = [{ elementIds: ['standby', 'active'] }, { elementIds: ['perfect', 'other'] }];
  // Per failure, the stall costs 0.1 h, and the failover 0.8 × 0.5 h + 0.2 × 3 h = 1 h.
  expect(
    estimateDowntime(cutSets, interruptions, reliability, { coveragePercent: 80, manualRecoveryHours: 3 }),
  ).toEqual({
    staticUnavailability: close(0.01),
    failoverUnavailability: close(0.001 + 0.01),
    outagesPerYear: close(87.6 * (0.1 + 0.1 + 0.2)),
    contributions: [
      { elementId: 'active', birnbaum: close(0.1), unavailability: close(0.01 + 0.01) },
      { elementId: 'standby', birnbaum: close(0.1), unavailability: close(0.01 + 0.001) },
    ],
  });
});

test('a split brain lasts until the repair, and then for a manual recovery', () => {
  const link = () => ({ unavailability: 0.04, failuresPerHour: 0.01 });
  const cutSets = [{ elementIds: ['link'], status: 'split-brain' }];
  expect(estimateDowntime(cutSets, [], link, { coveragePercent: 99, manualRecoveryHours: 3 })).toMatchObject({
    staticUnavailability: close(0.04),
    failoverUnavailability: close(0.03),
  });
});

test('a server without an OS disk has the failures of one', () => {
  const assumptions = { serverMtbfHours: 90, serverMttrHours: 10, osDiskMtbfHours: 198, osDiskMttrHours: 2 };
  expect(componentReliability({ class: 'server', lacksOsDisk: true }, assumptions)).toEqual({
    unavailability: close(1 - 0.9 * 0.99),
    failuresPerHour: close(0.015),
  });
});
