import { describe, expect, test } from 'vitest';
import { engine } from '#engine/engine.ts';
import { startEditor, type TestEditor } from '#tests/support/editor.ts';

function disks(): TestEditor {
  const editor = startEditor();
  editor.drop('cluster');
  for (const name of ['alice', 'bob', 'charlie']) {
    editor.drop('server', 'Cluster 1');
    editor.drop('disk-data', name);
  }
  return editor;
}

function replicated(): TestEditor {
  const editor = disks();
  editor.link('vdb on alice', 'vdb on bob');
  return editor;
}

const roles = (editor: TestEditor): string[] =>
  editor.all<{ role: string }>('drbd-replica').map(({ name, role }) => `${name}: ${role}`);

test.each([
  ['a link from it', (editor: TestEditor) => editor.link('vdb on bob', 'vdb on alice')],
  ['a link to it', (editor: TestEditor) => editor.link('vdb on alice', 'vdb on bob')],
  ['a resource dropped on it', (editor: TestEditor) => editor.drop('drbd-resource', 'vdb on bob')],
])('%s replicates a disk that holds a mount, which can then fail over', (_gesture, act) => {
  const editor = disks();
  editor.act('vdb on bob', 'mount');
  act(editor);
  expect(roles(editor)).toEqual(['r0 on bob: primary', 'r0 on alice: secondary']);
  expect(editor.all('filesystem')).toMatchObject([{ backingId: editor.find('r0/0').id }]);
  expect(editor.all('mount')).toMatchObject([
    { serverId: editor.find('bob').id, standbyIds: [editor.find('alice').id] },
  ]);
});

test('linking two disks makes a complete resource over a network of its own', () => {
  const editor = replicated();
  expect(editor.find('r0')).toMatchObject({ type: 'drbd-resource', port: 7788, mode: 'single-primary', protocol: 'C' });
  expect(editor.all('drbd-volume')).toMatchObject([{ number: 0, minor: 0 }]);
  expect(roles(editor)).toEqual(['r0 on alice: primary', 'r0 on bob: secondary']);
  expect(editor.find('replication')).toMatchObject({ purpose: 'replication' });
});

test('the next resource takes the next name, minor and port, and the same network', () => {
  const editor = replicated();
  editor.drop('disk-data', 'alice');
  editor.drop('disk-data', 'bob');
  editor.move('vdc on bob', 'vdc on alice');
  expect(editor.find('r1')).toMatchObject({ port: 7789 });
  expect(editor.all('drbd-volume')[1]).toMatchObject({ minor: 1 });
  expect(editor.all('network').filter((network) => network.name.startsWith('replication'))).toHaveLength(1);
});

test('a third disk becomes a third replica, with an address and a quorum', () => {
  const editor = replicated();
  editor.link('vdb on charlie', 'vdb on bob');
  expect(roles(editor)).toEqual(['r0 on alice: primary', 'r0 on bob: secondary', 'r0 on charlie: secondary']);
  expect(editor.find('r0')).toMatchObject({ quorum: 'majority' });
});

test('a tie-breaker has no disk', () => {
  const editor = replicated();
  editor.act('r0', `add-tie-breaker-${editor.find('charlie').id}`);
  expect(editor.find('r0 on charlie')).toMatchObject({ role: 'tie-breaker', disks: [], nodeId: 2 });
});

test('where there are only two servers, a tie-breaker brings its own', () => {
  const editor = startEditor(engine.fromTemplate('drbd-single-primary'));
  const { id } = editor.all('drbd-resource')[0] ?? {};
  editor.act('kolab', `add-tie-breaker-${id}-new`);
  expect(editor.all('server')).toHaveLength(3);
  expect(editor.all<{ role: string }>('drbd-replica').map(({ role }) => role)).toContain('tie-breaker');
  expect(editor.errors()).toEqual([]);
});

test('dual-primary and back leaves filesystem and protocol alone', () => {
  const editor = replicated();
  editor.act('r0', 'format-ext4');
  editor.act('r0', 'mount');
  editor.fill('r0', 'mode', 'dual-primary');
  expect(roles(editor)).toEqual(['r0 on alice: primary', 'r0 on bob: primary']);
  expect(editor.find('r0')).toMatchObject({ mode: 'dual-primary', protocol: 'C' });
  expect(editor.all('filesystem')).toMatchObject([{ fsType: 'ext4' }]);
  editor.fill('r0', 'mode', 'single-primary');
  expect(roles(editor)).toEqual(['r0 on alice: primary', 'r0 on bob: secondary']);
});

test('a new primary takes mount and services along', () => {
  const editor = replicated();
  editor.act('r0', 'mount');
  editor.drop('service-imap', '/srv/r0');
  editor.act('vdb on bob', `make-primary-${editor.find('bob').id}`);
  expect(roles(editor)).toEqual(['r0 on alice: secondary', 'r0 on bob: primary']);
  expect(editor.find('/srv/r0')).toMatchObject({
    serverId: editor.find('bob').id,
    standbyIds: [editor.find('alice').id],
  });
  expect(editor.find('IMAP')).toMatchObject({ serverId: editor.find('bob').id, standbyIds: [editor.find('alice').id] });
});

test('dual-primary is mounted on both servers with GFS2', () => {
  const editor = replicated();
  editor.act('r0', 'make-dual-primary');
  editor.act('r0', 'mount');
  expect(editor.all('filesystem')).toMatchObject([{ fsType: 'gfs2' }]);
  expect(editor.all('mount')).toMatchObject([
    { path: '/srv/r0', standbyIds: [] },
    { path: '/srv/r0', standbyIds: [] },
  ]);
});

test('a second volume takes free disks of all replicas', () => {
  const editor = replicated();
  editor.drop('disk-data', 'alice');
  editor.drop('disk-data', 'bob');
  editor.act('r0', 'add-volume');
  expect(editor.all<{ disks: unknown[] }>('drbd-replica').map((replica) => replica.disks.length)).toEqual([2, 2]);
  expect(editor.all('disk').filter(({ device }) => device === '/dev/vdd')).toEqual([]);
});

test('a further replica has disks as large as the others, for each volume', () => {
  const editor = replicated();
  for (const name of ['alice', 'bob']) {
    editor.drop('disk-data', name);
    editor.fill(`vdc on ${name}`, 'size', 2 ** 42);
  }
  editor.act('r0', 'add-volume');
  editor.drop('disk-data', 'alice');
  editor.fill('vdd on alice', 'size', 2 ** 30);
  editor.act('r0', `add-replica-${editor.find('charlie').id}`);
  expect(editor.find('vdc on charlie')).toMatchObject({ size: 2 ** 42 });
});

test('a further server gets a replica by the menu, on its free disk or on a new one of the same size', () => {
  const editor = replicated();
  editor.act('r0', `add-replica-${editor.find('charlie').id}`);
  expect(roles(editor)).toContain('r0 on charlie: secondary');
  expect(editor.all('disk')).toHaveLength(6);
  const fourth = editor.drop('server');
  editor.act('r0', `add-replica-${fourth.id}`);
  expect(roles(editor)).toContain(`r0 on ${fourth.name}: secondary`);
  expect(editor.all('disk').filter(({ serverId }) => serverId === fourth.id)).toMatchObject([
    { purpose: 'os' },
    { purpose: 'data', size: (editor.find('vdb on alice') as { size?: number }).size },
  ]);
});

test('a resource that is full offers no further replica', () => {
  const editor = replicated();
  editor.act('r0', 'make-dual-primary');
  expect(editor.actionIds('r0').filter((id) => id.startsWith('add-replica'))).toEqual([]);
});

test('a server is replicated whole: each free disk gets a resource, with what the other server has free or new disks', () => {
  const editor = startEditor();
  editor.drop('server');
  editor.drop('disk-data', 'alice');
  editor.drop('disk-data', 'alice');
  editor.act('alice', 'replicate-server-new');
  expect(roles(editor)).toEqual([
    'r0 on alice: primary',
    'r0 on bob: secondary',
    'r1 on alice: primary',
    'r1 on bob: secondary',
  ]);
  expect(editor.actionIds('alice').filter((id) => id.startsWith('replicate-server'))).toEqual([]);
  editor.drop('disk-data', 'alice');
  editor.drop('disk-data', 'bob');
  editor.act('alice', `replicate-server-${editor.find('bob').id}`);
  expect(editor.find('r2 on bob')).toMatchObject({ disks: [{ backingId: editor.find('vdd on bob').id }] });
  editor.drop('disk-data', 'alice');
  editor.drop('disk-data', 'bob');
  editor.fill('vde on bob', 'size', 2 ** 30);
  editor.act('alice', `replicate-server-${editor.find('bob').id}`);
  expect(editor.find('r3 on bob'), 'a disk that is too small stays free').toMatchObject({
    disks: [{ backingId: editor.find('vdf on bob').id }],
  });
});

test.each<[string, (editor: TestEditor) => void]>([
  ['a disk is linked with its server', (editor) => editor.link('vdb on alice', 'bob')],
  ['a resource is dropped on another server', (editor) => void editor.drop('drbd-resource', 'alice')],
  ['a resource is dropped on the cluster', (editor) => void editor.drop('drbd-resource', 'Cluster 1')],
  [
    'its server gets a replica',
    (editor) => {
      editor.link('vdb on alice', 'vdb on charlie');
      editor.act('r0', `add-replica-${editor.find('bob').id}`);
    },
  ],
])('a disk that is too small for the data stays free when %s', (_, replicate) => {
  const editor = disks();
  const small = editor.find('vdb on bob');
  editor.fill('vdb on bob', 'size', 2 ** 30);
  replicate(editor);
  const backings = editor.all<{ disks: { backingId: string }[] }>('drbd-replica').flatMap((replica) => replica.disks);
  expect(backings.length).toBeGreaterThan(1);
  expect(backings.map(({ backingId }) => backingId)).not.toContain(small.id);
});

test('a server of a cluster is replicated to another member, not to a server outside of it', () => {
  const editor = disks();
  const ids = editor.actionIds('alice').filter((id) => id.startsWith('replicate-server'));
  expect(ids).toEqual([editor.find('bob').id, editor.find('charlie').id].map((id) => `replicate-server-${id}`));
});

describe('refusals give a reason', () => {
  test.each<[string, (editor: TestEditor) => string, string]>([
    [
      'two disks of one server',
      (editor) => {
        editor.drop('disk-data', 'charlie');
        return editor.whyNotLink('vdb on charlie', 'vdc on charlie');
      },
      'Both disks are in charlie and would fail together. Replicate to a disk on another server.',
    ],
    [
      'the OS disk',
      (editor) => editor.whyNotLink('vda on charlie', 'vdb on alice'),
      'OS Disk on charlie contains the operating system. Use a data disk.',
    ],
    [
      'the same pair again',
      (editor) => editor.whyNotLink('vdb on alice', 'vdb on bob'),
      'r0 already replicates these two disks.',
    ],
    [
      'a disk with a filesystem',
      (editor) => {
        editor.act('vdb on charlie', 'mount');
        return editor.whyNotLink('vdb on alice', 'vdb on charlie');
      },
      'Data Disk on charlie is in use by the filesystem "XFS". Delete that element first.',
    ],
    [
      'the disk of a replica moved',
      (editor) => editor.whyNotMove('vdb on alice', 'charlie'),
      'Data Disk on alice is in use by the DRBD replica "r0 on alice" of r0. To use it on charlie too, link it to that server.',
    ],
    [
      'a mount on the secondary of a resource that is in use',
      (editor) => {
        editor.drop('service-guest', 'r0/0');
        editor.drop('disk-data', 'alice');
        editor.drop('disk-data', 'bob');
        editor.act('r0', 'add-volume');
        editor.drop('mount', 'bob');
        return editor.whyNotLink('/srv/volume', 'r0/1');
      },
      'bob is secondary for r0 and cannot open it. Make it the primary first.',
    ],
  ])('%s', (_, ask, why) => {
    expect(ask(replicated())).toBe(why);
  });
});
