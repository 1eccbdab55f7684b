import * as fc from 'fast-check';
import { FIXED_VIEW, type Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { Address, FailureDomain, Network, Server, Site } from '../../src/kinds/common/index.ts';
import { Brick, GlusterVolume, Peer, Pool } from '../../src/kinds/gluster/index.ts';
import { createBuilder } from '../../src/templates/builder.ts';
import { drbdCluster } from '../../src/templates/wizards/drbdCluster.ts';
import { glusterVolume } from '../../src/templates/wizards/glusterVolume.ts';
import { nasClients } from '../../src/templates/wizards/nasClients.ts';
import { sanCluster } from '../../src/templates/wizards/sanCluster.ts';
import { wizardVerdict, type Wizard } from '../../src/templates/wizards/wizard.ts';
import { generate } from '../support/generate.ts';

const between = (min: number, max: number) => fc.nat(max - min).map((n) => n + min);
const run = (wizard: Wizard, values: Record<string, fc.Arbitrary<unknown>>) =>
  fc.record(values).map((chosen) => (design: Design) => fromWizard(wizard, chosen, design));

const deployment = fc.oneof(
  fc
    .record({ servers: between(2, 4), resources: between(1, 3), tieBreaker: fc.boolean() })
    .map(
      (chosen) => (design: Design) =>
        fromWizard(drbdCluster, { ...chosen, tieBreaker: chosen.tieBreaker && chosen.servers === 2 }, design),
    ),
  run(glusterVolume, { form: fc.constantFrom('make-replica-3', 'add-arbiter', 'make-2-plus-1'), sets: between(1, 3) }),
  run(sanCluster, { servers: between(2, 5), luns: between(1, 4) }),
  run(nasClients, { servers: between(2, 7), exports: between(1, 3), cluster: fc.boolean() }),
  fc.tuple(between(4, 9), between(2, 4)).map(
    ([nodes, sets]) =>
      (design: Design) =>
        withPool(design, nodes, sets),
  ),
);

const recipe = fc.record({
  deployments: fc.array(deployment, { minLength: 1, maxLength: 3 }),
  /** Of the first GlusterFS volume. */
  clients: between(2, 6),
  racks: between(0, 3),
  hasFeeds: fc.boolean(),
  hasLongNames: fc.boolean(),
});
type Recipe = typeof recipe extends fc.Arbitrary<infer T> ? T : never;

const indexOf = (design: Design) => engine.analyze(design).index;

/** Adds a pool whose arbiter sets go round its nodes, so that the last sets wrap around. */
export function withPool(design: Design, nodes: number, sets: number): Design {
  let next = Object.keys(design.elements).length;
  const tag = `p${next}`;
  const builder = createBuilder(engine, design, (type) => `${type}-w${(next += 1)}`);
  const known = indexOf(design)
    .all(Network)
    .find(({ purpose }) => purpose === 'storage');
  const networkId = known?.id ?? builder.network('storage', '10.10.1.0/24', 'storage');
  const poolId = builder.add(Pool, `pool-${tag}`, 'GlusterFS', { networkId });
  const options = { quorumType: 'auto', serverQuorum: 'on', pingTimeout: 20 } as const;
  const layout = { form: 'arbiter', setSize: 3, redundancy: 0 } as const;
  const volumeId = builder.add(GlusterVolume, `volume-${tag}`, 'files', {
    poolId,
    volumeName: 'files',
    ...layout,
    ...options,
  });
  const servers = Array.from({ length: nodes }, (_, at) => {
    const serverId = builder.server(`${tag}-node${at + 1}`, { [networkId]: `10.10.1.${201 + at}` });
    builder.add(Peer, `peer-${tag}-${at}`, `node${at + 1}`, { poolId, serverId });
    return serverId;
  });
  for (let position = 0; position < 3 * sets; position += 1) {
    const serverId = servers[position % nodes]!;
    const backingId = builder.dataDisk(serverId, `/dev/vg0/brick${position}`);
    builder.add(Brick, `brick-${tag}-${position}`, `Brick ${position + 1}`, {
      volumeId,
      serverId,
      backingId,
      position,
      path: `/bricks/${position}/data`,
    });
  }
  return builder.design;
}

/** Adds clients to the first GlusterFS volume of a design. */
export function withGlusterClients(design: Design, count: number): Design {
  const index = indexOf(design);
  const [volume] = index.all(GlusterVolume);
  const network = index.all(Network).find(({ purpose }) => purpose === 'storage');
  if (!volume || !network) return design;
  let next = 0;
  const builder = createBuilder(engine, design, (type) => `${type}-c${(next += 1)}`);
  for (let number = 1; number <= count; number += 1) {
    const serverId = builder.server(`web${number}`, {});
    const ip = network.cidr.replace(/0\/24$/, String(100 + number));
    builder.add(Address, `address-web${number}`, ip, { serverId, networkId: network.id, ip });
    builder.mount('/srv/files', volume.id, [serverId]);
  }
  return builder.design;
}

export function fromWizard(
  wizard: Wizard,
  values: Record<string, unknown>,
  start = engine.newDesign('Generated'),
): Design {
  const verdict = wizardVerdict(engine, start, { wizard, values });
  let next = Object.keys(start.elements).length;
  return verdict.ok ? verdict.edit(start, (type) => `${type}-g${(next += 1)}`) : start;
}

function build({ deployments, clients, racks, hasFeeds, hasLongNames }: Recipe): Design {
  let design = engine.newDesign('Generated');
  for (const add of deployments) design = add(design);
  design = withGlusterClients(design, clients);
  let next = 0;
  const builder = createBuilder(engine, design, (type) => `${type}-p${(next += 1)}`);
  const rackIds = Array.from({ length: racks }, (_, at) =>
    builder.add(Site, `rack-${at}`, `Rack ${at + 1}`, { scale: 'rack' }),
  );
  const feedIds = (hasFeeds ? ['A', 'B'] : []).map((name) =>
    builder.add(FailureDomain, `feed-${name}`, `Feed ${name}`, { sort: 'power-feed' }),
  );
  indexOf(design)
    .all(Server)
    .forEach(({ id, hostName }, at) =>
      builder.patch({
        [id]: {
          ...(racks > 0 && { siteId: rackIds[at % racks] }),
          ...(hasFeeds && { domainIds: feedIds }),
          ...(hasLongNames && { hostName: `prod-fra-${hostName}.storage.example.com` }),
        },
      }),
    );
  return { ...builder.design, view: FIXED_VIEW };
}

/** Designs of 2 to 12 servers: one to three deployments on shared networks, with clients, racks and power feeds. */
export function generatedDesigns(count: number, seed: number): Design[] {
  // The smallest size is too rare to leave to chance.
  const pair = (design: Design) => fromWizard(drbdCluster, { servers: 2, resources: 3 }, design);
  const designs = [build({ deployments: [pair], clients: 0, racks: 2, hasFeeds: true, hasLongNames: true })];
  for (const one of generate(fc.noBias(recipe), count * 4, seed)) {
    if (designs.length === count) break;
    const design = build(one);
    const servers = indexOf(design).all(Server).length;
    if (servers >= 2 && servers <= 12) designs.push(design);
  }
  return designs;
}
