import { expect, test } from 'vitest';
import { templateDesign } from '#tests/support/drbdVariants.ts';
import { startEditor, type TestEditor } from '#tests/support/editor.ts';
import { kernelNfsOnDrbd } from '#tests/support/nfsDesigns.ts';

const pair = (): TestEditor => startEditor(templateDesign('drbd-single-primary'));

test('a mount that moves is served by NFS, with a first export in it', () => {
  const editor = pair();
  editor.act('/srv/kolab', 'add-nfs-server');
  expect(editor.find('NFS')).toMatchObject({
    mountId: 'mount-alice-srv-kolab',
    hostName: 'nfs1',
    implementation: 'kernel',
  });
  expect(editor.all('export')).toMatchObject([
    { path: '/srv/kolab/data', filerId: editor.find('NFS').id, clientIds: [] },
  ]);
  expect(editor.whyNotDrop('nfs-server', '/srv/kolab')).toBe('alice already has NFS.');
});

test('a server mounts an export of a clustered NFS server through the virtual IP address', () => {
  const editor = pair();
  editor.act('/srv/kolab', 'add-nfs-server');
  editor.drop('server');
  editor.act('/srv/kolab/data', `mount-${editor.find('charlie').id}`);
  expect(editor.find('/srv/kolab/data')).toMatchObject({ clientIds: [editor.find('charlie').id] });
  const networks = editor.all<{ serverId: string; networkId: string }>('address');
  expect(networks.find(({ serverId }) => serverId === editor.find('charlie').id)?.networkId).toBe('network-client');
  expect(editor.whyNotLink('/srv/kolab/data', 'bob')).toBe(
    'bob serves /srv/kolab/data, now or after a failover, and cannot also mount it. Mount it on another server.',
  );
});

test('an NFS server needs a mount that moves', () => {
  const editor = startEditor();
  editor.drop('server');
  const why = 'An NFS server requires a mount that can fail over. Drop it onto a replicated disk or a LUN.';
  expect(editor.whyNotDrop('nfs-server')).toBe(why);
  expect(editor.whyNotDrop('nfs-server', 'alice')).toBe(why);
  const nas = startEditor(templateDesign('nas'));
  expect(nas.actionIds('NFS Mount')).not.toContain('add-nfs-server');
  expect(nas.whyNotDrop('nfs-server', 'NFS Mount')).toBe(
    'An NFS server requires a filesystem that one server mounts at a time, which NFS Mount is not. Use another replicated disk or LUN.',
  );
});

test('dropped on nothing or on the server, it serves the only mount that moves', () => {
  for (const target of [undefined, 'alice']) {
    const editor = pair();
    editor.drop('nfs-server', target);
    expect(editor.find('NFS')).toMatchObject({ mountId: 'mount-alice-srv-kolab' });
  }
  expect(startEditor(templateDesign('drbd-cross-link')).whyNotDrop('nfs-server')).toBe(
    'allowed: Export /srv/ldap over NFS',
  );
});

test('an export that moves from a filer to an NFS server gets a directory there', () => {
  const editor = startEditor(kernelNfsOnDrbd());
  editor.drop('filer');
  editor.drop('export', 'NAS');
  editor.move('/export/data', 'NFS');
  expect(editor.find('/export/data')).toMatchObject({ filerId: 'nfs-server', path: '/srv/nfs/data', fsid: 2 });
  editor.drop('export', 'NFS');
  expect(editor.all('export')).toHaveLength(3);
});

test('another export is placed next to the first', () => {
  const editor = startEditor(kernelNfsOnDrbd());
  editor.act('NFS', 'add-export');
  expect(editor.all<{ path: string }>('export').map(({ path }) => path)).toEqual(['/srv/nfs/www', '/srv/nfs/data']);
});
