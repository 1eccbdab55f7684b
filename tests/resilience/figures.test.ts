import { describe, expect, test } from 'vitest';
import { patchElement } from '#core/edits/edit.ts';
import { DEFAULT_ASSUMPTIONS } from '#core/resilience/assumptions.ts';
import { NO_DATA } from '#core/resilience/report.ts';
import { engine } from '#engine/engine.ts';
import { analyzeResilience } from '#engine/resilience/analyzeResilience.ts';
import { compositeLoss, storageLoss, subjectLoss } from '#engine/resilience/dataLoss.ts';
import { recoverFrom } from '#engine/resilience/recoverFrom.ts';
import { createRecoveryTimer } from '#engine/resilience/recoveryTime.ts';
import { reportSubjectsOf } from '#engine/resilience/subjects.ts';
import { change, draw, extend } from '../rules/designs.ts';
import { designOf } from '../support/designOf.ts';
import { crosswiseNfs } from '../support/nfsDesigns.ts';
import { twoVolumes } from '../support/twoVolumes.ts';
import { reactorTieBreakerDesign } from '../support/reactorDesigns.ts';
import { availabilities, clientSwitches } from '../support/resilienceDesigns.ts';

const GIB = 1024 ** 3;
const close = (value) => expect.closeTo(value, 9);

/** A template or design with changes by element id, or by type for all elements of that type. */
function changed(base, changes = {}) {
  const design = typeof base === 'string' ? designOf(base) : base;
  const idsOf = (key) => Object.values(design.elements).flatMap(({ id, type }) => (type === key ? id : []));
  const byId = Object.entries(changes).flatMap(([key, fields]) =>
    (idsOf(key).length > 0 ? idsOf(key) : [key]).map((id) => [id, fields]),
  );
  return change(() => design, Object.fromEntries(byId))();
}

const reportOf = (design, assumptions) => analyzeResilience(engine.analyze({ ...design, assumptions }), 1);
const rowOf = (report, id) => report.services.find((one) => one.id === id);
const phasesOf = ({ rtoPhases }) => Object.fromEntries(rtoPhases.map(({ phase, seconds }) => [phase, seconds]));

/** How a subject, by default the first, fares after one failure. It simulates less than a report does. */
function comeback(design, failedId, subjectId) {
  const healthy = engine.analyze(design);
  const subjects = healthy.groups.flatMap(({ paths }) => reportSubjectsOf(paths));
  const subject = subjects.find(({ element }) => element.id === (subjectId ?? element.id));
  const { outcome, rto, rpo } = recoverFrom(healthy, failedId, DEFAULT_ASSUMPTIONS)(subject);
  return { outcome, rto: rto.value ?? rto.error, rpo: rpo.value ?? rpo.error };
}

/** The phases until a subject is back, if several elements are lost together. */
function phasesAfter(design, failedIds, subjectId) {
  const healthy = engine.analyze(design);
  const failed = healthy.replay(failedIds.map((elementId) => ({ type: 'fail', elementId })));
  const [before, after] = [healthy.groupOf(subjectId), failed.groupOf(subjectId)];
  const subject = reportSubjectsOf(before.paths).find(({ element }) => element.id === subjectId);
  return createRecoveryTimer(before, after, DEFAULT_ASSUMPTIONS)(subject).phases;
}

/** A cluster of the servers n1, n2 and so on. HAProxy runs on the first, or else on the last. */
function nodes(count, add = () => undefined) {
  return draw((build) => {
    const networks = ['ring', 'a', 'b'].map((name, at) =>
      build.network(name, `10.0.${at}.0/24`, at === 0 ? 'cluster' : 'client'),
    );
    const numbers = Array.from({ length: count }, (_, at) => at + 1);
    const serverIds = numbers.map((n) =>
      build.server(`n${n}`, Object.fromEntries(networks.map((id, at) => [id, `10.0.${at}.${n}`]))),
    );
    const fenceIps = numbers.map((n) => `10.9.0.${n}`);
    build.cluster({ clusterName: 'c', serverIds, ringNetworkIds: ['network-ring'], fenceIps });
    build.service('haproxy', '', [serverIds[0], serverIds.at(-1)]);
    add(build);
  })();
}

/** Token, consensus, the delay and agent of fencing, promotion, mount, one start, and the clients. */
const PAIR_FAILOVER = 3 + 3.6 + (5 + 10) + 3 + 5 + 10 + 3;

describe('downtime', () => {
  // Only servers fail: each once in 10,000 h, for 10 h.
  const assumptions = { ...availabilities({ server: 0.999 }), coveragePercent: 90, manualRecoveryHours: 2 };

  test('of a pair counts the failover of the primary, which can fail, and the stall for the secondary', () => {
    const design = designOf('postgresql-drbd');
    const [row] = analyzeResilience(engine.analyze({ ...design, assumptions })).services;
    const pauses = ((0.9 * PAIR_FAILOVER) / 3_600 + 0.1 * 2 + 18.6 / 3_600) / 10_000;
    expect(row).toMatchObject({
      failoverUnavailability: close(pauses),
      availability: close(1 - 0.001 ** 2 - pauses),
      outagesPerYear: close(0.876 * (2 * 0.001 + 0.1)),
      unavailabilityWithTakeover: null,
      worstRtoCauseId: 'server-alice',
    });
    expect(row.reasons).toStrictEqual({});
    expect(row.failures.filter((one) => 'takeoverSeconds' in one)).toEqual([]);
  });

  test('is at most all of the time', () => {
    const often = { ...assumptions, serverMtbfHours: 1, serverMttrHours: 1, manualRecoveryHours: 100 };
    expect(reportOf(designOf('postgresql-drbd'), often).services[0].availability).toBe(0);
  });

  test('is unknown for a service that never runs', () => {
    const report = reportOf(changed('drbd-recovery-site', { mount: { sourceId: undefined } }));
    expect(rowOf(report, 'service-postgresql')).toMatchObject({
      availability: null,
      outagesPerYear: null,
      rtoSeconds: null,
      rpoSeconds: null,
      reasons: { unavailability: expect.stringContaining('even without a failure') },
    });
    expect(report.siteLosses.filter(({ serviceId }) => serviceId === 'service-postgresql')).toEqual([]);
  });

  test('with a takeover of unknown length assumes a manual recovery', () => {
    const design = changed('drbd-recovery-site', { 'remote-copy': { takeoverMinutes: undefined } });
    const { services, siteLosses } = reportOf(design, { manualRecoveryHours: 2 });
    expect(services[0].failures.find(({ elementId }) => elementId === 'site-production').takeoverSeconds).toBe(7_200);
    expect(siteLosses[0]).toMatchObject({ outcome: 'takeover', rtoSeconds: null, rpoSeconds: 5 });
  });

  test('has no figure with a takeover if a single point of failure has no standby', () => {
    const [row] = reportOf(designOf('nas')).services;
    expect(row.singlePointsOfFailure).toContain('filer-nas1');
    expect(row.unavailabilityWithTakeover).toBeNull();
  });

  test('counts no failure of a bond, and has no unknown parts in a design that was not imported', () => {
    const report = reportOf(changed(nodes(2), { 'address-n1-ring': { linkType: 'bond' } }));
    const downOf = (id) => report.components.find((one) => one.id === id).unavailability;
    expect([downOf('address-n1-ring'), downOf('address-n2-ring')]).toEqual([0, close(4 / 200_004)]);
    expect(report.unknownClasses).toEqual([]);
  });

  test('names the class of a switch that an import assumed', () => {
    const imported = { isAssumed: true, unknown: { networkId: '"network-san-a"' } };
    const design = patchElement(designOf('san'), 'san-switch-a', { imported });
    expect(reportOf(design).unknownClasses).toEqual(['switch']);
  });

  test('leaves out a server that serves nothing, and its progress grows over the other groups', () => {
    const design = draw((build) => {
      build.server('idle', {});
      for (const name of ['a', 'b']) {
        const networkId = build.network(name, `10.0.${name === 'a' ? 1 : 2}.0/24`, 'client');
        build.service('haproxy', '', [build.server(name, { [networkId]: `10.0.${name === 'a' ? 1 : 2}.1` })]);
      }
    })();
    const progress = [];
    const { components } = analyzeResilience(engine.analyze(design), 1, (done) => progress.push(done));
    expect(components.filter((one) => one.class === 'server').map(({ id }) => id)).toEqual(['server-a', 'server-b']);
    expect(progress).toEqual(progress.toSorted((a, b) => a - b));
    expect(progress.at(-1)).toBe(1);
  });

  test('counts the switches of a network in place of the network', () => {
    const { components } = reportOf(clientSwitches(1)());
    expect(
      components.filter(({ id, unavailability }) => /^(network-client|switch)/.test(id) && unavailability > 0),
    ).toMatchObject([{ id: 'switch-0' }]);
  });

  test('uses the failure rates of redundant RAID, single filer heads and subnets', () => {
    const classOf = (design, id) => reportOf(design).components.find((one) => one.id === id).class;
    const raid = changed('drbd-recovery-site', { 'disk-bob-pgdata': { raid: 'raid-1' } });
    expect([classOf(raid, 'disk-bob-pgdata'), classOf(raid, 'subnet-replication')]).toEqual(['raid', 'network']);
    expect(classOf(changed('nas', { filer: { heads: 'single' } }), 'filer-nas1')).toBe('controller');
  });
});

describe('the RTO', () => {
  test.each([
    ['a stated consensus', { cluster: { consensus: 5_000 } }, PAIR_FAILOVER + 1.4],
    ['half of a random delay', { 'fence-alice': { randomDelay: 8 } }, PAIR_FAILOVER + 4],
  ])('of a failover has %s', (_what, changes, seconds) => {
    expect(comeback(changed('postgresql-drbd', changes), 'server-alice')).toEqual({
      outcome: 'failover',
      rto: close(seconds),
      rpo: 0,
    });
  });

  test('is unknown without fencing, although the pause is shorter', () => {
    const design = changed('postgresql-drbd', {
      cluster: { fencing: 'off' },
      'drbd-resource': { fencing: 'dont-care' },
    });
    const why = expect.stringContaining('without fencing');
    expect(comeback(design, 'server-alice')).toEqual({ outcome: 'failover', rto: why, rpo: why });
    const [{ failures, rtoSeconds, worstRtoSeconds }] = reportOf(design).services;
    expect([rtoSeconds, worstRtoSeconds]).toEqual([null, null]);
    expect(failures.find(({ elementId }) => elementId === 'server-alice')).toMatchObject({
      interruptionSeconds: close(PAIR_FAILOVER - 15),
      isUnfenced: true,
    });
  });

  test.each([
    ['no priority delay', 'server-bob', { cluster: { priorityDelay: 30 } }, 3 + 3.6 + 10 + 2],
    ['the timeout of the handler if fencing fails', 'server-bob', { 'fence-bob': null }, 10.5 + 90 + 2],
    ['only the handler with protocol A', 'network-replication', { 'drbd-resource': { protocol: 'A' } }, 2],
    [
      'nothing with protocol A and no handler',
      'server-bob',
      { 'drbd-resource': { protocol: 'A', fencing: 'dont-care' } },
      0,
    ],
  ])('of a primary that loses its peer has %s', (_what, failedId, changes, seconds) => {
    expect(comeback(changed('postgresql-drbd', changes), failedId)).toMatchObject({
      outcome: 'continues',
      rto: close(seconds),
    });
  });

  test('waits for the quorum device only if the lost node is silent to it too', () => {
    const withDevice = (id) => comeback(designOf('drbd-two-sites'), id, 'service-ldap').rto;
    const without = (id) =>
      comeback(changed('drbd-two-sites', { 'quorum-device': { algorithm: 'lms' } }), id, 'service-ldap').rto;
    // The device votes after 12 s, of which the token and the consensus take 6.6 s.
    for (const id of ['server-alice', 'site-north']) expect(withDevice(id) - without(id)).toBeCloseTo(5.4);
  });

  test('of a lost disk starts with the monitor interval, and a stop', () => {
    // The service is checked every 30 s, and the filesystem every 20 s.
    expect(comeback(designOf('postgresql-drbd'), 'disk-alice-pgdata').rto).toBe(30 + (10 + 3 + 5 + 10 + 3));
  });

  test('of three nodes has a longer token, and no priority delay', () => {
    const design = changed('drbd-tie-breaker', { cluster: { priorityDelay: 30 }, 'fence-device': { delay: 0 } });
    expect(phasesOf(reportOf(design).services[0])).toMatchObject({ detection: 3.65, membership: 4.38, fencing: 10 });
  });

  test('of a failover does not add a shorter stall of the storage', () => {
    const design = changed('glusterfs', {
      'brick-1': { serverId: 'server-kolab1' },
      'gluster-peer-1': { serverId: 'server-kolab1' },
      'disk-gluster1-vdb': { serverId: 'server-kolab1' },
      'gluster-volume': { quorumType: 'none' },
    });
    const rtoWith = (pingTimeout) =>
      comeback(changed(design, { 'gluster-volume': { pingTimeout } }), 'server-kolab1').rto;
    expect([rtoWith(10) - rtoWith(5), rtoWith(900)]).toEqual([0, 900]);
  });

  test('has the timeout that a kdump device states', () => {
    const base = changed('postgresql-drbd', { 'fence-device': { level: 2 } });
    const fields = { clusterId: 'cluster-postgres', agent: 'fence_kdump', ip: '', delay: 0, level: 1 };
    const parameters = [{ name: 'timeout', value: '25' }];
    const design = extend(
      () => base,
      (build) =>
        build.add({ type: 'fence-device' }, 'kdump', 'kdump', { ...fields, parameters, targetIds: ['server-alice'] }),
    )();
    expect(comeback(design, 'server-alice').rto).toBeCloseTo(PAIR_FAILOVER + 25);
  });

  test('under DRBD Reactor starts with the ping of DRBD, and has no fencing', () => {
    const phases = phasesOf(reportOf(reactorTieBreakerDesign()).services[0]);
    expect(phases).toMatchObject({ detection: 10.5, promotion: 3 });
    expect(phases).not.toHaveProperty('fencing');
  });

  test('of a link that two pinged hosts watch shares the timeout between them', () => {
    const design = changed('postgresql-drbd', {
      'floating-address': { monitor: 'ping', pingHosts: ['192.0.2.1', '192.0.2.2'] },
    });
    // An attempt has 90 s / 1.1 / 6, rounded down. The group then stops, and is promoted, mounted and started.
    expect(comeback(design, 'address-alice-client').rto).toBe(10 + 2 * (2 + 13) + 15 + (10 + 3 + 5 + 10 + 3));
  });

  test.each([
    ['gfs2', 3 + 3.6 + 10],
    ['ocfs2', 3 + 3.6 + 10],
    ['xfs', 0],
  ])('of %s on a SAN, if the other node fails, is %d s', (fsType, seconds) => {
    const [{ standbyIds }] = Object.values(designOf('san').elements).filter(({ type }) => type === 'mount');
    const shared = { cluster: { noQuorumPolicy: 'freeze' } };
    const design = changed('san', { filesystem: { fsType, clusterStack: 'pcmk' }, ...(fsType !== 'xfs' && shared) });
    expect(comeback(design, standbyIds[0]).rto).toBeCloseTo(seconds);
  });

  test('of OCFS2 with O2CB waits for the heartbeat only if a node has failed', () => {
    const design = changed('drbd-dual-primary', { filesystem: { fsType: 'ocfs2', clusterStack: 'o2cb' } });
    expect(['fence-bob', 'server-bob'].map((id) => comeback(design, id).rto)).toEqual([0, 120]);
  });

  test('of a SAN is the failover of a path, or the takeover of a controller', () => {
    const design = changed('san', { 'san-array': { transport: 'fc', fastIoFail: 7, failoverSeconds: 40 } });
    const controller = Object.values(design.elements).find(({ type }) => type === 'san-controller');
    expect(['san-switch-a', controller.id].map((id) => comeback(design, id).rto)).toEqual([7, 40]);
  });

  test.each([
    ['nothing for a disk', {}, 'disk-gluster2-vdb', 0],
    ['the TCP timeout without a ping timeout', { 'gluster-volume': { pingTimeout: 0 } }, 'server-gluster2', 1_800],
  ])('of GlusterFS is %s', (_what, changes, failedId, seconds) => {
    expect(comeback(changed('glusterfs', changes), failedId).rto).toBe(seconds);
  });

  test.each([
    ['the default grace period', { graceSeconds: undefined }, 'server-alice', 3 + 3.6 + 15 + 3 + 5 + 15 + 90],
    [
      'the start of a service for Ganesha',
      { implementation: 'ganesha' },
      'server-alice',
      3 + 3.6 + 15 + 3 + 5 + 10 + 25,
    ],
    ['no grace period if the server stays', {}, 'server-bob', 3 + 3.6 + 10 + 2],
  ])('of an NFS server has %s', (_what, fields, failedId, seconds) => {
    expect(comeback(changed('ha-nfs', { 'nfs-server': fields }), failedId, 'export-files').rto).toBeCloseTo(seconds);
  });

  test('of an address that other software moves has its takeover and the clients', () => {
    const design = changed('postgresql-drbd', {
      'floating-address': { failoverBy: 'keepalived', takeoverSeconds: 20 },
    });
    expect(['server-alice', 'fence-bob'].map((id) => comeback(design, id).rto)).toEqual([close(PAIR_FAILOVER + 20), 0]);
  });
});

describe('the fencing', () => {
  const fencingAfter = (design, ...failedIds) =>
    phasesAfter(design, failedIds, 'service-haproxy').find(({ phase }) => phase === 'fencing');
  const withWitness = (algorithm) => (build) =>
    build.add({ type: 'quorum-device' }, 'quorum-device', 'Quorum device', {
      clusterId: 'cluster-c',
      serverId: build.server('witness', { 'network-ring': '10.0.0.99' }),
      algorithm,
    });

  test.each(['fence-n1', 'fence-n2'])('of two nodes at once takes as long as the slower %s', (id) => {
    const design = changed(nodes(5), { [id]: { delay: 20 } });
    expect(fencingAfter(design, 'server-n1', 'server-n2').seconds).toBe(20 + 10);
  });

  test('has no priority delay if the survivor runs as much as the lost node', () => {
    const design = nodes(2, (build) => build.service('haproxy', '', ['server-n2', 'server-n1']));
    expect(fencingAfter(changed(design, { cluster: { priorityDelay: 30 } }), 'server-n1').seconds).toBe(5 + 10);
  });

  test('has no priority delay if one of two survivors runs more', () => {
    const design = nodes(4, (build) => {
      withWitness('lms')(build);
      for (const role of ['haproxy', 'web']) build.service(role, '', ['server-n3', 'server-n4']);
    });
    const delayed = changed(design, { cluster: { priorityDelay: 30 } });
    expect(fencingAfter(delayed, 'server-n1', 'server-n2').seconds).toBe(5 + 10);
  });

  test('does not wait for a quorum device that is lost too', () => {
    const design = nodes(4, withWitness('ffsplit'));
    const waits = (...ids) => phasesAfter(design, ids, 'service-haproxy').some(({ phase }) => phase === 'quorum');
    expect([waits('server-n1'), waits('server-witness', 'server-n1')]).toEqual([true, false]);
  });

  test.each([
    ['is silent to it', 'isolate:server-bob', 12],
    ['still reaches it', 'isolate:server-alice:server-bob', 3 + 3.6],
  ])('starts after the vote of the quorum device, if a running peer %s', (_how, id, untilVote) => {
    // The primary is frozen until the agent and the fence-peer handler have returned.
    expect(comeback(designOf('drbd-two-sites'), id, 'service-ldap').rto).toBeCloseTo(untilVote + 10 + 2);
  });

  test('is not waited for if it is off, nor is the quorum device that a running peer still reaches', () => {
    const design = changed('drbd-two-sites', { cluster: { fencing: 'off' } });
    expect(comeback(design, 'isolate:server-alice:server-bob', 'service-ldap').rto).toBeCloseTo(10.5 + 2);
  });

  test('names the delays, the levels that fail and the last device', () => {
    const basisOf = (design, id) =>
      phasesAfter(design, [id], 'service-ldap').find(({ phase }) => phase === 'fencing').basis;
    expect(basisOf(changed('drbd-two-sites', { 'fence-alice': { delay: 0 } }), 'server-alice')).toBe(
      'the assumed time of the agent',
    );
    expect(basisOf(designOf('drbd-two-sites'), 'site-north')).toMatch(
      /^5 s of fencing delay, 10 s until fence_alice fails,? and the SBD wait time$/,
    );
  });
});

describe('the RTO of one subject among others', () => {
  const more = (template, add, changes) => changed(extend(() => designOf(template), add)(), changes);

  test('has no start of an NFS daemon that runs on both nodes', () => {
    expect(comeback(crosswiseNfs(), 'server-alice', 'export-www').rto).toBeCloseTo(3 + 3.6 + 15 + 3 + 5 + 25);
  });

  /** The service and the mount of web1 fail over to web2. */
  function withMovingClient() {
    const cluster = {
      clusterName: 'web',
      serverIds: ['server-web1', 'server-web2'],
      ringNetworkIds: ['network-client'],
      fenceIps: ['10.9.0.1', '10.9.0.2'],
    };
    const standby = { standbyIds: ['server-web2'] };
    return more('ha-nfs', (build) => build.cluster(cluster), {
      'service-web-2': null,
      'mount-web2-srv-files': null,
      'mount-web1-srv-files': standby,
      'service-web': standby,
    });
  }

  test('has no grace period if only the client of an NFS server moves, and the export is not interrupted', () => {
    const design = withMovingClient();
    expect(['service-web', 'export-files'].map((id) => comeback(design, 'server-web1', id))).toMatchObject([
      { outcome: 'failover', rto: close(3 + 3.6 + 15 + 5 + 10 + 3) },
      { outcome: 'continues', rto: 0 },
    ]);
  });

  test('has no stale locks if only the NFS server moves', () => {
    const design = changed(withMovingClient(), {
      'service-web': { role: 'imap' },
      'nfs-server': { leaseSeconds: 90, graceSeconds: 90 },
    });
    const phases = phasesAfter(design, ['server-alice'], 'service-web').map(({ phase }) => phase);
    expect(phases).toContain('promotion');
    expect(phases.filter((phase) => phase === 'locks' || phase === 'retry')).toEqual([]);
  });

  test('does not wait for the lock manager on a local filesystem', () => {
    const design = more('drbd-dual-primary', (build) => {
      build.mount('/local', build.filesystem(build.dataDisk('server-alice', '/dev/sdz'), 'xfs'), ['server-alice']);
      build.service('postgresql', '/local/data', ['server-alice']);
    });
    expect(comeback(design, 'server-bob', 'service-postgresql').rto).toBe(0);
  });

  test('of a DRBD volume that nothing uses ends with its promotion and the clients', () => {
    const design = changed('postgresql-drbd', {
      'floating-address': null,
      service: null,
      mount: null,
      filesystem: null,
    });
    expect(['server-alice', 'server-bob'].map((id) => comeback(design, id, 'drbd-pgdata-volume-0'))).toMatchObject([
      { outcome: 'failover', rto: close(3 + 3.6 + 15 + 3 + 3) },
      { outcome: 'continues', rto: close(3 + 3.6 + 10 + 2) },
    ]);
    // The monitors of DRBD run every 29 s and 31 s.
    expect(comeback(design, 'disk-alice-pgdata', 'drbd-pgdata-volume-0').rto).toBe(31 + (10 + 3 + 3));
  });

  test('of OCFS2 with O2CB does not wait for the lock manager of its volume group', () => {
    const design = changed('san', { filesystem: { fsType: 'ocfs2', clusterStack: 'o2cb' } });
    expect(phasesAfter(design, ['server-kolab2'], 'service-ldap')).toEqual([]);
  });

  test('under DRBD Reactor has no fencing, even if a fence handler freezes the primary', () => {
    const design = changed(reactorTieBreakerDesign(), {
      'drbd-resource': { fencing: 'resource-and-stonith', pingInt: 1 },
    });
    const seconds = 1.5 + DEFAULT_ASSUMPTIONS.fenceHandlerSeconds;
    expect(phasesAfter(design, ['server-bob'], 'service-imap')).toMatchObject([{ phase: 'stall', seconds }]);
  });

  test('of a SAN is the takeover of a controller, although a path to the other controller is lost too', () => {
    const design = extend(
      () => changed('san', { 'san-array': { failoverSeconds: 200 } }),
      (build) => {
        build.add({ type: 'san-switch' }, 'third', 'Third', { networkId: 'network-san-b' });
        const path = { serverId: 'server-kolab1', controllerId: 'san-controller-b', switchId: 'third' };
        build.add({ type: 'san-path' }, 'path', 'Path', path);
      },
    )();
    expect(phasesAfter(design, ['san-controller-a', 'third'], 'service-imap')).toMatchObject([{ seconds: 200 }]);
  });

  test('of an export is for the loss of its filer', () => {
    const design = changed('nas', { 'floating-address': null, service: null, mount: null });
    expect(rowOf(reportOf(design), 'export-kolab')).toMatchObject({ activeServerId: 'filer-nas1', rtoSeconds: null });
  });

  test('of a lost link has the time of the monitor that watches it for this service', () => {
    const ping = (host) => ({ monitor: 'ping', pingHosts: [host] });
    const base = nodes(2, (build) => {
      const otherId = build.service('web', '', ['server-n2', 'server-n1']);
      build.floatingAddress('10.0.2.20', 'network-b', 'cluster-c', otherId);
      build.floatingAddress('10.0.1.10', 'network-a', 'cluster-c', 'service-haproxy');
      build.floatingAddress('10.0.2.10', 'network-b', 'cluster-c', 'service-haproxy');
    });
    const design = changed(base, {
      'floating-address-10-0-2-20': ping('10.0.2.254'),
      'floating-address-10-0-1-10': ping('10.0.1.254'),
      'floating-address-10-0-2-10': { monitor: 'ethmonitor' },
    });
    expect(['address-n1-a', 'address-n1-b'].map((id) => comeback(design, id, 'service-haproxy').rto)).toEqual([
      54 + (10 + 10 + 3),
      50 + (10 + 10 + 3),
    ]);
  });

  test('of a lost disk does not depend on a link monitor', () => {
    const design = changed('postgresql-drbd', { 'floating-address': { monitor: 'ethmonitor' } });
    expect(comeback(design, 'disk-alice-pgdata').rto).toBe(30 + (10 + 3 + 5 + 10 + 3));
  });

  test.each([
    ['nothing for addresses that move with it', {}, {}, 0],
    ['the slower of two addresses that move on their own', { failoverBy: 'cloud' }, { failoverBy: 'keepalived' }, 60],
  ])('of a service that other software restarts adds %s', (_what, first, second, seconds) => {
    const base = nodes(2, (build) => {
      for (const ip of ['10.0.1.10', '10.0.1.11'])
        build.floatingAddress(ip, 'network-a', 'cluster-c', 'service-haproxy');
    });
    const design = changed(base, {
      service: { failoverBy: 'ovirt' },
      'floating-address-10-0-1-10': first,
      'floating-address-10-0-1-11': second,
    });
    expect(comeback(design, 'server-n1').rto).toBe(120 + 10 + seconds + 3);
  });

  test('of an address that moves without its service has the takeover time of the software of that service', () => {
    const base = nodes(2, (build) => build.floatingAddress('10.0.1.10', 'network-a', 'cluster-c', 'service-haproxy'));
    const design = changed(base, { service: { failoverBy: 'keepalived', runsOn: 'all' } });
    expect(comeback(design, 'address-n1-a').rto).toBe(5 + 3);
  });

  test('has no stall if only two secondaries lose each other', () => {
    const design = nodes(2, (build) => {
      const serverIds = ['server-n1', 'server-n2', build.server('n3', { 'network-ring': '10.0.0.3' })];
      const replicas = serverIds.map((id) => [id, build.dataDisk(id, '/dev/sdb')]);
      const volumeId = build.drbd({ resourceName: 'r', minor: 0, port: 7788, networkIds: ['network-ring'], replicas });
      build.mount('/srv', build.filesystem(volumeId, 'xfs'), ['server-n1', 'server-n2']);
      build.service('postgresql', '/srv/data', ['server-n1', 'server-n2']);
    });
    expect(comeback(design, 'isolate:server-n2:server-n3', 'service-postgresql').rto).toBe(0);
  });
});

describe('the RPO', () => {
  const lossOf = (design, storageId, lostId) => {
    const loss = storageLoss(storageId, lostId, engine.analyze(design).view);
    return loss.value ?? loss.error;
  };

  test.each([
    [{ protocol: 'A' }, 'server-bob', 0],
    [{ onCongestion: 'block' }, 'server-alice', 0],
    [{ onCongestion: 'pull-ahead' }, 'server-alice', expect.stringContaining('falls behind')],
  ])('of DRBD with %j and without %s', (fields, lostId, loss) => {
    expect(lossOf(changed('postgresql-drbd', { 'drbd-resource': fields }), 'drbd-pgdata-volume-0', lostId)).toEqual(
      loss,
    );
  });

  test.each([
    ['ha-nfs', 'export-files', 'server-alice', 'server-bob'],
    ['nas', 'export-kolab', 'filer-nas1', 'server-kolab1'],
  ])('of an async export in %s is unknown only without its server', (template, id, serving, other) => {
    const design = changed(template, { export: { commit: 'async' } });
    expect([lossOf(design, id, serving), lossOf(design, id, other)]).toEqual([expect.stringContaining('async'), 0]);
    expect(lossOf(designOf(template), id, serving)).toBe(0);
  });

  test('is not at stake if a LUN fails, because only a disk destroys data', () => {
    const { failures } = reportOf(designOf('san')).services[0];
    expect(failures.find(({ elementId }) => elementId === 'lun-0').status).toBe('unavailable');
  });

  test('is unknown for a service whose data a defect puts at risk', () => {
    const view = { simulation: { effects: { 'risks-data': new Map([['service', 'A defect.']]) } } };
    const subject = { element: { id: 'service' }, storageIds: ['volume'] };
    expect(subjectLoss(subject, view, () => ({ ok: true, value: 0 })).error).toBe('A defect.');
  });

  test('of a filer depends on the backup if its site is lost', () => {
    const design = changed('web-application', { filer: { siteId: 'site-backup' } });
    expect(lossOf(design, 'export-files', 'site-backup')).toContain('last backup');
  });

  test('of a dispersed volume is 0 only while enough fragments are left', () => {
    const design = changed('gluster-arbiters', {
      'gluster-volume': { form: 'disperse', redundancy: 1 },
      'server-gluster2': { siteId: 'rack-1' },
    });
    expect(['rack-3', 'rack-1'].map((id) => lossOf(design, 'gluster-volume-files', id))).toEqual([
      0,
      expect.stringContaining('last backup'),
    ]);
  });
});

describe('users and tiers', () => {
  test('have the RTO of the worst server that they rely on, and the RPO of their data', () => {
    const report = reportOf(designOf('web-application'));
    const users = rowOf(report, 'box-users');
    expect(users).toMatchObject({ activeServerId: 'server-db1', rtoSeconds: close(PAIR_FAILOVER), rpoSeconds: 0 });
    expect([phasesOf(users).promotion, users.reasons]).toStrictEqual([3, {}]);
    expect(rowOf(report, 'service-lb1')).toMatchObject({ rpoSeconds: null, reasons: { rpoSeconds: NO_DATA } });
  });

  test('have no RTO if one server stops them, and no RPO if one service has none', () => {
    const design = changed('web-application', { 'server-lb2': null, 'drbd-resource': { protocol: 'A' } });
    expect(rowOf(reportOf(design), 'box-users')).toMatchObject({
      rtoSeconds: null,
      rpoSeconds: null,
      reasons: {
        rtoSeconds: expect.stringContaining('lb1'),
        rpoSeconds: expect.stringMatching(/^PostgreSQL: .*protocol A/),
      },
    });
  });

  test.each([
    ['no data', { role: 'haproxy', dataPath: '' }, NO_DATA],
    [
      'data that the design does not show',
      { role: 'postgresql', dataPath: '' },
      'The replication within Web tier is assumed',
    ],
  ])('have no RPO if the members have %s', (_what, fields, reason) => {
    const members = { 'service-web1': fields, 'service-web2': fields, 'service-web3': fields };
    const design = changed('web-application', { ...members, 'tier-web': { callsIds: [] } });
    expect(comeback(design, 'server-web1', 'box-users').rpo).toContain(reason);
  });

  test('have no RPO if a member of a tier can lose writes', () => {
    const design = changed('web-application', { export: { commit: 'async' } });
    expect(comeback(design, 'filer', 'box-users').rpo).toContain('within Web tier is assumed');
  });

  test.each([
    [1, 0],
    [2, close(PAIR_FAILOVER)],
  ])('wait for the fastest members, of which a tier needs %i', (count, rto) => {
    const tier = { memberIds: ['service-postgresql', 'service-web1'], needs: 'count', count, callsIds: [] };
    expect(comeback(changed('web-application', { 'tier-web': tier }), 'server-db1', 'box-users').rto).toEqual(rto);
  });

  test('have no RPO if a member without state of its own loses the data of its storage', () => {
    const view = engine.analyze(changed('web-application', { 'service-web1': { role: 'haproxy', dataPath: '' } }));
    const required = [{ element: view.index.get('service-web1') }];
    expect(compositeLoss({ required }, view, () => ({ ok: false, error: 'Lost.' })).error).toContain('within Web tier');
  });

  test('switch to another member only if one has failed', () => {
    const rtoAfter = (id) => comeback(designOf('web-application'), id, 'box-users');
    expect(['server-web2', 'fence-db2'].map(rtoAfter)).toMatchObject([{ outcome: 'continues', rto: 3 }, { rto: 0 }]);
  });
});

describe('after the loss of a site', () => {
  const withMore = (add, changes) => changed(extend(() => designOf('drbd-recovery-site'), add)(), changes);

  test('users have the takeover time and the lag of the standby of their service', () => {
    const design = withMore((build) =>
      build.add({ type: 'box' }, 'users', 'Users', { icon: 'users', callsIds: ['service-postgresql'] }),
    );
    expect(comeback(design, 'site-production', 'users')).toEqual({ outcome: 'takeover', rto: 30 * 60, rpo: 5 });
  });

  test('a service without a standby stops, whatever takes over for others', () => {
    const design = withMore((build) => {
      build.mount('/local', build.filesystem(build.dataDisk('server-bob', '/dev/sdz'), 'xfs'), ['server-bob']);
      build.service('imap', '/local/imap', ['server-bob']);
      build.service('haproxy', '', ['server-bob']);
    });
    expect(['service-imap', 'service-haproxy'].map((id) => comeback(design, 'site-production', id))).toMatchObject([
      { outcome: 'stops', rpo: expect.stringContaining('last backup') },
      { outcome: 'stops', rpo: NO_DATA },
    ]);
  });

  test('a service stops if only a part of its data has a standby', () => {
    const design = withMore(
      (build) =>
        build.mount('/wal', build.filesystem(build.dataDisk('server-alice', '/dev/sdz'), 'xfs'), ['server-alice']),
      { 'service-postgresql': { logPath: '/wal/log' } },
    );
    expect(comeback(design, 'site-production', 'service-postgresql')).toMatchObject({
      outcome: 'stops',
      rto: expect.stringMatching(/^PostgreSQL also needs .*, which has no standby/),
    });
  });

  test('a service that stops is explained by the last step that went wrong', () => {
    expect(comeback(changed('postgresql-drbd', { 'fence-device': null }), 'server-alice').rto).toMatch(
      /^alice may still be running and writing\. It is down until alice is back/,
    );
  });

  test('a service stops if a service that it needs has no standby', () => {
    const design = withMore((build) => build.service('haproxy', '', ['server-bob']), {
      'service-postgresql': { callsIds: ['service-haproxy'] },
    });
    expect(comeback(design, 'site-production', 'service-postgresql')).toMatchObject({
      outcome: 'stops',
      rto: expect.stringContaining('It cannot work without HAProxy.'),
    });
  });

  test('the lag is unknown if the link is slower than the writes', () => {
    // The link has 100 Mbit/s.
    const design = changed('drbd-recovery-site', { 'service-postgresql': { writeRate: 500 } });
    expect(analyzeResilience(engine.simulate(design), 1).siteLosses[0]).toMatchObject({
      outcome: 'takeover',
      rpoSeconds: null,
      reasons: { rpoSeconds: expect.stringContaining('500 Mbit/s') },
    });
  });

  test('a standby that is lost too promises no RPO', () => {
    const design = changed('drbd-recovery-site', { 'server-charlie': { siteId: 'site-production' } });
    expect(comeback(design, 'site-production')).toMatchObject({
      outcome: 'stops',
      rto: expect.stringContaining('charlie'),
      rpo: 'Without a takeover, its data loss is not known.',
    });
  });

  /** HAProxy in site a has a standby in site a, and one in the given site. Users depend on it. */
  const withStandbyLinks = (siteId) =>
    changed(
      draw((build) => {
        const lan = build.network('lan', '192.0.2.0/24', 'client');
        for (const id of ['a', 'b']) build.add({ type: 'site' }, id, id, { scale: 'site' });
        const [productionId, near, far] = [1, 2, 3].map((n) =>
          build.service('haproxy', '', [build.server(`n${n}`, { [lan]: `192.0.2.${n}` })]),
        );
        const link = (id, standbyId, lagSeconds, takeoverMinutes) =>
          build.add({ type: 'standby' }, id, id, { productionId, standbyId, lagSeconds, takeoverMinutes });
        link('near', near, 1, 60);
        link('far', far, 7, 10);
        build.add({ type: 'box' }, 'users', 'Users', { icon: 'users', callsIds: [productionId] });
      })(),
      { 'server-n1': { siteId: 'a' }, 'server-n2': { siteId: 'a' }, 'server-n3': { siteId } },
    );

  test.each(['service-haproxy', 'users'])('%s has the figures of the standby link that survives', (id) => {
    expect(comeback(withStandbyLinks('b'), 'a', id)).toEqual({ outcome: 'takeover', rto: 10 * 60, rpo: 7 });
  });

  test('a service without data has none to lose if its standbys are lost too', () => {
    expect(comeback(withStandbyLinks('a'), 'a', 'service-haproxy')).toMatchObject({ outcome: 'stops', rpo: NO_DATA });
  });

  test('a service that stops loses nothing if a replica is outside, although its standby is lost', () => {
    const design = changed('drbd-recovery-site', {
      'server-bob': { siteId: 'site-recovery' },
      'server-charlie': { siteId: 'site-production' },
    });
    expect(comeback(design, 'site-production')).toMatchObject({ outcome: 'stops', rpo: 0 });
  });

  test('users stop if only a part of the data of their service has a standby', () => {
    const design = withMore(
      (build) => {
        build.mount('/wal', build.filesystem(build.dataDisk('server-alice', '/dev/sdz'), 'xfs'), ['server-alice']);
        build.add({ type: 'box' }, 'users', 'Users', { icon: 'users', callsIds: ['service-postgresql'] });
      },
      { 'service-postgresql': { logPath: '/wal/log' } },
    );
    expect(comeback(design, 'site-production', 'users')).toMatchObject({
      outcome: 'stops',
      rto: expect.stringMatching(/^PostgreSQL also needs /),
    });
  });

  test('a service in a third site does not get the lag of the standby site', () => {
    const design = withMore(
      (build) => {
        build.add({ type: 'site' }, 'site-third', 'Third', { scale: 'site' });
        const ends = { productionId: 'site-production', standbyId: 'site-recovery' };
        build.add({ type: 'standby' }, 'standby', 'Standby', { ...ends, lagSeconds: 9, takeoverMinutes: 10 });
        build.service('haproxy', '', [build.server('far', {})]);
      },
      { 'server-far': { siteId: 'site-third' }, 'service-haproxy': { callsIds: ['service-postgresql'] } },
    );
    expect(comeback(design, 'site-production', 'service-haproxy').rpo).toBe(NO_DATA);
  });

  test('data on a filer in the recovery site needs no standby', () => {
    const design = withMore(
      (build) => {
        const filer = { heads: 'pair', hostName: 'nas', ip: '198.51.100.41', networkId: 'network-client' };
        const filerId = build.add({ type: 'filer' }, 'filer', 'NAS', { ...filer, siteId: 'site-recovery' });
        const { id: _id, order: _order, ...fields } = designOf('nas').elements['export-kolab'];
        const clientIds = ['server-alice', 'server-bob', 'server-charlie'];
        const exportId = build.add({ type: 'export' }, 'export', '/wal', { ...fields, filerId, clientIds });
        build.mount('/wal', exportId, ['server-alice', 'server-bob']);
      },
      { 'service-postgresql': { logPath: '/wal/log' } },
    );
    expect(comeback(design, 'site-production', 'service-postgresql')).toMatchObject({
      outcome: expect.stringMatching(/^(takeover|rebuild)$/),
      rpo: 5,
    });
  });

  test('only a component that can fail has a takeover time', () => {
    const { failures } = reportOf(designOf('drbd-recovery-site'), { siteMtbfHours: 0 }).services[0];
    expect(failures.find(({ elementId }) => elementId === 'site-production')).not.toHaveProperty('takeoverSeconds');
  });

  test('racks have no row', () => {
    const names = reportOf(designOf('gluster-arbiters')).siteLosses.map(({ siteName }) => siteName);
    expect(new Set(names)).toEqual(new Set(['implied site']));
  });
});

describe('the capacity', () => {
  const capacityOf = (template, changes, assumptions) => reportOf(changed(template, changes), assumptions).capacity;
  const gigabit = { 'network-storage': { speed: 1_000 } };

  test('of GlusterFS counts arbiters as raw only, and a heal copies one set', () => {
    expect(capacityOf('gluster-arbiters', gigabit, { resyncPercent: 40 })).toMatchObject([
      {
        rawBytes: (4 * 1_024 + 2 * 20) * GIB,
        usableBytes: 2 * 1_024 * GIB,
        resyncSeconds: close((1_024 * GIB) / 50e6),
      },
    ]);
  });

  test.each([
    ['the speed of the network', {}, {}, { resyncSeconds: expect.stringContaining('speed') }],
    ['a share of the link', gigabit, { resyncPercent: 0 }, { resyncSeconds: expect.any(String) }],
    [
      'redundancy',
      { ...gigabit, 'gluster-volume': { form: 'distribute' } },
      {},
      { resyncSeconds: expect.stringContaining('no redundancy') },
    ],
    [
      'the size of a brick',
      { ...gigabit, 'disk-gluster2-vdb': { size: undefined } },
      {},
      { rawBytes: expect.any(String), usableBytes: expect.any(String), resyncSeconds: expect.any(String) },
    ],
  ])('of GlusterFS lacks figures without %s', (_what, changes, assumptions, reasons) => {
    expect(capacityOf('glusterfs', changes, assumptions)[0].reasons).toStrictEqual(reasons);
  });

  test('of each volume of a DRBD resource has only its own disks', () => {
    expect(reportOf(twoVolumes()).capacity).toMatchObject([{ rawBytes: 2 * 50 * GIB }, { rawBytes: 2 * 500 * GIB }]);
  });

  test('of DRBD is unknown without the size of each disk', () => {
    expect(capacityOf('drbd-recovery-site', { 'disk-charlie-pgdata': { size: undefined } })).toMatchObject([
      { rawBytes: null, usableBytes: null },
    ]);
  });

  test('of a filer or array is the size of the export or LUN, and an NFS server adds none', () => {
    expect(capacityOf('nas', { export: { size: 7 * GIB } })).toMatchObject([{ usableBytes: 7 * GIB, rawBytes: null }]);
    for (const [template, type] of [
      ['nas', 'export'],
      ['san', 'lun'],
    ])
      expect(capacityOf(template, { [type]: { size: undefined } })).toMatchObject([{ usableBytes: null }]);
    expect(capacityOf('ha-nfs').map(({ id }) => id)).toEqual(['drbd-nfs-volume-0']);
  });
});
