import { expect, test } from 'vitest';
import { engine } from '#engine/engine.ts';
import { startEditor } from '#tests/support/editor.ts';
import { defaultDropTarget } from './defaultDropTarget.ts';

const labelOf = (verdict: ReturnType<typeof defaultDropTarget>): string => (verdict.ok ? verdict.label : verdict.why);

test('servers join a cluster only if it is selected', () => {
  const editor = startEditor();
  expect(labelOf(defaultDropTarget(editor.design, 'server', []))).toBe('Add a server');
  editor.drop('cluster');
  expect(labelOf(defaultDropTarget(editor.design, 'server', []))).toBe('Add a server');
  expect(labelOf(defaultDropTarget(editor.design, 'server', [editor.find('Cluster 1').id]))).toBe(
    'Add a server to Cluster 1',
  );
  editor.drop('cluster');
  expect(labelOf(defaultDropTarget(editor.design, 'server', []))).toBe('Add a server');
  expect(labelOf(defaultDropTarget(editor.design, 'server', [editor.find('Cluster 2').id]))).toBe(
    'Add a server to Cluster 2',
  );
});

test('a server next to the selected disk goes into the cluster around it', () => {
  const editor = startEditor();
  editor.drop('cluster');
  editor.drop('cluster');
  editor.drop('server', 'Cluster 2');
  expect(labelOf(defaultDropTarget(editor.design, 'server', [editor.find('vda on alice').id]))).toBe(
    'Add a server to Cluster 2',
  );
});

test('a quorum device next to a selected member does not go into the room of that member', () => {
  const editor = startEditor();
  editor.drop('cluster');
  for (const name of ['alice', 'bob']) {
    editor.drop('server', 'Cluster 1');
    editor.act(name, `into-${editor.drop('site').id}`);
  }
  expect(labelOf(defaultDropTarget(editor.design, 'quorum-device', [editor.find('alice').id]))).toBe(
    'Add a quorum device and its server for Cluster 1',
  );
});

test('disks go to the selected server, else to the emptiest', () => {
  const editor = startEditor();
  editor.drop('server');
  editor.drop('server');
  editor.drop('disk-data', 'alice');
  expect(labelOf(defaultDropTarget(editor.design, 'disk-data', [editor.find('alice').id]))).toBe(
    'Add a data disk to alice',
  );
  expect(labelOf(defaultDropTarget(editor.design, 'disk-data', []))).toBe('Add a data disk to bob');
});

test('an item without a valid target gives the reason', () => {
  expect(labelOf(defaultDropTarget(startEditor().design, 'san-controller', []))).toBe(
    'A controller must belong to a SAN array. Drop it onto an array.',
  );
});

test('if no server accepts a service, it gets a new one', () => {
  const editor = startEditor();
  editor.drop('server');
  editor.drop('service-imap', 'alice');
  expect(labelOf(defaultDropTarget(editor.design, 'service-imap', []))).toBe('Add a server with IMAP');
});

test.each(['frame', 'site', 'cluster'])('a %s goes around all selected servers', (item) => {
  const editor = startEditor();
  const ids = [editor.drop('server').id, editor.drop('server').id];
  const design = defaultDropTarget(editor.design, item, ids).edit(editor.design);
  expect(ids.map((id) => design.elements[engine.nesting(design).containerOf(id)].type)).toEqual([item, item]);
});
