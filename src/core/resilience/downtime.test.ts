import { expect, test } from 'vitest';
import { estimateDowntime } from './downtime.ts';

test.each([
  [100, 0.04],
  [90, 0.24],
])('with %d %% of failovers working, a pair has %d outages per year', (coveragePercent, outages) => {
  // Each server fails twice a year, and finds its peer down 1 % of the time: 2 × 2 × 0.01. The active one adds its failed failovers.
  const server = () => ({ unavailability: 0.01, failuresPerHour: 2 / 8760 });
  const failover = { componentId: 'active', seconds: 30, isFailover: true };
  const assumptions = { coveragePercent, manualRecoveryHours: 1 };
  expect(estimateDowntime([['active', 'standby']], [failover], server, assumptions).outagesPerYear).toBeCloseTo(
    outages,
    9,
  );
});
