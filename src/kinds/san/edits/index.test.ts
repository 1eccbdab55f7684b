import { expect, test } from 'vitest';
import { startEditor, type TestEditor } from '#tests/support/editor.ts';

function withLun(): TestEditor {
  const editor = startEditor();
  editor.drop('server');
  editor.drop('server');
  editor.drop('san-array');
  editor.drop('lun');
  return editor;
}

test('an array comes with two controllers in two fabrics', () => {
  const editor = withLun();
  expect(editor.all<{ port: string }>('san-controller').map((controller) => controller.port)).toEqual([
    '10.10.1.41',
    '10.10.2.41',
  ]);
  expect(editor.all('network').map((network) => network.name)).toEqual(['san-a', 'san-b']);
});

test('LUNs have numbers, aliases and WWIDs of their own', () => {
  const editor = withLun();
  editor.drop('lun', 'SAN Array');
  const luns = editor.all<{ number: number; alias: string; wwid: string }>('lun');
  expect(luns.map(({ number, alias }) => [number, alias])).toEqual([
    [0, 'data0'],
    [1, 'data1'],
  ]);
  expect(new Set(luns.map((lun) => lun.wwid)).size).toBe(2);
  expect(luns[0]?.wwid).toMatch(/^36001405[0-9a-f]{25}$/);
});

test('a LUN on a server is mapped over every switch and mounted', () => {
  const editor = withLun();
  editor.move('LUN 0', 'alice');
  expect(editor.all('san-initiator')).toMatchObject([{ wwn: 'iqn.2024-05.org.example:alice' }]);
  expect(editor.all('san-path')).toHaveLength(2);
  expect(editor.all('mount')).toMatchObject([{ path: '/srv/data0', standbyIds: [] }]);
  editor.link('bob', 'LUN 0');
  expect(editor.all('mount')).toMatchObject([{ path: '/srv/data0', standbyIds: [editor.find('bob').id] }]);
  expect(editor.whyNotMove('LUN 0', 'bob')).toBe(
    'bob already mounts LUN 0 after a failover. To prefer bob, drag the mount /srv/data0 there.',
  );
});

test('a LUN with a cluster filesystem is mounted on each server', () => {
  const editor = withLun();
  editor.act('LUN 0', 'format-gfs2');
  editor.move('LUN 0', 'alice');
  editor.move('LUN 0', 'bob');
  expect(editor.all('mount')).toMatchObject([{ path: '/srv/data0' }, { path: '/srv/data0' }]);
});

test('a LUN gets the array that it lacks', () => {
  expect(startEditor().whyNotDrop('lun')).toBe('allowed: Add a SAN array with a LUN');
});
