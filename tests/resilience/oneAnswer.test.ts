import { describe, expect, test } from 'vitest';
import * as api from '../../src/api/index.ts';
import { simulateDesign } from '../../src/api/simulateDesign.ts';
import { findShortfalls, MINUTES_PER_YEAR } from '../../src/core/resilience/shortfalls.ts';
import { engine } from '../../src/engine/engine.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import { judgeGoal } from '../../src/formats/resilience/judgeGoal.ts';
import { improveDesign } from '../../src/improve/improveDesign.ts';
import { change } from '../rules/designs.ts';
import { designOf } from '../support/designOf.ts';

const changed = (id, changes) => change(() => designOf(id), changes)();
const without = (id, type) => {
  const design = designOf(id);
  return engine.remove(
    design,
    Object.values(design.elements).flatMap((one) => (type(one) ? one.id : [])),
  );
};
const reportOf = (design) => analyzeResilience(engine.simulate(design), 1);
const minutes = (unavailability) => Math.round(unavailability * MINUTES_PER_YEAR);
const pointsOf = (report) =>
  report.services[0].singlePointsOfFailure.map((id) => report.components.find((one) => one.id === id).name);

test('a recovery site changes neither downtime, and the implied site is in no list of failures', () => {
  const [pair, recovery] = ['postgresql-drbd', 'drbd-recovery-site'].map((id) => reportOf(designOf(id)));
  const figuresOf = ({ services: [own] }) => [own.unavailability, own.unavailabilityWithSiteLoss].map(minutes);
  expect([figuresOf(pair), figuresOf(recovery)]).toEqual([
    [65, 209],
    [65, 209],
  ]);
  expect(pair.implied).toMatchObject([{ sort: 'site', elementIds: ['server-alice', 'server-bob'] }]);
  expect(JSON.stringify([pair.services, pair.components])).not.toContain('implied');
});

describe('what a design leaves out', () => {
  test.each([
    ['postgresql-drbd', 'client', ['implied client network', 'implied client link of alice']],
    ['nas', 'storage', ['implied storage network', 'implied storage link of Kolab Server 1']],
    ['glusterfs', 'storage', ['implied storage network', 'implied storage link of Kolab Server 1']],
  ])('is implied: in %s, the %s network', (id, purpose, names) => {
    const design = without(id, (one) => one.type === 'network' && one.purpose === purpose);
    expect(pointsOf(reportOf(design))).toEqual(expect.arrayContaining(names));
  });

  test('is implied: the storage of a guest', () => {
    const report = reportOf(without('san-guests', ({ type }) => type === 'lun'));
    expect(pointsOf(report)).toContain('implied storage of web');
    expect(findShortfalls({ maxRpoSeconds: 60 }, report)).not.toEqual([]);
  });

  test('does not follow a service: its address', () => {
    const design = without('postgresql-drbd', ({ type }) => type === 'floating-address');
    expect(pointsOf(reportOf(design))).toContain('alice');
    expect(simulateDesign(design, { fail: ['alice'] }).report).toContain(
      'Clients cannot reach PostgreSQL after the failover.',
    );
  });
});

describe('keepalived', () => {
  const services = Object.values(designOf('nas').elements).filter(({ type }) => type === 'service');
  const by = (failoverBy) => changed('nas', Object.fromEntries(services.map(({ id }) => [id, { failoverBy }])));
  const hostsIn = (design, scenario) =>
    simulateDesign(design, scenario).placements.find(({ name }) => name === 'Database').serverIds;
  const isolate = ['Kolab Server 1', 'Kolab Server 2'];

  test('has two masters if they cannot hear each other, unlike a hypervisor', () => {
    const alone = (design) => engine.remove(design, ['cluster-kolab']);
    expect(hostsIn(alone(by('keepalived')), { isolate })).toHaveLength(2);
    expect(hostsIn(alone(by('vsphere')), { isolate })).toHaveLength(1);
    expect(hostsIn(alone(by('keepalived')), {})).toHaveLength(1);
  });

  test('gives a service with data no RTO', () => {
    expect(reportOf(by('keepalived')).services.map(({ rtoSeconds }) => rtoSeconds)).toEqual(services.map(() => null));
  });
});

describe('a goal', () => {
  test.each([
    ['fencing', { 'cluster-groupware': { fencing: 'off' } }],
    ['the fence device that works without a site', { watchdog: null }],
  ])('for the RTO is not met by removing %s', (_, changes) => {
    const goal = { maxRtoSeconds: 120 };
    expect(findShortfalls(goal, reportOf(designOf('drbd-two-sites')))).not.toEqual([]);
    expect(findShortfalls(goal, reportOf(changed('drbd-two-sites', changes)))).toMatchObject(
      Array(4).fill({ actual: null }),
    );
  });

  test('says that it leaves out the loss of a site, and the clients', () => {
    const design = designOf('ha-nfs');
    expect(judgeGoal({ maxDowntimeMinutes: 70 }, reportOf(design), engine.analyze(design).findings)).toMatchObject({
      isMet: true,
      omissions: expect.stringMatching(
        /loss of a site \(with it, up to 210 min per year\).*such as Web \(630 min per year\)/,
      ),
    });
  });
});

test('improve leaves an error whose fix check --fix refuses', () => {
  const design = changed('nas', { 'service-database': { dataPath: '/var/lib/mysql' } });
  const result = improveDesign(design, { maxRtoSeconds: 1000 }).value;
  expect(result.design.elements['service-database'].standbyIds).toEqual(['server-kolab2']);
  expect(result.limits).toContainEqual(expect.stringContaining('no safe automatic fix'));
  const database = api.analyze(design, { order: 1 }).services.find(({ id }) => id === 'service-database');
  expect(database.singlePointsOfFailure).toContain('server-kolab1');
});

test('improve moves a database from the OS disk to its DRBD mount', () => {
  const design = changed('postgresql-drbd', { 'service-postgresql': { dataPath: '/var/lib/postgresql' } });
  const result = improveDesign(design, { maxRtoSeconds: 100 }).value;
  const [{ path }] = Object.values(design.elements).filter(({ type }) => type === 'mount');
  expect(result.design.elements['service-postgresql']).toMatchObject({
    dataPath: expect.stringContaining(path),
    standbyIds: ['server-bob'],
  });
  expect(result.limits).toEqual([]);
});

test('an RTO goal is not met by removing a link monitor', () => {
  const [address] = engine.analyze(designOf('postgresql-drbd')).index.all({ type: 'floating-address' });
  const monitored = changed('postgresql-drbd', {
    [address.id]: { monitor: 'ethmonitor' },
    'address-alice-client': { interfaceName: 'eno1' },
    'address-bob-client': { interfaceName: 'eno1' },
  });
  const missesIn = (design, maxRtoSeconds) => findShortfalls({ maxRtoSeconds }, reportOf(design)).length;
  expect([missesIn(monitored, 90), missesIn(monitored, 70)]).toEqual([0, 1]);
  expect([missesIn(designOf('postgresql-drbd'), 90), missesIn(designOf('postgresql-drbd'), 70)]).toEqual([1, 1]);
});

test('DRBD without fencing or quorum has the downtime of its split brains, and no RTO', () => {
  const [fenced, unfenced] = [
    designOf('drbd-two-sites'),
    changed('drbd-two-sites', { 'drbd-groupware': { fencing: 'dont-care' } }),
  ].map((design) => reportOf(design).services[0]);
  // 66 min for the replication network and 13 for each link and isolation, less the waits for the handler.
  expect(minutes(unfenced.unavailability - fenced.unavailability)).toBe(117);
  expect([unfenced.rtoSeconds, unfenced.rpoSeconds]).toEqual([null, null]);
});

test('clients do not follow keepalived without a virtual IP address', () => {
  const bare = without('postgresql-drbd', ({ type }) => type === 'floating-address');
  const effectsWith = (failoverBy) =>
    engine
      .simulate(change(() => bare, { 'service-postgresql': { failoverBy } })())
      .defects.map(({ effect }) => effect?.type);
  expect(effectsWith('keepalived')).toContain('loses-clients');
  expect(effectsWith('vsphere')).not.toContain('loses-clients');
});

test('GlusterFS gains nothing by letting a minority of its replicas write', () => {
  const volume = { form: 'replicate', quorumType: 'default', serverQuorum: 'off' };
  const design = changed('gluster-arbiters', { 'gluster-volume-files': volume });
  const [rack] = engine.analyze(design).index.all({ type: 'site' });
  const crowded = change(() => design, { 'server-gluster2': { siteId: rack.id } });
  const [safe, unsafe] = [crowded(), change(crowded, { 'gluster-volume-files': { quorumType: 'none' } })()].map((one) =>
    reportOf(one).services.find(({ role }) => role === 'storage'),
  );
  expect(safe.singlePointsOfFailure).toContain(rack.id);
  expect(unsafe.failures.find(({ elementId }) => elementId === rack.id)).toMatchObject({
    status: 'degraded',
    isUnfenced: true,
  });
  expect(unsafe.unavailability).toBeGreaterThan(safe.unavailability);
});

test('without multipath, the first path of a server is its only one', () => {
  const report = reportOf(changed('san', { 'san-array': { multipath: 'off' } }));
  expect(report.services[0].unavailability).toBeGreaterThan(reportOf(designOf('san')).services[0].unavailability * 1.1);
  expect(
    simulateDesign(changed('san', { 'san-array': { multipath: 'off' } }), { fail: ['san-switch-a'] }).report,
  ).toContain('All paths');
});

test('clients do not use the Corosync link of a server that lacks their network', () => {
  const [cluster] = engine.analyze(designOf('san-guests')).index.all({ type: 'cluster' });
  const report = reportOf(
    changed('san-guests', { [cluster.id]: { ringNetworkIds: ['network-ring'] }, 'address-kvm1-client': null }),
  );
  expect(pointsOf(report)).toContain('implied client link of kvm1');
});
