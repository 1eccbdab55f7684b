import { engine } from '../../src/engine/engine.ts';
import { createBuilder } from '../../src/templates/builder.ts';
import { drbdCluster } from '../../src/templates/wizards/drbdCluster.ts';
import { glusterVolume } from '../../src/templates/wizards/glusterVolume.ts';
import { nasClients } from '../../src/templates/wizards/nasClients.ts';
import { sanCluster } from '../../src/templates/wizards/sanCluster.ts';
import { fromWizard } from './generatedDesigns.ts';

function build(steps, start = engine.newDesign('Ordinary')) {
  let count = 0;
  const builder = createBuilder(engine, { ...start, look: 'modern' }, (type) => `${type}-o${(count += 1)}`);
  steps(builder);
  return builder.design;
}

const all = (builder, type) => builder.elements.filter((one) => one.type === type).map(({ id }) => id);

function drop(builder, item, targetId, type = item) {
  builder.drop(item, targetId);
  return builder.newest(type);
}

function servers(builder, stem, count, targetId) {
  return Array.from({ length: count }, (_, at) => {
    const id = drop(builder, 'server', targetId);
    builder.set(id, 'hostName', `${stem}${at + 1}`);
    return id;
  });
}

const disk = (builder, serverId) => drop(builder, 'disk-data', serverId, 'disk');

/** Replicates a new disk of the first server to the others, and mounts it. */
function replicate(builder, [primary, ...others]) {
  const first = disk(builder, primary);
  for (const other of others) builder.link(first, disk(builder, other));
  return drop(builder, 'mount', first);
}

function serve(builder, mountId, ...items) {
  for (const item of items) builder.drop(`service-${item}`, mountId);
  builder.drop('floating-address', builder.newest('service'));
}

function volume(builder, serverIds, fields, poolId) {
  const id = drop(builder, 'gluster-volume', poolId);
  for (const serverId of serverIds) builder.act(disk(builder, serverId), `brick-${id}`);
  builder.patch({ [id]: fields });
  return id;
}

const mountOn = (builder, sourceId, serverIds) => serverIds.forEach((serverId) => builder.move(sourceId, serverId));
const replicas = (setSize) => ({ form: 'replicate', setSize });

/** Designs of the kinds that architects sketch, built with the edits of the editor. */
export const ORDINARY = {
  'mail pair': () =>
    build((b) => serve(b, replicate(b, servers(b, 'mail', 2, drop(b, 'cluster'))), 'imap', 'smtp', 'ldap')),
  'cross-link': () =>
    build((b) => {
      const pair = servers(b, 'db', 2, drop(b, 'cluster'));
      serve(b, replicate(b, pair), 'database');
      serve(b, replicate(b, pair.toReversed()), 'web');
    }),
  'three resources': () => fromWizard(drbdCluster, { servers: 2, resources: 3 }),
  tiebreaker: () =>
    build(
      (b) => serve(b, b.newest('mount'), 'database'),
      fromWizard(drbdCluster, { servers: 2, resources: 2, tieBreaker: true }),
    ),
  'two resources on three': () => fromWizard(drbdCluster, { servers: 3, resources: 2 }),
  ring: () =>
    build((b) => {
      const [one, two, three] = servers(b, 'node', 3, drop(b, 'cluster'));
      for (const pair of [
        [one, two],
        [two, three],
        [three, one],
      ])
        replicate(b, pair);
    }),
  'two pairs': () =>
    build((b) => {
      for (const [stem, item] of [
        ['db', 'database'],
        ['imap', 'imap'],
      ]) {
        serve(b, replicate(b, servers(b, stem, 2, drop(b, 'cluster'))), item);
      }
    }),
  'NFS pair with clients': () =>
    build((b) => {
      const mountId = replicate(b, servers(b, 'nfs', 2, drop(b, 'cluster')));
      const exportId = drop(b, 'export', drop(b, 'nfs-server', mountId));
      mountOn(b, exportId, servers(b, 'web', 4));
    }),
  'distributed 3 × 2': () =>
    build((b) => mountOn(b, volume(b, servers(b, 'gfs', 6), replicas(2)), servers(b, 'app', 2))),
  'dispersed 4 + 2': () =>
    build((b) => {
      const id = volume(b, servers(b, 'ec', 6), { form: 'disperse', setSize: 6, redundancy: 2 });
      mountOn(b, id, servers(b, 'backup', 1));
    }),
  'distributed only': () =>
    build((b) => mountOn(b, volume(b, servers(b, 'scratch', 4), { form: 'distribute' }), servers(b, 'hpc', 5))),
  'chained replicas': () =>
    build((b) => {
      const nodes = servers(b, 'gfs', 3);
      mountOn(b, volume(b, [...nodes, ...nodes], replicas(2)), servers(b, 'app', 2));
    }),
  'arbiter with a web cluster': () =>
    build(
      (b) => {
        mountOn(b, b.newest('gluster-volume'), servers(b, 'web', 3, drop(b, 'cluster')));
        serve(b, all(b, 'mount')[0], 'web');
      },
      fromWizard(glusterVolume, { form: 'add-arbiter', sets: 2 }),
    ),
  'self-mounted with an address': () =>
    build(
      (b) => {
        mountOn(b, b.newest('gluster-volume'), all(b, 'server'));
        serve(b, all(b, 'mount')[0], 'web');
      },
      fromWizard(glusterVolume, {}),
    ),
  'two self-mounted volumes': () =>
    build((b) => {
      const nodes = servers(b, 'kvm', 3);
      mountOn(b, volume(b, nodes, replicas(3)), nodes);
      mountOn(b, volume(b, nodes, { form: 'arbiter', setSize: 3 }, b.newest('gluster-pool')), nodes);
    }),
  'NAS with five clients': () => fromWizard(nasClients, { servers: 5, exports: 1, cluster: false }),
  'NAS with two exports': () =>
    build((b) => serve(b, all(b, 'mount')[0], 'web'), fromWizard(nasClients, { servers: 2, exports: 2 })),
  'SAN with six LUNs': () => fromWizard(sanCluster, { servers: 3, luns: 6 }),
  'SAN with services': () =>
    build(
      (b) => all(b, 'mount').forEach((mountId, at) => serve(b, mountId, ['database', 'imap'][at])),
      fromWizard(sanCluster, { servers: 2, luns: 2 }),
    ),
  'pair with a NAS': () =>
    build((b) => {
      const pair = servers(b, 'app', 2, drop(b, 'cluster'));
      serve(b, replicate(b, pair), 'database');
      mountOn(b, drop(b, 'export', drop(b, 'filer')), pair);
    }),
};
