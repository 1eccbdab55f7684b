import { describe, expect, test } from 'vitest';
import { engine } from '../../src/engine/engine.ts';
import { listExamples } from '../../src/engine/listExamples.ts';
import { groupware } from '../../src/templates/production/groupware.ts';
import { startEditor, type TestEditor } from '../support/editor.ts';

/** An editor after dropping palette items, each given as "item" or "item onto target". */
function sketch(...drops: string[]): TestEditor {
  const editor = startEditor();
  for (const drop of drops) editor.drop(...(drop.split(' onto ') as [string, string?]));
  return editor;
}

const NODES = ['cluster', 'server onto Cluster 1', 'server onto Cluster 1'];
const DISKS = ['disk-data onto alice', 'disk-data onto bob'];

function drbdPair(servers = NODES): TestEditor {
  const editor = sketch(...servers, ...DISKS);
  editor.link('vdb on alice', 'vdb on bob');
  return editor;
}

function san(transport: string, when: 'first' | 'last'): TestEditor {
  const editor = sketch(...NODES, 'san-array');
  if (when === 'first') editor.fill('SAN Array', 'transport', transport);
  editor.drop('lun', 'SAN Array');
  editor.link('LUN 0', 'Cluster 1');
  if (when === 'last') editor.fill('SAN Array', 'transport', transport);
  return editor;
}

/** The preferred server of a mount or service, followed by its standbys. */
function serversOf(editor: TestEditor, name: string): string[] {
  const { serverId, standbyIds } = editor.find(name);
  return [serverId, ...standbyIds].map((id) => editor.design.elements[id]!.name);
}

const errorsOf = ({ design }: TestEditor): string[] =>
  engine.analyze(design).findings.flatMap(({ severity, message }) => (severity === 'error' ? message : []));
const namesOf = (editor: TestEditor, type: string): string[] => editor.all(type).map(({ name }) => name);

describe('a service gets the mount and the standby', () => {
  const addLocal = (editor, server) => {
    editor.drop('service-imap');
    editor.move('IMAP', server);
  };

  test.each<[string, (editor: TestEditor) => unknown]>([
    ['when it is dropped on the server', (editor) => editor.drop('service-imap', 'alice')],
    ['when it is dropped on the replicated disk', (editor) => editor.drop('service-imap', 'vdb on alice')],
    ['when it is linked to the disk', (editor) => (addLocal(editor, 'alice'), editor.link('IMAP', 'vdb on alice'))],
    ['when the disk is linked to it', (editor) => (addLocal(editor, 'alice'), editor.link('vdb on bob', 'IMAP'))],
    ['when it is dragged onto the disk', (editor) => (addLocal(editor, 'bob'), editor.move('IMAP', 'vdb on alice'))],
  ])('%s', (_, gesture) => {
    const editor = drbdPair();
    gesture(editor);
    expect(editor.find('IMAP')).toMatchObject({ dataPath: '/srv/r0/imap' });
    expect([serversOf(editor, 'IMAP'), serversOf(editor, '/srv/r0')]).toEqual([
      ['alice', 'bob'],
      ['alice', 'bob'],
    ]);
    expect(errorsOf(editor)).toEqual([]);
  });

  test('on the secondary of an unused resource, which becomes the primary', () => {
    const editor = drbdPair();
    editor.drop('service-imap', 'vdb on bob');
    expect(serversOf(editor, 'IMAP')).toEqual(['bob', 'alice']);
    expect(errorsOf(editor)).toEqual([]);
  });
});

describe('a link does not move', () => {
  test('a service to the server that mounts its storage', () => {
    const editor = drbdPair();
    editor.drop('mount', 'vdb on alice');
    editor.drop('service-imap', 'bob');
    expect(editor.whyNotLink('IMAP', 'vdb on bob')).toMatch(/mounted on alice.* drag IMAP itself onto the storage\.$/);
    expect(editor.whyNotLink('IMAP', '/srv/r0')).toMatch(/drag IMAP itself onto the mount\.$/);
  });

  test('a server into a cluster, a pool or a site', () => {
    const editor = sketch('cluster', 'site', 'server', 'gluster-volume');
    for (const frame of ['Cluster 1', 'site-1'])
      expect(engine.connectVerdict(editor.design, editor.find('alice').id, editor.find(frame).id)).toMatchObject({
        label: `Add an arrow from alice to ${frame}`,
        note: expect.stringMatching(/drag alice itself instead of its handle\.$/),
      });
    expect(editor.whyNotLink('alice', 'GlusterFS')).toBe('allowed: Mount gv0 on alice');
  });
});

test('every refusal of a link between unrelated elements says what to do instead', () => {
  const design = engine.startFrom(groupware);
  const samples = [...new Map(Object.values(design.elements).map((one) => [one.type, one.id])).values()];
  const refusals = samples
    .flatMap((from) => samples.map((to) => engine.connectVerdict(design, from, to)))
    .flatMap((verdict) => (!verdict.ok && verdict.isUnrelated ? verdict.why : []));
  expect(refusals.length).toBeGreaterThan(100);
  expect(
    refusals.filter((why) => !/ cannot be linked to .+\. (Link|To|Drag|Add|Select|A quorum) .+\.$/.test(why)),
  ).toEqual([]);
});

describe('GlusterFS', () => {
  const pool = (): TestEditor => {
    const editor = sketch('server', 'server', 'gluster-volume');
    for (const name of ['alice', 'bob']) editor.move(name, 'GlusterFS');
    for (const name of ['alice', 'bob']) editor.drop('disk-data', name);
    editor.link('vdb on bob', 'vdb on alice');
    return editor;
  };

  test('two linked disks in a pool become bricks', () => {
    const editor = pool();
    expect([namesOf(editor, 'brick'), namesOf(editor, 'drbd-resource')]).toEqual([['Brick 1', 'Brick 2'], []]);
  });

  test.each(['GlusterFS', 'vdb on alice', 'gv0'])('a mount that is linked to %s mounts the volume', (target) => {
    const editor = pool();
    editor.drop('server');
    editor.drop('mount', 'charlie');
    editor.link('/srv/volume', target);
    expect(editor.find('/srv/volume')).toMatchObject({ sourceId: editor.find('gv0').id, standbyIds: [] });
  });

  test('a deleted disk of a brick is replaced by linking a new one', () => {
    const editor = pool();
    editor.remove('vdb on bob');
    editor.drop('disk-data', 'bob');
    editor.link('vdb on alice', 'vdb on bob');
    expect(editor.all('brick').map((brick) => brick['backingId'])).toEqual(
      ['alice', 'bob'].map((name) => editor.find(`vdb on ${name}`).id),
    );
  });
});

describe('a menu asks', () => {
  test('whether disks of servers in a pool and a cluster become DRBD or bricks', () => {
    const editor = sketch(...NODES, 'gluster-volume');
    for (const name of ['alice', 'bob']) editor.move(name, 'GlusterFS');
    for (const name of ['alice', 'bob']) editor.drop('disk-data', name);
    expect(editor.choices('vdb on alice', 'vdb on bob')).toEqual([
      'Replicate Data Disk on alice to Data Disk on bob',
      'Add both disks to gv0 as bricks',
    ]);
  });

  test('whether a third server gets a replica or a tiebreaker', () => {
    const editor = drbdPair();
    editor.drop('server');
    expect(editor.choices('vdb on alice', 'charlie')).toEqual([
      expect.stringMatching(/^Add a replica of r0 on charlie/),
      expect.stringMatching(/^Add a diskless tiebreaker for r0 on charlie/),
    ]);
  });

  test('which export of a filer to mount', () => {
    const editor = sketch('server', 'filer', 'export');
    expect(editor.choices('alice', 'NAS')).toEqual([]);
    editor.drop('export');
    expect(editor.choices('alice', 'NAS')).toEqual(['Mount /export/data on alice', 'Mount /export/data-2 on alice']);
  });
});

describe('failover by default', () => {
  test('two web servers outside a cluster run side by side', () => {
    const editor = sketch('server', 'server', 'filer');
    for (const name of ['alice', 'bob']) editor.link(name, 'NAS');
    for (const name of ['alice', 'bob']) editor.drop('service-web', name);
    expect([serversOf(editor, 'Web'), serversOf(editor, 'Web 2')]).toEqual([['alice'], ['bob']]);
    expect(errorsOf(editor)).toEqual([]);
  });

  test('a service without data fails over within its cluster, as nodes join and leave', () => {
    const editor = sketch('cluster', 'server onto Cluster 1', 'service-haproxy onto alice', 'server onto Cluster 1');
    editor.drop('floating-address', 'HAProxy');
    expect(serversOf(editor, 'HAProxy')).toEqual(['alice', 'bob']);
    expect(errorsOf(editor)).toEqual([]);
    editor.drop('server', 'Cluster 1');
    editor.move('bob');
    expect(serversOf(editor, 'HAProxy')).toEqual(['alice', 'charlie']);
  });

  test('a standby that the user has left out keeps new nodes out too', () => {
    const editor = sketch(...NODES, 'service-haproxy onto alice');
    editor.fill('HAProxy', 'standbyIds', []);
    editor.drop('server', 'Cluster 1');
    expect(serversOf(editor, 'HAProxy')).toEqual(['alice']);
  });
});

describe('a copied server', () => {
  test('keeps its mount and its service, and may mount the export', () => {
    const editor = sketch('server', 'filer');
    editor.link('alice', 'NAS');
    editor.drop('service-web', 'alice');
    editor.duplicate('alice');
    expect([namesOf(editor, 'mount'), namesOf(editor, 'service')]).toEqual([
      ['/srv/data', '/srv/data'],
      ['Web', 'Web'],
    ]);
    expect(editor.all('export')[0]!['clientIds']).toHaveLength(2);
    expect(errorsOf(editor)).toEqual([]);
  });

  test('in a cluster becomes another standby instead of running the services twice', () => {
    const editor = startEditor(engine.fromTemplate('nas'));
    editor.duplicate('Kolab Server 1');
    expect(serversOf(editor, 'IMAP')).toEqual(['Kolab Server 1', 'Kolab Server 2', 'Kolab Server 3']);
    expect(errorsOf(editor)).toEqual([]);
  });
});

describe('deleting', () => {
  test('a node leaves its services on the standby, and names what went with it', () => {
    const editor = drbdPair();
    editor.drop('service-imap', 'vdb on alice');
    expect(editor.remove('alice')).toBe(
      'Moved /srv/r0 and IMAP to bob. Changed the role of r0 on bob from Secondary to Primary. Also deleted: OS Disk, Data Disk, fence_alice, 3 addresses and the DRBD replica r0 on alice.',
    );
    expect(serversOf(editor, 'IMAP')).toEqual(['bob']);
    editor.drop('server', 'Cluster 1');
    editor.link('vdb on bob', 'alice');
    expect(serversOf(editor, 'IMAP')).toEqual(['bob', 'alice']);
    expect(errorsOf(editor)).toEqual([]);
  });

  test('both nodes names the services', () => {
    const editor = drbdPair();
    editor.drop('service-imap', 'vdb on alice');
    expect(editor.remove('alice', 'bob')).toMatch(/^Also deleted: .*\/srv\/r0, IMAP.* the DRBD resource r0/);
  });

  test.each([[['bob']], [['alice', 'bob']]])('the DRBD disks of %s is repaired by linking new ones', (names) => {
    const editor = drbdPair();
    for (const name of names) editor.remove(`vdb on ${name}`);
    for (const name of names) editor.drop('disk-data', name);
    editor.link('vdb on alice', 'vdb on bob');
    expect(namesOf(editor, 'drbd-resource')).toEqual(['r0']);
    expect(errorsOf(editor)).toEqual([]);
  });
});

describe.each(['iscsi', 'fc'])('a SAN over %s', (transport) => {
  const routesOf = (editor: TestEditor): string[] =>
    editor
      .all('san-path')
      .map((path) =>
        [path.serverId, path.switchId, path.controllerId].map((id) => editor.design.elements[id]!.name).join(),
      )
      .sort();
  const ROUTES = ['alice', 'bob'].flatMap((name) => ['A', 'B'].map((at) => `${name},Switch ${at},Controller ${at}`));

  test.each(['first', 'last'] as const)('has two fabrics if the transport is set %s', (when) => {
    const editor = san(transport, when);
    expect(routesOf(editor)).toEqual(ROUTES);
    expect(editor.all('san-initiator')).toHaveLength(transport === 'fc' ? 4 : 2);
    expect(errorsOf(editor)).toEqual([]);
  });

  test('is converted to the other transport and back', () => {
    const editor = san(transport, 'first');
    const findings = editor.errors();
    editor.fill('SAN Array', 'transport', transport === 'fc' ? 'iscsi' : 'fc');
    expect(errorsOf(editor)).toEqual([]);
    editor.fill('SAN Array', 'transport', transport);
    expect([routesOf(editor), editor.errors()]).toEqual([ROUTES, findings]);
  });

  test('is cabled again after a switch is replaced', () => {
    const editor = san(transport, 'first');
    editor.remove('Switch B');
    editor.drop('san-switch');
    editor.link('alice', 'Switch B');
    editor.link('Switch B', 'bob');
    expect(routesOf(editor)).toEqual(ROUTES);
    expect(editor.errors()).toEqual(san(transport, 'first').errors());
  });

  test('is cabled again after a controller is replaced', () => {
    const editor = san(transport, 'first');
    editor.remove('Controller A');
    editor.drop('san-controller', 'SAN Array');
    expect(routesOf(editor)).toEqual(ROUTES);
    expect(errorsOf(editor)).toEqual([]);
  });
});

test('an array that changes its transport leaves the switches of another array alone', () => {
  const editor = san('iscsi', 'first');
  editor.drop('san-array');
  editor.link('SAN Array 2', 'Cluster 1');
  editor.fill('SAN Array 2', 'transport', 'fc');
  expect(editor.all('san-switch').map((one) => one['networkId'] === undefined)).toEqual([false, false, true, true]);
  expect(errorsOf(editor)).toEqual([]);
});

describe('a frame that is dropped on a server', () => {
  test('takes the DRBD peer into the cluster too', () => {
    const editor = drbdPair(['server', 'server']);
    editor.drop('cluster', 'bob');
    expect(namesOf(editor, 'member')).toEqual(['alice', 'bob']);
  });

  test('puts a cluster node into the site', () => {
    const editor = sketch(...NODES, 'site onto alice');
    expect(editor.find('alice')).toMatchObject({ siteId: editor.find('site-1').id });
    expect(editor.find('bob')).not.toHaveProperty('siteId');
  });
});

test.each([
  ['Cluster 1', NODES],
  ['GlusterFS', ['gluster-volume', 'server onto GlusterFS', 'server onto GlusterFS']],
])('the servers of %s go into a site that is dropped on it, and into one that it is dragged onto', (group, drops) => {
  const editor = sketch(...drops, `site onto ${group}`, 'site');
  const sitesOf = (): string[] => editor.all('server').map(({ siteId }) => editor.design.elements[siteId]!.name);
  expect(sitesOf()).toEqual(['site-1', 'site-1']);
  editor.move(group, 'site-2');
  expect(sitesOf()).toEqual(['site-2', 'site-2']);
});

test('a service that is dragged to a node of another cluster stores its data in the mount there', () => {
  const editor = drbdPair();
  editor.drop('mount', 'vdb on alice');
  editor.duplicate('Cluster 1');
  editor.drop('service-ldap', 'alice');
  editor.move('LDAP', 'alice2');
  expect(serversOf(editor, 'LDAP')).toEqual(['alice2', 'bob2']);
  expect(errorsOf(editor)).toEqual([]);
});

test.each<[string, (editor: TestEditor) => unknown]>([
  ['dropped on', (editor) => editor.drop('fence-device', 'LUN 1')],
  ['linked to', (editor) => editor.link('fence_alice', 'LUN 1')],
])('a fence device that is %s a free LUN adds SBD, and the LUN is mapped but not mounted', (_, gesture) => {
  const editor = san('iscsi', 'first');
  editor.drop('lun', 'SAN Array');
  gesture(editor);
  expect(editor.find('sbd')).toMatchObject({ agent: 'fence_sbd', level: 2, diskIds: [editor.find('LUN 1').id] });
  expect([editor.find('LUN 1')['initiatorIds'].length, editor.all('mount').length]).toEqual([2, 1]);
  expect(errorsOf(editor)).toEqual([]);
});

test('an NFS server on a replicated disk gets a mount and a virtual IP address, which a link moves to another network', () => {
  const editor = drbdPair();
  editor.drop('nfs-server', 'vdb on alice');
  expect([namesOf(editor, 'mount'), namesOf(editor, 'floating-address')]).toEqual([['/srv/r0'], ['192.0.2.10']]);
  expect(editor.all('export')[0]).not.toHaveProperty('size');
  expect(errorsOf(editor)).toEqual([]);
  editor.drop('network');
  editor.link('NFS', 'client-2');
  expect(namesOf(editor, 'floating-address')).toEqual(['198.51.100.10']);
  expect(errorsOf(editor)).toEqual([]);
});

test('a service that is linked to a new array keeps its failover', () => {
  const editor = drbdPair();
  editor.drop('service-postgresql', 'vdb on alice');
  editor.drop('san-array');
  editor.link('PostgreSQL', 'SAN Array');
  expect(editor.find('PostgreSQL')['dataPath']).toMatch(/^\/srv\/data0\//);
  expect([serversOf(editor, 'PostgreSQL'), errorsOf(editor)]).toEqual([['alice', 'bob'], []]);
});

test.each(['iscsi', 'fc'])('the copy of a node on a SAN over %s is another standby', (transport) => {
  const editor = san(transport, 'first');
  editor.drop('service-database', 'LUN 0');
  editor.duplicate('bob');
  expect(serversOf(editor, 'Database')).toEqual(['alice', 'bob', 'bob2']);
  expect(errorsOf(editor)).toEqual([]);
  // The port names of new hardware cannot be derived, so they are examples that the user must replace.
  const examples = listExamples(engine, editor.design).filter(({ field }) => field === 'wwn');
  const initiators = Object.values(editor.design.elements).filter(
    ({ type, serverId }) => type === 'san-initiator' && serverId === editor.find('bob2').id,
  );
  expect(initiators).toHaveLength(transport === 'fc' ? 2 : 1);
  expect(examples.map(({ elementId }) => elementId)).toEqual(expect.arrayContaining(initiators.map(({ id }) => id)));
});

test('a server that replaces a peer of a 2 × 2 volume takes its place in the first set', () => {
  const editor = sketch('gluster-volume', 'server onto GlusterFS', 'server onto GlusterFS');
  expect(editor.whyNotDrop('server', 'GlusterFS')).toMatch(/, making it replica 3$/);
  editor.drop('server', 'GlusterFS');
  editor.fill('gv0', 'setSize', 2);
  editor.drop('server', 'GlusterFS');
  editor.remove('gluster2');
  editor.drop('server', 'GlusterFS');
  const inOrder = editor.all('brick').toSorted((a, b) => a['position'] - b['position']);
  expect(inOrder.map(({ serverId }) => editor.design.elements[serverId]!.name)).toEqual([
    'gluster1',
    'gluster5',
    'gluster3',
    'gluster4',
  ]);
});

test('two guests on one DRBD volume get logical volumes that are named after them', () => {
  const editor = drbdPair();
  for (const disk of ['vdb on alice', 'vdb on bob']) editor.drop('service-guest', disk);
  expect(editor.all('service').map(({ rawVolumes }) => rawVolumes[0].logicalVolume)).toEqual([
    'virtual-machine',
    'virtual-machine-2',
  ]);
});
