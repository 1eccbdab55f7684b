import { describe, expect, test } from 'vitest';
import { startEditor, type TestEditor } from '#tests/support/editor.ts';

function volume(): TestEditor {
  const editor = startEditor();
  editor.drop('gluster-volume');
  editor.drop('server', 'GlusterFS');
  editor.drop('server', 'GlusterFS');
  return editor;
}

test('servers in a pool become peers with a brick each', () => {
  const editor = volume();
  expect(editor.find('gv0')).toMatchObject({ form: 'replicate', setSize: 2 });
  expect(editor.all<{ path: string; position: number }>('brick').map(({ path, position }) => [path, position])).toEqual(
    [
      ['/data/glusterfs/gv0/brick', 0],
      ['/data/glusterfs/gv0/brick', 1],
    ],
  );
  expect(editor.all('address')).toHaveLength(2);
});

test.each([
  ['make-replica-3', { form: 'replicate', setSize: 3 }],
  ['add-arbiter', { form: 'arbiter' }],
  ['make-2-plus-1', { form: 'disperse', setSize: 3, redundancy: 1 }],
])('%s adds the third brick on a third server', (action, expected) => {
  const editor = volume();
  editor.act('gv0', action);
  expect(editor.find('gv0')).toMatchObject({ ...expected, serverQuorum: 'on' });
  expect(new Set(editor.all<{ serverId: string }>('brick').map((brick) => brick.serverId)).size).toBe(3);
});

test('a third brick is not put on a smaller disk than the others', () => {
  const editor = volume();
  const charlie = editor.drop('server');
  const small = editor.drop('disk-data', charlie.name);
  editor.fill(`vdb on ${charlie.name}`, 'size', 2 ** 30);
  editor.move(charlie.name, 'GlusterFS');
  expect(editor.all('brick')).toHaveLength(2);
  editor.act('gv0', 'make-replica-3');
  const third = editor.all<{ serverId: string; backingId: string }>('brick')[2];
  expect(third).toMatchObject({ serverId: charlie.id });
  expect(third?.backingId).not.toBe(small.id);
});

test('an arbiter on a server that is there already', () => {
  const editor = volume();
  editor.drop('server');
  editor.act('gv0', `add-arbiter-${editor.find('alice').id}`);
  expect(editor.all('brick')[2]).toMatchObject({ serverId: editor.find('alice').id });
});

test('bricks change places', () => {
  const editor = volume();
  editor.act('Brick 2', 'move-earlier');
  expect(editor.all<{ position: number }>('brick').map(({ name, position }) => [name, position])).toEqual([
    ['Brick 1', 1],
    ['Brick 2', 0],
  ]);
});

describe('refusals give a reason', () => {
  test.each<[string, (editor: TestEditor) => string, string]>([
    [
      'a brick is moved',
      (editor) => editor.whyNotMove('Brick 1', 'gluster2'),
      'This brick belongs to gv0. Remove it from the volume first.',
    ],
    [
      'a peer with a brick leaves',
      (editor) => editor.whyNotMove('gluster1'),
      'gluster1 has a brick of gv0. To take it out of the pool, delete the brick first.',
    ],
    [
      'a second brick of the set on one server',
      (editor) => {
        editor.drop('disk-data', 'gluster1');
        return editor.whyNotLink('vdc on gluster1', 'gv0');
      },
      'gluster1 already has a brick in this set of gv0. Both bricks would fail together. Use another server.',
    ],
    [
      'mounted twice',
      (editor) => {
        editor.drop('server');
        editor.move('gv0', 'alice');
        return editor.whyNotLink('gv0', 'alice');
      },
      'gv0 is already mounted on alice.',
    ],
  ])('%s', (_, ask, why) => {
    expect(ask(volume())).toBe(why);
  });
});
