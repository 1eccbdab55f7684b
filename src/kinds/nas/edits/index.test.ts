import { expect, test } from 'vitest';
import { startEditor } from '#tests/support/editor.ts';

test('an export on a server makes it a client with an address in the storage network', () => {
  const editor = startEditor();
  editor.drop('server');
  editor.drop('filer');
  editor.drop('export');
  editor.move('/export/data', 'alice');
  expect(editor.find('NAS')).toMatchObject({ hostName: 'nas1', ip: '10.10.1.41', heads: 'pair' });
  expect(editor.all('export')).toMatchObject([{ clientIds: [editor.find('alice').id], fsid: 1 }]);
  expect(editor.all('address')).toMatchObject([{ ip: '10.10.1.31' }]);
  expect(editor.all('mount')).toMatchObject([{ path: '/srv/data' }]);
  expect(editor.whyNotLink('alice', '/export/data')).toBe('/export/data is already mounted on alice.');
});

test('an export that moves to another filer gets an fsid that is free there', () => {
  const editor = startEditor();
  editor.drop('filer');
  editor.drop('filer');
  editor.drop('export', 'NAS');
  editor.drop('export', 'NAS 2');
  editor.move('/export/data', 'NAS 2');
  expect(editor.find('/export/data')).toMatchObject({ filerId: editor.find('NAS 2').id });
  const fsids = editor.all<{ fsid: number }>('export').map((share) => share.fsid);
  expect(new Set(fsids).size).toBe(2);
});

test('an export gets the filer that it lacks', () => {
  expect(startEditor().whyNotDrop('export')).toBe('allowed: Add a NAS filer with an export');
});
