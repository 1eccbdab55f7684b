import { expect, test } from 'vitest';
import { putElements } from '../../src/core/edits/edit.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import { engine } from '../../src/engine/engine.ts';
import { FailureDomain } from '../../src/kinds/common/index.ts';
import { Brick, GlusterVolume, Peer, Pool } from '../../src/kinds/gluster/index.ts';
import { change, draw } from '../rules/designs.ts';
import { designOf } from '../support/designOf.ts';
import { availabilities } from '../support/resilienceDesigns.ts';

const MINUTES_PER_YEAR = 525_600;

function analyze(design, assumptions) {
  const { services, components } = analyzeResilience(engine.analyze({ ...design, assumptions }));
  const canFail = (id) => components.find((one) => one.id === id).unavailability > 0;
  const cutSets = services[0].cutSets.filter((ids) => ids.every(canFail)).map((ids) => ids.join(' '));
  return { ...services[0], cutSets: cutSets.sort(), availability: 1 - services[0].staticUnavailability };
}

const pairOnOneLan = change(
  draw((build) => {
    const lan = build.network('lan', '192.0.2.0/24', 'client');
    const serverIds = ['n1', 'n2'].map((name, at) => build.server(name, { [lan]: `192.0.2.${at + 1}` }));
    build.add(FailureDomain, 'pdu', 'PDU', { sort: 'power-feed' });
    const cluster = build.cluster({
      clusterName: 'pair',
      serverIds,
      ringNetworkIds: [lan],
      fenceIps: ['10.0.0.1', '10.0.0.2'],
    });
    const replicas = serverIds.map((id) => [id, build.dataDisk(id, '/dev/sdb')]);
    const volume = build.drbd({ resourceName: 'r0', minor: 0, port: 7788, networkIds: [lan], replicas });
    build.mount('/srv', build.filesystem(volume, 'xfs'), serverIds);
    build.floatingAddress('192.0.2.10', lan, cluster, build.service('imap', '/srv/imap', serverIds));
  }),
  { 'server-n1': { domainIds: ['pdu'] }, 'server-n2': { domainIds: ['pdu'] } },
);

test('a DRBD pair on one LAN and one PDU', () => {
  const result = analyze(
    pairOnOneLan(),
    availabilities({ server: 0.999, disk: 0.9995, network: 0.9999, powerFeed: 0.9998 }),
  );
  expect(result.cutSets).toEqual([
    'disk-n1-sdb disk-n2-sdb',
    'disk-n1-sdb server-n2',
    'disk-n2-sdb server-n1',
    'network-lan',
    'pdu',
    'server-n1 server-n2',
  ]);
  expect(result.availability).toBeCloseTo(0.999697772, 9);
  expect(result.contributions.find(({ elementId }) => elementId === 'network-lan').birnbaum).toBeCloseTo(0.999798, 6);
});

test('a SAN with two paths', () => {
  const { elements } = designOf('san');
  // In the reference, each switch reaches both controllers.
  const paths = Object.values(elements).filter(({ type }) => type === 'san-path');
  const crossed = paths.map((path) => ({
    ...path,
    id: `${path.id}-x`,
    controllerId: paths.find(({ controllerId }) => controllerId !== path.controllerId).controllerId,
  }));
  const result = analyze(
    putElements(designOf('san'), crossed),
    availabilities({ server: 0.999, switch: 0.9999, controller: 0.9999, array: 0.99995 }),
  );
  expect(result.cutSets.map((ids) => ids.split(' ').length).sort((a, b) => a - b)).toEqual([1, 2, 2, 2]);
  expect(result.availability).toBeCloseTo(0.99994898, 9);
});

test.each([
  ['replica 2 without quorum', 2, { form: 'replicate', quorumType: 'none' }, 0.999999],
  ['replica 2 with auto quorum', 2, { form: 'replicate', quorumType: 'auto' }, 0.999],
  ['replica 3', 3, { form: 'replicate', quorumType: 'auto' }, 0.999997002],
  ['replica 2 with an arbiter', 3, { form: 'arbiter', quorumType: 'auto' }, 0.999997002],
])('GlusterFS, %s', (_name, setSize, settings, expected) => {
  const design = draw((build) => {
    const poolId = build.add(Pool, 'pool', 'pool', {});
    const fields = {
      poolId,
      volumeName: 'gv0',
      setSize,
      redundancy: 0,
      serverQuorum: 'off',
      pingTimeout: 42,
      ...settings,
    };
    const volumeId = build.add(GlusterVolume, 'volume', 'gv0', fields);
    for (let position = 0; position < setSize; position += 1) {
      const serverId = build.server(`node${position}`, {});
      build.add(Peer, `peer-${position}`, 'peer', { poolId, serverId });
      build.add(Brick, `brick-${position}`, 'brick', {
        volumeId,
        serverId,
        position,
        path: '/bricks/a',
        backingId: build.dataDisk(serverId, '/dev/sdb'),
      });
    }
    build.mount('/srv', volumeId, [build.server('client', {})]);
  });
  // The availability is given to the disks, because the client is a server too.
  expect(analyze(design(), availabilities({ disk: 0.999 })).availability).toBeCloseTo(expected, 9);
});

// The values are those of a five-state Markov model, which the formula approximates.
test.each([
  [100, 1.44],
  [99, 2.03],
  [95, 4.38],
])(
  'a pair with a failover of 60 s and %i percent coverage is down for %f minutes per year',
  (coveragePercent, minutes) => {
    const design = designOf('san');
    const base = {
      ...availabilities({}),
      serverMtbfHours: 8_760,
      serverMttrHours: 8,
      coveragePercent,
      manualRecoveryHours: 1,
    };
    const { rtoSeconds } = analyze(design, { ...base, startSeconds: 0, clientSeconds: 0 });
    const result = analyze(design, { ...base, startSeconds: 0, clientSeconds: 60 - rtoSeconds });
    expect(result.rtoSeconds).toBe(60);
    expect(result.staticUnavailability * MINUTES_PER_YEAR).toBeCloseTo(0.44, 2);
    expect(Math.abs(result.unavailability * MINUTES_PER_YEAR - minutes)).toBeLessThan(0.01);
  },
);
