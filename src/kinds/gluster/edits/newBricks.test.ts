import { expect, test } from 'vitest';
import { startEditor, type TestEditor } from '#tests/support/editor.ts';

function emptyVolume(): TestEditor {
  const editor = startEditor();
  editor.drop('gluster-volume');
  return editor;
}

const brickServers = (editor: TestEditor): (string | undefined)[] =>
  editor.all<{ serverId: string }>('brick').map(({ serverId }) => editor.design.elements[serverId]?.name);
const countFindings = (editor: TestEditor): string[] =>
  editor.errors().filter((error) => /^gluster\/(brick-count|volume-without-bricks)/.test(error));

test.each([undefined, 'gv0', 'GlusterFS'])(
  'bricks dropped onto %s resolve the findings that ask for them',
  (target) => {
    const editor = emptyVolume();
    for (let count = 0; count < 2; count += 1) {
      expect(countFindings(editor)).toHaveLength(1);
      editor.drop('brick', target);
    }
    expect(countFindings(editor)).toEqual([]);
    expect(brickServers(editor)).toEqual(['gluster1', 'gluster2']);
  },
);

test('the menu of a volume completes a set on different peers', () => {
  const editor = emptyVolume();
  editor.act('gv0', 'complete-set');
  expect(editor.actionIds('gv0')).not.toContain('complete-set');
  for (const action of ['add-brick', 'add-brick', 'complete-set']) editor.act('gv0', action);
  expect(brickServers(editor)).toEqual(['gluster1', 'gluster2', 'gluster3', 'gluster1', 'gluster2', 'gluster3']);
  expect(countFindings(editor)).toEqual([]);
});

test('a brick uses a free data disk before a server is added', () => {
  const editor = emptyVolume();
  const disk = editor.drop('disk-data', editor.drop('server').name);
  editor.drop('brick', 'gv0');
  expect(editor.all('brick')).toMatchObject([{ backingId: disk.id }]);
  expect(editor.all('server')).toHaveLength(1);
});

test('a brick is refused on an OS disk, and twice on one server in a set', () => {
  const editor = emptyVolume();
  editor.drop('server');
  expect(editor.whyNotDrop('brick', 'vda on alice')).toContain('contains the operating system');
  editor.drop('brick', 'alice');
  expect(brickServers(editor)).toEqual(['alice']);
  expect(editor.whyNotDrop('brick', 'alice')).toContain('already has a brick in this set');
});

test('no edit takes a server with a brick into another pool', () => {
  const editor = emptyVolume();
  editor.act('gv0', 'complete-set');
  editor.drop('gluster-volume');
  editor.act('gv1', 'complete-set');
  expect(editor.actionIds('gv1').filter((id) => id.startsWith('add-arbiter'))).toEqual(['add-arbiter']);

  editor.drop('disk-data', 'gluster1');
  const why = 'gluster1 has a brick of gv0 in another pool. Delete that brick first.';
  expect(editor.whyNotLink('vdc on gluster1', 'gv1')).toBe(why);
  expect(editor.whyNotMove('vdc on gluster1', 'gv1')).toBe(why);
});
