import { expect, test } from 'vitest';
import { DEFAULT_ASSUMPTIONS } from '../../src/core/resilience/assumptions.ts';
import type { Design } from '../../src/core/model/design.ts';
import type { ServiceResilience } from '../../src/core/resilience/report.ts';
import { engine } from '../../src/engine/engine.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import { FenceDevice } from '../../src/kinds/cluster/index.ts';
import { change, extend } from '../rules/designs.ts';
import { designOf } from '../support/designOf.ts';

const firstOf = (design: Design): ServiceResilience => analyzeResilience(engine.analyze(design), 1).services[0]!;
const pauseOf = (design: Design, id: string): number | null =>
  firstOf(design).failures.find(({ elementId }) => elementId === id)!.interruptionSeconds;
const idsOf = (design: Design, wanted: string): string[] =>
  Object.values(design.elements).flatMap(({ id, type }) => (type === wanted ? [id] : []));

/** A template with the same change to each element of a type. */
function withAll(template: string, type: string, fields: object | null): Design {
  const design = designOf(template);
  return change(() => design, Object.fromEntries(idsOf(design, type).map((id) => [id, fields])))();
}

test('a primary with resource-and-stonith is frozen until its peer is fenced', () => {
  expect(pauseOf(designOf('postgresql-drbd'), 'server-bob')).toBe(3 + 3.6 + 10 + 2);
  expect(pauseOf(withAll('postgresql-drbd', 'drbd-resource', { fencing: 'resource-only' }), 'server-bob')).toBe(10.5);
  expect(pauseOf(withAll('postgresql-drbd', 'drbd-resource', { pingInt: 20 }), 'network-replication')).toBe(22.5);
});

test('the loss of a diskless tiebreaker stalls no write', () => {
  expect(pauseOf(designOf('drbd-tie-breaker'), 'server-charlie')).toBe(0);
});

test('a cut-off primary waits for its handler, and with I/O errors also for the restart of its services', () => {
  const pauseWith = (onNoQuorum, fencing = 'resource-and-stonith') =>
    pauseOf(withAll('drbd-tie-breaker', 'drbd-resource', { onNoQuorum, fencing }), 'network-replication');
  const { stopSeconds, mountSeconds, startSeconds, clientSeconds } = DEFAULT_ASSUMPTIONS;
  expect(pauseWith('suspend-io')).toBe(12.5);
  expect(pauseWith('suspend-io', 'resource-only')).toBe(12.5);
  expect(pauseWith('io-error')).toBe(12.5 + stopSeconds + mountSeconds + 3 * startSeconds + clientSeconds);
});

test('a kdump level takes its timeout before the next level is tried', () => {
  const base = withAll('postgresql-drbd', 'fence-device', { level: 2 });
  const [clusterId = ''] = idsOf(base, 'cluster');
  const fields = { clusterId, agent: 'fence_kdump', ip: '', delay: 0, level: 1 } as const;
  const design = extend(
    () => base,
    (build) => void build.add(FenceDevice, 'kdump', 'kdump', { ...fields, targetIds: idsOf(base, 'server') }),
  )();
  expect(firstOf(design).rtoSeconds).toBe(102.6);
});

test.each([
  [{ monitor: 'ethmonitor' }, 10 + 40],
  [{ monitor: 'ping', pingHosts: ['192.0.2.1'] }, 10 + 2 + 27 + 15],
])('the link monitor %j reports a lost link after %i s', (fields, seconds) => {
  const { worstRtoCauseId, worstRtoPhases } = firstOf(withAll('postgresql-drbd', 'floating-address', fields));
  expect(worstRtoCauseId).toBe('address-alice-client');
  expect(worstRtoPhases[0]).toMatchObject({ phase: 'detection', seconds });
});

test('priority-fencing-delay is skipped while more than half of the nodes are online', () => {
  const rtoOf = (template: string, priorityDelay: number | undefined): number =>
    firstOf(withAll(template, 'cluster', { priorityDelay })).rtoSeconds!;
  expect(rtoOf('drbd-tie-breaker', 30)).toBe(rtoOf('drbd-tie-breaker', undefined));
  expect(rtoOf('postgresql-drbd', 30)).toBeCloseTo(rtoOf('postgresql-drbd', undefined) + 30);
});

test('a quorum device votes 12 s after the last message of the lost node', () => {
  const { rtoPhases } = firstOf(designOf('drbd-two-sites'));
  expect(rtoPhases.slice(0, 3).map(({ phase, seconds }) => [phase, seconds])).toEqual([
    ['detection', 3],
    ['membership', 3.6],
    ['quorum', 5.4],
  ]);
});

test('the worst RTO of two sites is the loss of the active site, where only the watchdog can fence', () => {
  const { rtoSeconds, worstRtoSeconds, worstRtoCauseId } = firstOf(designOf('drbd-two-sites'));
  expect(worstRtoCauseId).toBe('site-north');
  expect(worstRtoSeconds).toBe(rtoSeconds! + 70);
});

test('there is no worst RTO if the loss of the active server is an outage', () => {
  expect(firstOf(withAll('postgresql-drbd', 'fence-device', null))).toMatchObject({
    worstRtoSeconds: null,
    worstRtoCauseId: null,
  });
});

test.each(['server-alice', 'server-bob'])('OCFS2 with O2CB waits for the heartbeat of %s to time out', (id) => {
  const pauseWith = (clusterStack) =>
    pauseOf(withAll('drbd-dual-primary', 'filesystem', { fsType: 'ocfs2', clusterStack }), id);
  expect(pauseWith('o2cb')).toBeGreaterThanOrEqual(120);
  expect(pauseWith('pcmk')).toBeLessThan(120);
});

test('without multipath, an unused LUN fails with the switch of its first paths', () => {
  const switchesOf = (multipath) => {
    const design = withAll('san', 'san-array', { multipath });
    const [lun] = idsOf(design, 'lun');
    const users = ['filesystem', 'mount', 'service'].flatMap((type) => idsOf(design, type));
    const unused = change(() => design, Object.fromEntries(users.map((id) => [id, null])))();
    const { singlePointsOfFailure } = analyzeResilience(engine.analyze(unused), 1).services.find(
      ({ id }) => id === lun,
    );
    return singlePointsOfFailure.filter((id) => id.startsWith('san-switch'));
  };
  expect([switchesOf(undefined), switchesOf('off')]).toEqual([[], ['san-switch-a']]);
});
