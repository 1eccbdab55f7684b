import { expect, test } from 'vitest';
import { startEditor } from '#tests/support/editor.ts';
import { engine } from '#engine/engine.ts';
import { emptyDesign, type Design } from '../model/design.ts';
import { patchElement, putElement } from './edit.ts';
import { renameElement } from './rename.ts';

const newId = (type: string): string => `${type}-1`;

const rename = (id, name) => renameElement(engine.catalog, id, name, () => true);

test.each([
  ['alice', { hostName: 'alice' }, 'mail1', { name: 'mail1', hostName: 'mail1' }],
  ['alice', { hostName: 'alice' }, 'Mail server', { name: 'Mail server', hostName: 'mail-server' }],
  ['Mail server', { hostName: 'mail-server' }, 'dora', { name: 'dora', hostName: 'dora' }],
  ['alice', { hostName: 'alice' }, 'mail.example.org', { hostName: 'mail.example.org' }],
  ['alice', { hostName: 'alice' }, '邮件', { name: '邮件', hostName: 'alice' }],
  ['Kolab', { hostName: 'kolab1' }, 'mail1', { name: 'mail1', hostName: 'kolab1' }],
  ['db1', { hostName: 'db1', valueOrigins: { hostName: 'entered' } }, 'File server', { hostName: 'db1' }],
  ['db1', { hostName: 'db1', valueOrigins: { hostName: 'named' } }, 'File server', { hostName: 'file-server' }],
  ['db1', { hostName: 'db1', imported: {} }, 'db2', { name: 'db2', hostName: 'db1' }],
  ['r0', { resourceName: 'r0', imported: {} }, 'mail', { name: 'mail', resourceName: 'r0' }],
  ['r0', { resourceName: 'r0', valueOrigins: { resourceName: 'entered' } }, 'mail', { resourceName: 'r0' }],
  ['/srv/r0', { path: '/srv/r0' }, '/srv/mail', { name: '/srv/mail', path: '/srv/mail' }],
  ['/srv/r0', { path: '/srv/r0' }, 'mail', { name: 'mail', path: '/srv/r0' }],
  ['r0', { resourceName: 'r0', note: 'r0' }, 'mail', { resourceName: 'mail', note: 'r0' }],
])('%s with %j renamed to %s', (name, fields, wanted, expected) => {
  const design = putElement(emptyDesign('x', {}), { id: 'a', type: 'x', name, order: 0, ...fields });
  expect(rename('a', wanted)(design, newId).elements['a']).toMatchObject(expected);
});

test('the same name again is no step', () => {
  const design = putElement(emptyDesign('x', {}), { id: 'a', type: 'x', name: 'alice', order: 0 });
  expect(rename('a', 'alice')(design, newId)).toBe(design);
  expect(rename('gone', 'alice')(design, newId)).toBe(design);
});

test('generated names follow a rename, and names that the user chose stay', () => {
  const editor = startEditor();
  editor.drop('cluster');
  for (const disk of ['vdb on alice', 'vdb on bob']) {
    editor.drop('server', 'Cluster 1');
    editor.drop('disk-data', disk.slice('vdb on '.length));
  }
  editor.link('vdb on alice', 'vdb on bob');
  editor.drop('fence-device', 'bob');
  const namesIn = (design: Design): string[] => Object.values(design.elements).map(({ name }) => name);
  const chosen = rename(editor.find('power_bob').id, 'PDU of bob')(editor.design, newId);
  const after = namesIn(rename(editor.find('bob').id, 'Mail B')(chosen, newId));
  expect(after.filter((name) => /bob/.test(name))).toEqual(['PDU of bob']);
  expect(after).toEqual(
    expect.arrayContaining(['Mail B', 'fence_mail-b', 'r0 on Mail B', 'fence_alice', 'r0 on alice']),
  );
  expect(namesIn(rename(editor.find('r0').id, 'mail')(editor.design, newId))).toEqual(
    expect.arrayContaining(['mail', 'mail/0', 'mail on alice', 'mail on bob']),
  );
});

test('a service that bears the name of its server keeps it', () => {
  const pair = engine.fromTemplate('drbd-single-primary') ?? engine.newDesign('x');
  const named = patchElement(pair, 'service-imap', { name: 'alice' });
  const after = rename('server-alice', 'mx1')(named, () => 'none');
  expect(after.elements['service-imap']?.name).toBe('alice');
  expect(Object.values(after.elements).find(({ type }) => type === 'member')?.name).toBe('mx1');
});

test.each([
  ['alice', 'file-server'],
  ['db1', 'db1'],
])('in a file that does not record where the hostname %s came from, a rename gives %s', (old, expected) => {
  const fields = { name: old, hostName: old, valueOrigins: undefined };
  const design = patchElement(engine.fromTemplate('drbd-single-primary'), 'server-alice', fields);
  expect(engine.rename('server-alice', 'File server')(design, newId).elements['server-alice'].hostName).toBe(expected);
});
