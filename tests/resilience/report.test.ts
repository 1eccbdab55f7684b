import { expect, test } from 'vitest';
import { printDesign } from '../../src/core/model/printDesign.ts';
import { simulateStart } from '../../src/core/simulation/simulate.ts';
import { runSteps } from '#core/steps.ts';
import { engine } from '../../src/engine/engine.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import { storageLoss } from '../../src/engine/resilience/dataLoss.ts';
import { describePartitionImpact, statusOf } from '../../src/engine/resilience/serviceStatus.ts';
import { printHtml } from '../../src/formats/printers/printHtml.ts';
import { printDocumentText } from '../../src/formats/printers/printText.ts';
import { resilienceSections } from '../../src/formats/resilience/reportSections.ts';
import { subjectsOf } from '../../src/kinds/common/index.ts';
import { change } from '../rules/designs.ts';
import { designOf } from '../support/designOf.ts';

const PAIR = 'drbd-single-primary';
const unfenced = change(PAIR, { 'cluster-kolab': { fencing: 'off' }, 'drbd-kolab': { fencing: 'dont-care' } })();

const reportOf = (design, order = 1) => analyzeResilience(engine.analyze(design), order);
const imapOf = (design, order) => reportOf(design, order).services.find(({ id }) => id === 'service-imap');

function after(design, ids) {
  const group = engine
    .analyze(
      design,
      ids.map((elementId) => ({ type: 'fail', elementId })),
    )
    .groupOf('service-imap');
  return {
    group,
    status: statusOf(
      subjectsOf(group.paths).find(({ element }) => element.id === 'service-imap'),
      group,
    ),
  };
}

test.each([
  ['available', PAIR, []],
  ['degraded', PAIR, ['server-alice']],
  ['degraded', PAIR, ['disk-bob-kolab']],
  ['degraded', PAIR, ['fence-bob']],
  ['degraded', PAIR, ['address-bob-client']],
  ['degraded', 'san', ['san-switch-a']],
  ['degraded', 'glusterfs', ['brick-2']],
  ['unavailable', 'glusterfs', ['brick-1']],
  ['unavailable', PAIR, ['network-client']],
  ['unavailable', PAIR, ['network-replication', 'server-alice']],
  ['degraded', PAIR, ['server-alice', 'network-replication']],
  ['data-lost', PAIR, ['disk-alice-kolab', 'disk-bob-kolab']],
  ['data-lost', 'glusterfs', ['disk-gluster1-vdb', 'disk-gluster2-vdb']],
])('IMAP is %s in %s after %j', (status, template, ids) => {
  expect(after(designOf(template), ids).status).toBe(status);
});

test('a split brain names the partitions and what each side would lose, and counts as an outage', () => {
  const { group, status } = after(unfenced, ['network-ring', 'network-replication']);
  expect(status).toBe('split-brain');
  expect(describePartitionImpact(group)).toEqual([
    expect.stringContaining('alice, with quorum'),
    expect.stringContaining('bob, with quorum'),
    expect.stringMatching(/^If alice keeps kolab, everything written on bob/),
    expect.stringMatching(/^If bob keeps kolab, everything written on alice/),
  ]);
  expect(imapOf(unfenced, 2).contributions.map(({ elementId }) => elementId)).toContain('network-ring');
  const oneRing = change(() => unfenced, { 'cluster-kolab': { ringNetworkIds: ['network-ring'] } })();
  expect(imapOf(oneRing, 2).unavailability).toBeGreaterThan(imapOf(designOf(PAIR), 2).unavailability);
});

test('a cut set records the order that causes the outage', () => {
  expect(imapOf(designOf(PAIR), 2).scenarios).toContainEqual({
    elementIds: ['network-replication', 'server-alice'],
    status: 'unavailable',
    dependsOnOrder: true,
  });
});

test('the RTO follows the timeouts of the design', () => {
  const slow = change(PAIR, { 'cluster-kolab': { token: 10_000, priorityDelay: 20 }, 'fence-alice': { delay: 7 } })();
  const { rtoPhases, rtoSeconds } = imapOf({ ...slow, assumptions: { fencingSeconds: 1, startSeconds: 2 } });
  expect(Object.fromEntries(rtoPhases.map(({ phase, seconds }) => [phase, seconds]))).toEqual({
    detection: 10,
    membership: 12,
    fencing: 28,
    promotion: 3,
    mount: 5,
    start: 10,
    clients: 3,
  });
  expect(rtoSeconds).toBe(71);
});

test.each([
  ['glusterfs', 'server-gluster2', 20],
  [PAIR, 'server-bob', 18.6],
  [PAIR, 'fence-bob', 0],
])('in %s, the failure of %s stalls IMAP for %d s', (template, id, seconds) => {
  expect(imapOf(designOf(template)).failures.find(({ elementId }) => elementId === id).interruptionSeconds).toBe(
    seconds,
  );
});

test('NFS clients wait for the failover of the server and for its grace period', () => {
  const design = change(() => designOf('ha-nfs'), { 'nfs-server': { graceSeconds: 100 } })();
  const { failures } = reportOf(design).services[0];
  expect(failures.find(({ elementId }) => elementId === 'server-alice').interruptionSeconds).toBeCloseTo(
    3 + 3.6 + 15 + 3 + 5 + 15 + 100,
  );
});

test('a service is interrupted as long as a service that it requires', () => {
  const design = change(PAIR, {
    'service-web': {
      role: 'haproxy',
      dataPath: '',
      serverId: 'server-bob',
      standbyIds: [],
      callsIds: ['service-imap'],
    },
  })();
  const interruptionOf = (id) =>
    reportOf(design)
      .services.find((service) => service.id === id)
      .failures.find(({ elementId }) => elementId === 'server-alice').interruptionSeconds;
  expect(interruptionOf('service-web')).toBe(interruptionOf('service-imap'));
  expect(interruptionOf('service-web')).toBeGreaterThan(0);
});

test('a cloned service needs no start, and is reachable through any instance', () => {
  const design = change(PAIR, { 'service-web': { role: 'haproxy', dataPath: '', runsOn: 'all', callsIds: [] } })();
  const { rtoPhases, singlePointsOfFailure } = reportOf(design).services.find(({ id }) => id === 'service-web');
  expect(rtoPhases.map(({ phase }) => phase)).not.toContain('start');
  expect(singlePointsOfFailure).toEqual(['network-client']);
});

test('the RPO is unknown if the lost server has the only copy of a GlusterFS brick', () => {
  const design = designOf('glusterfs');
  const volume = Object.values(design.elements).find(({ form }) => form);
  const why = (fields) =>
    storageLoss(volume.id, 'server-gluster1', engine.analyze(change(() => design, { [volume.id]: fields })()).view)
      .error;
  expect(why({})).toBeUndefined();
  expect(why({ form: 'distribute' })).toContain('No complete copy of its data exists outside GlusterFS Node 1');
});

test('a result without an input is null, with the reason', () => {
  expect(imapOf(designOf(PAIR)).rpoSeconds).toBe(0);
  expect(imapOf(change(PAIR, { 'drbd-kolab': { protocol: 'A' } })())).toMatchObject({
    rpoSeconds: null,
    reasons: { rpoSeconds: expect.stringContaining('protocol A') },
  });
  expect(imapOf(change(PAIR, { 'fence-alice': null })())).toMatchObject({
    rtoSeconds: null,
    reasons: { rtoSeconds: expect.stringContaining('alice') },
  });
  expect(reportOf(designOf('san')).capacity).toMatchObject([
    { rawBytes: null, usableBytes: 2 * 1024 ** 4, reasons: { rawBytes: expect.any(String) } },
  ]);
});

test('the resync time needs the speed of the link', () => {
  expect(reportOf(designOf(PAIR)).capacity[0].resyncSeconds).toBeNull();
  const [{ usableBytes, rawBytes, resyncSeconds }] = reportOf(
    change(PAIR, { 'network-replication': { speed: 1_000 } })(),
  ).capacity;
  expect(rawBytes).toBe(1_000 * 1024 ** 3);
  expect(resyncSeconds).toBeCloseTo(usableBytes / 37.5e6);
});

test('assumptions are saved with the design, and an invalid one is refused with its place', () => {
  const design = { ...designOf(PAIR), assumptions: { coveragePercent: 95.5 } };
  expect(engine.load(printDesign(design))).toMatchObject({ ok: true, value: { assumptions: design.assumptions } });
  const invalid = engine.load(printDesign({ ...design, assumptions: { coveragePercent: 101 } }));
  expect(invalid).toMatchObject({
    ok: false,
    error: [{ place: '/assumptions/coveragePercent' }],
  });
});

test('names stay text in the reports', () => {
  const sections = resilienceSections(reportOf(change(PAIR, { 'server-alice': { name: '<script>\u001b[2J' } })()));
  expect(printHtml({ title: '<script>', paper: 'a4', sections })).not.toContain('<script');
  expect(printDocumentText('a\u001b', sections)).not.toContain('\u001b');
});

test('a simulation that does not converge says so', () => {
  let moves = 0;
  const decide = () => ({
    facts: undefined,
    steps: [],
    fence: [],
    placements: new Map([['p', { startedOn: [`server-${(moves += 1) % 2}`], promotedOn: [] }]]),
  });
  const { index } = engine.analyze(engine.newDesign('Test'));
  const state = runSteps(
    simulateStart({
      index,
      layers: {},
      managed: [],
      behaviors: [{ kindId: 'test', simulation: { decide } }],
    }),
  );
  expect(state).toMatchObject({ isUnsettled: true, steps: [{ text: 'The simulation did not converge.' }] });
});
