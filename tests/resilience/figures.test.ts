import { describe, expect, test } from 'vitest';
import { DEFAULT_ASSUMPTIONS } from '#core/resilience/assumptions.ts';
import { NO_DATA } from '#core/resilience/report.ts';
import { engine } from '#engine/engine.ts';
import { analyzeResilience } from '#engine/resilience/analyzeResilience.ts';
import { storageLoss, subjectLoss } from '#engine/resilience/dataLoss.ts';
import { recoverFrom } from '#engine/resilience/recoverFrom.ts';
import { reportSubjectsOf } from '#engine/resilience/subjects.ts';
import { change, extend } from '../rules/designs.ts';
import { designOf } from '../support/designOf.ts';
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
    [
      'no fencing if it is off',
      { cluster: { fencing: 'off' }, 'drbd-resource': { fencing: 'dont-care' } },
      PAIR_FAILOVER - 15,
    ],
  ])('of a failover has %s', (_what, changes, seconds) => {
    expect(comeback(changed('postgresql-drbd', changes), 'server-alice')).toEqual({
      outcome: 'failover',
      rto: close(seconds),
      rpo: 0,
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

  test('racks have no row', () => {
    expect(reportOf(designOf('gluster-arbiters')).siteLosses).toEqual([]);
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
