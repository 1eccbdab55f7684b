import { readFileSync } from 'node:fs';
import { nextOrder, putElements } from '../src/core/edits/edit.ts';
import type { Design } from '../src/core/model/design.ts';
import type { ElementId } from '../src/core/model/element.ts';
import { engine } from '../src/engine/engine.ts';
import { Mount, type Box, type Service } from '../src/kinds/common/index.ts';
import { Brick, GlusterVolume, Peer, Pool } from '../src/kinds/gluster/index.ts';
import { Export, Filer } from '../src/kinds/nas/index.ts';
import { Initiator, Lun, SanArray, SanController, SanPath, SanSwitch } from '../src/kinds/san/index.ts';
import { DETAIL_LAYERS } from '../src/templates/basic/serverPair.ts';
import { TIB, type Builder } from '../src/templates/builder.ts';
import { productionExamples } from '../src/templates/production/index.ts';
import { emptyBuilder } from '../tests/support/builder.ts';

/** The address number `at` of the network 10.`second`.0.0/16, without the endings .0 and .255. */
function address(second: number, at: number): string {
  return `10.${second}.${Math.floor(at / 250)}.${(at % 250) + 1}`;
}

/** A design of `servers / 2` separate DRBD pairs, each a Pacemaker cluster of its own with one replicated mount. */
export function designOfPairs(servers: number): Design {
  const build = emptyBuilder();
  const client = build.network('client', '10.0.0.0/16', 'client');
  const replication = build.network('replication', '10.1.0.0/16', 'replication');
  const ring = build.network('ring', '10.2.0.0/16', 'cluster');
  for (let pair = 0; pair < servers / 2; pair += 1) {
    const layServer = (name: string, at: number): string =>
      build.server(`${name}${pair}`, {
        [client]: address(0, at),
        [replication]: address(1, at),
        [ring]: address(2, at),
      });
    const alice = layServer('alice', 2 * pair);
    const bob = layServer('bob', 2 * pair + 1);
    const clusterId = build.cluster({
      clusterName: `pair${pair}`,
      serverIds: [alice, bob],
      ringNetworkIds: [ring, replication],
      fenceIps: [address(3, 2 * pair), address(3, 2 * pair + 1)],
    });
    const volume = build.drbd({
      resourceName: `r${pair}`,
      minor: pair,
      port: 7_000 + pair,
      networkIds: [replication],
      replicas: [
        [alice, build.dataDisk(alice, '/dev/vdb')],
        [bob, build.dataDisk(bob, '/dev/vdb')],
      ],
    });
    const mount = build.mount('/srv/data', build.filesystem(volume, 'xfs'), [alice, bob]);
    build.floatingAddress(address(0, 12_500 + pair), client, clusterId, mount);
  }
  return finish(build, `${servers} servers`);
}

/** One GlusterFS pool with one replica 3 volume, which has a brick on every node and is mounted by every client. */
export function designOfGlusterPool(nodes: number = 48, clients: number = 50): Design {
  const build = emptyBuilder();
  const storage = build.network('storage', '10.1.0.0/16', 'storage');
  const poolId = build.add(Pool, 'gluster-pool', 'GlusterFS', { networkId: storage });
  const volumeId = build.add(GlusterVolume, 'gluster-volume-files', 'files', {
    poolId,
    volumeName: 'files',
    form: 'replicate',
    setSize: 3,
    redundancy: 0,
    quorumType: 'auto',
    serverQuorum: 'on',
    pingTimeout: 20,
  });
  for (let position = 0; position < nodes; position += 1) {
    const serverId = build.server(`node${position}`, { [storage]: address(1, position) });
    const backingId = build.dataDisk(serverId, '/dev/vdb', TIB);
    const path = '/data/glusterfs/files/brick1/brick';
    build.add(Peer, `peer-${position}`, `node${position}`, { poolId, serverId });
    build.add(Brick, `brick-${position}`, `Brick ${position + 1}`, { volumeId, serverId, backingId, position, path });
  }
  for (let at = 0; at < clients; at += 1) {
    build.mount('/srv/files', volumeId, [build.server(`web${at}`, { [storage]: address(1, nodes + at) })]);
  }
  return finish(build, `GlusterFS pool of ${nodes} nodes`);
}

/** One Pacemaker cluster on two Fibre Channel fabrics. Every node can mount every LUN. */
export function designOfSanCluster(nodes: number = 16, luns: number = 32): Design {
  const build = emptyBuilder();
  const client = build.network('client', '10.0.0.0/16', 'client');
  const ring = build.network('ring', '10.2.0.0/16', 'cluster');
  const serverIds = Array.from({ length: nodes }, (_, at) =>
    build.server(`node${at}`, { [client]: address(0, at), [ring]: address(2, at) }),
  );
  const fenceIps = serverIds.map((_id, at) => address(3, at));
  build.cluster({ clusterName: 'san', serverIds, ringNetworkIds: [ring, client], fenceIps });
  const arrayId = build.add(SanArray, 'san-array', 'SAN Array', {
    transport: 'fc',
    targetName: '',
    failoverSeconds: 30,
  });
  const initiatorIds = [0, 1].flatMap((fabric) => addFabric(build, fabric, arrayId, serverIds));
  for (let number = 0; number < luns; number += 1) {
    const lunId = build.add(Lun, `lun-${number}`, `LUN ${number}`, {
      arrayId,
      number,
      size: TIB,
      wwid: `360014050000000000000000000000a${hex(number)}`,
      alias: `data${number}`,
      volumeGroup: `vg_data${number}`,
      initiatorIds,
    });
    const home = serverIds[number % nodes] ?? '';
    const standbyIds = serverIds.filter((id) => id !== home);
    build.mount(`/srv/data${number}`, build.filesystem(lunId, 'xfs'), [home, ...standbyIds]);
  }
  return finish(build, `SAN cluster of ${nodes} nodes`);
}

/** Adds a switch with two controller ports and a path from every server to each. Returns the initiators. */
function addFabric(build: Builder, fabric: number, arrayId: ElementId, serverIds: readonly ElementId[]): ElementId[] {
  const switchId = build.add(SanSwitch, `san-switch-${fabric}`, `Switch ${fabric}`, { zoning: 'single-initiator' });
  const controllerIds = [1, 2].map((number) =>
    build.add(SanController, `san-controller-${number}-${fabric}`, `Controller ${number}, port ${fabric}`, {
      arrayId,
      port: `50:06:01:60:3b:a0:${number}${fabric}:01`,
    }),
  );
  return serverIds.map((serverId, at) => {
    controllerIds.forEach((controllerId, port) => {
      const key = `${at}-${fabric}-${port}`;
      build.add(SanPath, `san-path-${key}`, `Path ${key}`, { serverId, switchId, controllerId });
    });
    const wwn = `21:00:00:24:ff:4a:${hex(at)}:${hex(fabric + 1)}`;
    return build.add(Initiator, `san-initiator-${at}-${fabric}`, wwn, { serverId, wwn, switchId });
  });
}

/** A cluster of three nodes on one filer. Each database has an export and an address of its own, and every fourth export uses NFSv3. */
export function designOfDatabases(count: number): Design {
  const build = emptyBuilder();
  const client = build.network('client', '10.0.0.0/16', 'client');
  const storage = build.network('storage', '10.1.0.0/16', 'storage');
  const serverIds = [0, 1, 2].map((at) =>
    build.server(`db${at}`, { [client]: address(0, at), [storage]: address(1, at) }),
  );
  const fenceIps = serverIds.map((_id, at) => address(3, at));
  const clusterId = build.cluster({ clusterName: 'db', serverIds, ringNetworkIds: [storage, client], fenceIps });
  const filerId = build.add(Filer, 'filer', 'NAS', {
    hostName: 'nas',
    networkId: storage,
    ip: address(1, 9),
    heads: 'pair',
  });
  for (let at = 0; at < count; at += 1) {
    const exportId = build.add(Export, `export-${at}`, `/export/db${at}`, {
      filerId,
      path: `/export/db${at}`,
      size: TIB,
      clientIds: serverIds,
      commit: 'sync',
      rootSquash: 'no_root_squash',
      fsid: at + 1,
      version: at % 4 === 3 ? '3' : '4.2',
      recovery: 'hard',
    });
    const home = serverIds[at % 3] ?? '';
    const candidates = [home, ...serverIds.filter((id) => id !== home)] as const;
    build.mount(`/srv/db${at}`, exportId, candidates);
    const serviceId = build.service('custom', `/srv/db${at}/data`, candidates, `Database ${at}`);
    build.patch({ [serviceId]: { unit: `database@${at}` } });
    build.floatingAddress(address(0, 1_000 + at), client, clusterId, serviceId);
  }
  return finish(build, `${count} databases`);
}

function hex(byte: number): string {
  return byte.toString(16).padStart(2, '0');
}

function finish({ elements }: Builder, title: string): Design {
  const empty = engine.newDesign(title);
  // As in the templates: drawn networks would connect all servers.
  return putElements({ ...empty, view: { ...empty.view, hiddenLayers: DETAIL_LAYERS } }, elements);
}

/** DRBD pairs with one service each, in a tree of dependencies below a box for the users. */
export function designOfDependencies(servers: number): Design {
  const pairs = designOfPairs(servers);
  const mounts = engine.analyze(pairs).index.all(Mount);
  const order = nextOrder(pairs);
  const services = mounts.map(({ serverId, standbyIds }, at): Service => {
    const callsIds = [1, 2, 3, 4].flatMap((nth) => (mounts[4 * at + nth] ? `service-${4 * at + nth}` : []));
    const fields = { serverId, standbyIds, role: 'web', dataPath: '/srv/data/www', callsIds } as const;
    return { id: `service-${at}`, type: 'service', name: `Service ${at}`, order: order + at, ...fields };
  });
  const users: Box = { id: 'box-users', type: 'box', name: 'Users', order, icon: 'users', callsIds: ['service-0'] };
  const hiddenLayers = pairs.view.hiddenLayers.filter((layer) => layer !== 'dependencies');
  const title = `${pairs.title} with dependencies`;
  return putElements({ ...pairs, title, view: { ...pairs.view, hiddenLayers } }, [users, ...services]);
}

/** DOT for a tree of boxes in frames of ten, with some lines between neighbors. */
export function sketchOfBoxes(count: number): string {
  const lines = Array.from({ length: count }, (_, at) => [
    `subgraph cluster_${Math.floor(at / 10)} { label="Zone ${Math.floor(at / 10)}"; n${at} [label="System ${at}"] }`,
    ...(at > 0 ? [`n${Math.floor((at - 1) / 3)} -> n${at}`] : []),
    ...(at > 12 && at % 2 === 1 ? [`n${at - 1 - ((7 * at) % 11)} -> n${at}`] : []),
  ]);
  return `digraph {\n${lines.flat().join('\n')}\n}\n`;
}

/** CSV with a row for each server, with its rack and its addresses. */
export function listOfHosts(count: number): string {
  const rows = Array.from(
    { length: count },
    (_, at) => `node${at},Rack ${Math.floor(at / 20)},${address(0, at)}/16,${address(1, at)}/16`,
  );
  return `${['Hostname,Rack,Client IP,Replication IP', ...rows].join('\n')}\n`;
}

/** Three deployments of fewer than ten servers, which is the size that most people draw. */
export function smallDesigns(): Design[] {
  const moodle = engine.load(readFileSync('tests/fixtures/released/b6015d82/drawn-moodle.quorate.json', 'utf8'));
  if (!moodle.ok) throw new Error('The moodle design does not load.');
  const examples = productionExamples.filter(({ id }) => ['groupware', 'web-application'].includes(id));
  return [
    ...examples.map((example) => ({ ...engine.startFrom(example), title: example.id })),
    { ...moodle.value, title: 'moodle' },
  ];
}

export function withNetworks(design: Design): Design {
  const hiddenLayers = design.view.hiddenLayers.filter((layer) => layer !== 'networks');
  return { ...design, title: `${design.title} with networks`, view: { ...design.view, hiddenLayers } };
}
