import { describe, expect, test } from 'vitest';
import { FIXED_VIEW } from '#core/model/design.ts';
import { engine } from '#engine/engine.ts';
import { startEditor, type TestEditor } from '#tests/support/editor.ts';

function twoServers(): TestEditor {
  const editor = startEditor();
  editor.drop('server');
  editor.drop('server');
  editor.drop('disk-data', 'alice');
  return editor;
}

describe('new things have names of their own', () => {
  test('servers are called alice, bob, charlie, then by number', () => {
    const editor = startEditor();
    for (let count = 0; count < 5; count += 1) editor.drop('server');
    expect(editor.all('server').map((server) => server.name)).toEqual([
      'alice',
      'bob',
      'charlie',
      'server-4',
      'server-5',
    ]);
  });

  test('disks get the next free device of their server', () => {
    const editor = startEditor();
    editor.drop('server');
    editor.drop('disk-data', 'alice');
    editor.drop('disk-data', 'alice');
    expect(editor.all<{ device: string }>('disk').map((disk) => disk.device)).toEqual([
      '/dev/vda',
      '/dev/vdb',
      '/dev/vdc',
    ]);
  });

  test('a server in a linked network gets the next free address', () => {
    const editor = twoServers();
    editor.drop('network');
    editor.link('alice', 'client');
    editor.link('client', 'bob');
    expect(editor.all('address').map((address) => address.name)).toEqual(['192.0.2.31', '192.0.2.32']);
  });
});

describe('refusals give a reason', () => {
  test.each<[string, (editor: TestEditor) => string, string]>([
    [
      'mounting the OS disk',
      (editor) => editor.whyNotDrop('mount', 'vda on alice'),
      'OS Disk on alice contains the operating system. Use a data disk.',
    ],
    [
      'a thing linked to itself',
      (editor) => editor.whyNotLink('alice', 'alice'),
      'An element cannot be linked to itself.',
    ],
    [
      'a disk of another server',
      (editor) => {
        editor.drop('mount', 'bob');
        return editor.whyNotLink('/srv/volume', 'vdb on alice');
      },
      'Data Disk on alice and /srv/volume are on different servers. Use a disk of the same server.',
    ],
    [
      'a used disk is moved',
      (editor) => {
        editor.drop('mount', 'vdb on alice');
        return editor.whyNotMove('vdb on alice', 'bob');
      },
      'Data Disk on alice is in use by the filesystem "XFS". To use it on bob too, link it to that server.',
    ],
    [
      'a mount leaves its disk',
      (editor) => {
        editor.drop('mount', 'vdb on alice');
        return editor.whyNotMove('/srv/vdb', 'bob');
      },
      'bob cannot access Data Disk on alice, which stores /srv/vdb. Link that disk to bob first.',
    ],
    [
      'a site goes into itself',
      (editor) => {
        editor.drop('site');
        editor.drop('rack', 'site-1');
        return editor.whyNotMove('site-1', 'rack-1');
      },
      'rack-1 is located inside site-1.',
    ],
  ])('%s', (_, ask, why) => {
    expect(ask(twoServers())).toBe(why);
  });
});

test('a free disk moves to another server under a device name that is free there', () => {
  const editor = twoServers();
  editor.drop('disk-data', 'bob');
  const { id } = editor.find('vdb on alice');
  editor.move('vdb on alice', 'bob');
  expect(editor.design.elements[id]).toMatchObject({ serverId: editor.find('bob').id, device: '/dev/vdc' });
});

test('a server goes into a site and out again', () => {
  const editor = twoServers();
  editor.drop('site');
  editor.move('alice', 'site-1');
  expect(editor.find('alice')).toMatchObject({ siteId: editor.find('site-1').id });
  editor.move('alice');
  expect(editor.find('alice')).not.toHaveProperty('siteId');
});

test('services find their data in the mount they are dropped onto, each in a directory of its own', () => {
  const editor = twoServers();
  editor.drop('mount', 'vdb on alice');
  editor.drop('service-imap', '/srv/vdb');
  editor.fill('IMAP', 'role', 'web');
  editor.drop('service-imap', 'alice');
  editor.drop('service-ldap', 'bob');
  expect(editor.all<{ dataPath: string }>('service').map((service) => [service.name, service.dataPath])).toEqual([
    ['Web', '/srv/vdb/imap'],
    ['IMAP', '/srv/vdb/imap2'],
    ['LDAP', '/var/lib/ldap'],
  ]);
});

test('a filesystem is changed, not stacked', () => {
  const editor = twoServers();
  editor.act('vdb on alice', 'format-ext4');
  editor.act('vdb on alice', 'format-xfs');
  expect(editor.all('filesystem')).toHaveLength(1);
  expect(editor.all('filesystem')[0]).toMatchObject({ fsType: 'xfs', name: 'XFS' });
});

describe('failure domains', () => {
  test('a feed is dropped onto a server, then linked to another, then taken off', () => {
    const editor = twoServers();
    editor.drop('power-feed', 'alice');
    editor.link('Feed A', 'bob');
    const feed = editor.find('Feed A').id;
    expect(editor.all('server').map((server) => server['domainIds'])).toEqual([[feed], [feed]]);
    expect(editor.whyNotLink('bob', 'Feed A')).toBe('bob already depends on Feed A.');
    editor.act('bob', `unhang-${feed}`);
    expect(editor.find('bob')).not.toHaveProperty('domainIds');
    editor.move('bob', 'Feed A');
    expect(editor.find('bob')).toMatchObject({ domainIds: [feed] });
  });

  test('the menu offers a second feed, and attaches it next to the first', () => {
    const editor = twoServers();
    editor.drop('power-feed', 'alice');
    editor.drop('power-feed');
    editor.act('alice', `hang-${editor.find('Feed B').id}`);
    expect(editor.find('alice')).toMatchObject({ domainIds: [editor.find('Feed A').id, editor.find('Feed B').id] });
    expect(editor.actionIds('alice').filter((id) => id.startsWith('hang-'))).toEqual([]);
  });

  test('an element without the field cannot depend on a failure domain', () => {
    const editor = twoServers();
    editor.drop('enclosure');
    editor.drop('mount', 'alice');
    expect(editor.whyNotMove('Enclosure 1', editor.all('mount')[0]?.name)).not.toMatch(/^allowed/);
  });

  test('it can be moved into and out of a location', () => {
    const editor = twoServers();
    editor.drop('rack');
    editor.drop('switch', 'rack-1');
    expect(editor.find('Switch 1')).toMatchObject({ siteId: editor.find('rack-1').id });
    expect(editor.whyNotMove('Switch 1', 'rack-1')).toBe('Switch 1 is already in rack-1.');
    editor.move('Switch 1');
    expect(editor.find('Switch 1')).not.toHaveProperty('siteId');
    editor.drop('hypervisor');
    editor.move('Hypervisor 1', 'rack-1');
    expect(editor.find('Hypervisor 1')).toMatchObject({ siteId: editor.find('rack-1').id });
  });

  test('elements of other kinds can depend on it, and the diagram names it on their cards', () => {
    const editor = startEditor();
    editor.drop('san-array');
    editor.drop('enclosure', 'SAN Array');
    const domain = editor.find('Enclosure 1').id;
    expect(editor.find('SAN Array')).toMatchObject({ domainIds: [domain] });
    const { cards } = engine.draw(engine.analyze(editor.design), []).cards;
    const hosts = cards.filter(({ rows }) => rows.some(({ elementId }) => elementId === domain));
    expect(hosts.map(({ name }) => name)).toEqual(['SAN Array']);
  });

  test('the diagram shows it with a line to everything that depends on it', () => {
    const editor = twoServers();
    editor.drop('power-feed', 'alice');
    editor.link('Feed A', 'bob');
    const { boxes, arrows } = engine.draw(engine.analyze({ ...editor.design, view: FIXED_VIEW }));
    const feed = editor.find('Feed A').id;
    expect(boxes.find(({ elementId }) => elementId === feed)).toMatchObject({ shape: 'fence', detail: 'power feed' });
    expect(arrows.filter(({ from }) => from === feed).map(({ to }) => to)).toEqual([
      editor.find('alice').id,
      editor.find('bob').id,
    ]);
  });
});
