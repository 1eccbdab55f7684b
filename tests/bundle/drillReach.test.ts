import { expect, test } from 'vitest';
import { patchElement, putElements } from '../../src/core/edits/edit.ts';
import type { Design } from '../../src/core/model/design.ts';
import { designFiles } from '../../src/engine/designFiles.ts';
import { engine } from '../../src/engine/engine.ts';
import { generators } from '../../src/kinds/generators.ts';
import { reachOfLoss } from '../../src/kinds/gluster/generate/runbook/reachOfLoss.ts';
import { Brick, GlusterVolume, Peer, Pool } from '../../src/kinds/gluster/index.ts';
import { emptyBuilder } from '../support/builder.ts';

const LAYOUTS: readonly (Partial<GlusterVolume> & { readonly bricks: number })[] = [
  { form: 'replicate', setSize: 3, bricks: 6 },
  { form: 'replicate', setSize: 2, bricks: 2, quorumType: 'default', serverQuorum: 'off' },
  { form: 'arbiter', setSize: 3, bricks: 3 },
  { form: 'disperse', setSize: 3, redundancy: 1, bricks: 3 },
  { form: 'distribute', setSize: 1, bricks: 2 },
  { form: 'thin-arbiter', setSize: 2, bricks: 2 },
];

/** A pool with a volume on every third node, in all layouts. Volumes are mounted by a client, by a client and a node, or by none. */
function poolOf(nodes: number): Design {
  const build = emptyBuilder();
  const storage = build.network('storage', '10.1.0.0/16', 'storage');
  const poolId = build.add(Pool, 'pool', 'GlusterFS', { networkId: storage });
  const ids = Array.from({ length: nodes }, (_, at) => build.server(`n${at}`, { [storage]: `10.1.0.${at + 1}` }));
  for (const [at, serverId] of ids.entries()) build.add(Peer, `peer-${at}`, `n${at}`, { poolId, serverId });
  for (let at = 0; at < nodes / 3; at += 1) {
    const [name, { bricks, ...layout }] = [`gv${at}`, LAYOUTS[at % LAYOUTS.length]];
    const client = build.server(`web${at}`, { [storage]: `10.1.1.${at + 1}` });
    const volumeId = build.add(GlusterVolume, name, name, {
      poolId,
      volumeName: name,
      form: 'replicate',
      setSize: 3,
      redundancy: 0,
      quorumType: 'auto',
      serverQuorum: 'on',
      pingTimeout: 20,
      ...layout,
      ...(layout.form === 'thin-arbiter' && { thinArbiterId: client }),
    });
    for (let position = 0; position < bricks; position += 1) {
      const serverId = ids[(3 * at + position) % nodes];
      const fields = { volumeId, serverId, position, path: `/data/glusterfs/${name}/brick` };
      const backingId = build.dataDisk(serverId, `/dev/vg0/${name}`);
      build.add(Brick, `brick-${at}-${position}`, `Brick ${position + 1}`, { ...fields, backingId });
    }
    for (const serverId of [[client], [client, ids[(at + 7) % nodes]], [], [client]][at % 4])
      build.mount(`/srv/${name}`, volumeId, [serverId]);
  }
  return putElements(engine.newDesign('GlusterFS'), build.elements);
}

const reachIn = (design: Design, id: string): number | undefined =>
  reachOfLoss(id, engine.analyze(design).groupOf(id))?.length;

test.each([undefined, 75, 100])(
  'with a quorum ratio of %s, each drill is as in the whole pool',
  (serverQuorumRatio) => {
    const healthy = engine.analyze(patchElement(poolOf(36), 'pool', { serverQuorumRatio }));
    const withoutReach = generators.map((kind) => ({ ...kind, reachOfLoss: () => undefined }));
    expect(designFiles(generators, healthy)).toEqual(designFiles(withoutReach, healthy));
  },
);

test('the drill of a server simulates no more in a pool of ten times the size', () => {
  const [small, large] = [poolOf(18), poolOf(180)];
  for (const id of ['server-n4', 'server-web0']) {
    expect(reachIn(small, id)).toBeGreaterThan(0);
    expect(reachIn(large, id)).toBeLessThanOrEqual(reachIn(small, id));
  }
});

test('a loss that ends server quorum reaches the whole pool', () => {
  expect(reachIn(patchElement(poolOf(18), 'pool', { serverQuorumRatio: 100 }), 'server-n4')).toBeUndefined();
});
