import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { putElements } from '../../src/core/edits/edit.ts';
import { assumptionsOf } from '../../src/core/resilience/assumptions.ts';
import { engine } from '../../src/engine/engine.ts';
import { componentIdsOf } from '../../src/engine/resilience/components.ts';
import { createLocalProber } from '../../src/engine/resilience/createLocalProber.ts';
import { createPlainProber } from '../../src/engine/resilience/createProber.ts';
import { createRecoveryTimer } from '../../src/engine/resilience/recoveryTime.ts';
import { statusOf } from '../../src/engine/resilience/serviceStatus.ts';
import { reportSubjectsOf } from '../../src/engine/resilience/subjects.ts';
import { withImplied } from '../../src/engine/resilience/withImplied.ts';
import { Site } from '../../src/kinds/common/index.ts';
import { Brick, GlusterVolume, Peer, Pool } from '../../src/kinds/gluster/index.ts';
import { designNear } from '../arbitraries/nearDesign.ts';
import { emptyBuilder } from '../support/builder.ts';
import { sampleRuns } from '../support/full.ts';

const FORMS = ['replicate', 'arbiter', 'disperse', 'distribute'] as const;

/** A pool in two rooms. Each volume is on three neighboring nodes, and has a client of its own. One pair of nodes also has a DRBD resource. */
function poolDesign(nodes: number, serverQuorumRatio = 51) {
  const build = emptyBuilder();
  const storage = build.network('storage', '10.1.0.0/16', 'storage');
  const rooms = ['a', 'b'].map((name) => build.add(Site, `room-${name}`, name, { scale: 'room' }));
  const poolId = build.add(Pool, 'pool', 'GlusterFS', { networkId: storage, serverQuorumRatio });
  const serverIds = Array.from({ length: nodes }, (_, at) => {
    const serverId = build.server(`n${at}`, { [storage]: `10.1.0.${at + 1}` });
    build.patch({ [serverId]: { siteId: rooms[Number(at > nodes / 2)] } });
    build.add(Peer, `peer-${at}`, `n${at}`, { poolId, serverId });
    return serverId;
  });
  for (let at = 0; at < nodes - 2; at += 1) {
    const form = FORMS[at % FORMS.length];
    const volumeId = build.add(GlusterVolume, `gv${at}`, `gv${at}`, {
      poolId,
      volumeName: `gv${at}`,
      form,
      setSize: form === 'distribute' ? 1 : 3,
      redundancy: Number(form === 'disperse'),
      quorumType: 'default',
      serverQuorum: at % 3 === 0 ? 'off' : 'on',
      pingTimeout: 20,
    });
    serverIds.slice(at, at + 3).forEach((serverId, position) => {
      const backingId = build.dataDisk(serverId, `/dev/vg0/gv${at}`);
      const path = `/data/gv${at}/brick`;
      build.add(Brick, `brick-${at}-${position}`, 'Brick', { volumeId, serverId, backingId, position, path });
    });
    build.mount('/srv/files', volumeId, [build.server(`web${at}`, { [storage]: `10.1.1.${at + 1}` })]);
  }
  const replicas = serverIds.slice(0, 2).map((id) => [id, build.dataDisk(id, '/dev/vdz')] as const);
  const device = build.drbd({ resourceName: 'r0', minor: 0, port: 7_000, networkIds: [storage], replicas });
  build.mount('/srv/r0', build.filesystem(device, 'xfs'), [serverIds[0]]);
  return putElements(engine.newDesign('Pool'), build.elements);
}

const groupsOf = (design) => withImplied(engine.simulate(design)).groups;

/** Compares all single failures, and the pairs at these positions in the list of components. */
function expectPlainResults(design, pairs) {
  for (const group of groupsOf(design)) {
    const [ids, subjects] = [componentIdsOf(group), reportSubjectsOf(group.paths)];
    const observe = (before, after) => {
      const recoveryTime = createRecoveryTimer(before, after, assumptionsOf(design));
      return (subject) => [statusOf(subject, after), recoveryTime(subject)];
    };
    const [local, plain] = [createLocalProber(group, observe), createPlainProber(group, observe)];
    for (const sequence of [...ids.map((id) => [id]), ...pairs.map((pair) => pair.map((at) => ids[at % ids.length]))])
      expect([sequence, subjects.map(local(sequence))]).toEqual([sequence, subjects.map(plain(sequence))]);
  }
}

const pairs = fc.array(fc.tuple(fc.nat(), fc.nat()), { minLength: 100, maxLength: 100 });

test.each([51, 90, 100])('blocks of volumes give the results of a whole pool with a quorum of %i%', async (ratio) => {
  await fc.assert(fc.property(fc.constant(poolDesign(11, ratio)), pairs, expectPlainResults), { numRuns: 1 });
});

test('so they do in random pools', async () => {
  const designs = designNear([() => poolDesign(8), () => poolDesign(11, 85)]);
  await fc.assert(fc.property(designs, pairs, expectPlainResults), { numRuns: sampleRuns(80, 2) });
});

test('the failure of a node is simulated with as many volumes in a large pool as in a small one', () => {
  const simulatedIn = (nodes) => {
    const group = groupsOf(poolDesign(nodes)).at(-1);
    const volumeIds = [];
    const probe = createLocalProber(group, (_before, { index, simulation }) => {
      if (simulation.failed.has('server-n5')) volumeIds.push(...index.all(GlusterVolume).map(({ id }) => id));
      return () => true;
    });
    probe(['server-n5']);
    return volumeIds;
  };
  expect(simulatedIn(12)).toContain('gv5');
  expect(simulatedIn(30)).toEqual(simulatedIn(12));
});
