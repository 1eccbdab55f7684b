import { describe, expect, test } from 'vitest';
import { changeStorage } from '#convert/changeStorage.ts';
import { mountedStorageAt } from '#convert/mountedStorageAt.ts';
import { storageOption } from '#convert/storageOption.ts';
import { patchElement, removeElements } from '#core/edits/edit.ts';
import { applySafeFixes } from '../../src/engine/safeFixes.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { engine } from '#engine/engine.ts';
import { drbdCluster } from '#templates/wizards/drbdCluster.ts';
import { storageTypes } from '#templates/wizards/index.ts';
import { nasClients } from '#templates/wizards/nasClients.ts';
import { wizardVerdict } from '#templates/wizards/wizard.ts';
import { elementsOf } from '../import/findingsOf.ts';
import { bundleFiles } from '../integration/offline/validateBundle.ts';
import { change, draw, extend } from '../rules/designs.ts';
import { converted, CONVERSIONS } from '../support/converted.ts';
import { drawnDesign } from '../support/caseDesigns.ts';
import { designOf } from '../support/designOf.ts';
import { startEditor } from '../support/editor.ts';
import { twoVolumes } from '../support/twoVolumes.ts';

const typesIn = (design) =>
  Object.values(design.elements)
    .map(({ type }) => type)
    .sort((a, b) => a.localeCompare(b));

function expectConverts(design, from, to) {
  const after = converted(design, to);
  expect(engine.analyze(after).findings.filter(({ severity }) => severity === 'error')).toEqual([]);
  expect(engine.load(printDesign(after)).error).toBeUndefined();
  expect(bundleFiles(after).map(({ path }) => path)).toContain('cluster/cib.xml');
  const kept = (one) =>
    ['member', 'service', 'floating-address']
      .flatMap((type) => elementsOf(one, type))
      .map(({ id, name, dataPath, ip }) => [id, name, dataPath, ip]);
  expect(kept(after)).toEqual(kept(design));
  expect(elementsOf(after, 'service').filter(({ standbyIds }) => standbyIds.length !== 1)).toEqual([]);
  expect(() => converted(after, to)).toThrow(/already/);
  // The template has two GlusterFS servers, and a new pool has three.
  const third = from === 'glusterfs' ? ['server', 'address', 'disk', 'disk', 'gluster-peer', 'brick'] : [];
  expect(typesIn(converted(after, from))).toEqual([...typesIn(design), ...third].sort((a, b) => a.localeCompare(b)));
}

test.each(CONVERSIONS)('%s becomes %s and back, and nothing unused is left', (from, to) =>
  expectConverts(designOf(from), from, to),
);

test('the mounts of a cluster share one new array', () => {
  const design = converted(designOf('drbd-cross-link'), 'san');
  expect(['san-array', 'lun', 'drbd-resource'].map((type) => elementsOf(design, type).length)).toEqual([1, 2, 0]);
});

test.each(['nas', 'glusterfs', 'san'])('the backup and the note of the data stay on %s', (to) => {
  const design = designOf('postgresql-drbd');
  const [{ id }] = elementsOf(design, 'filesystem');
  const backedUp = patchElement(design, elementsOf(design, 'mount')[0].id, { backup: 'other-site' });
  const after = converted(patchElement(backedUp, id, { note: 'Orders' }), to);
  const { backup, sourceId } = elementsOf(after, 'mount').at(-1);
  expect([backup, after.elements[sourceId].note]).toEqual(['other-site', 'Orders']);
});

test('an arrow and a view follow the storage that replaces theirs', () => {
  const editor = startEditor(designOf('nas'));
  const [filer] = editor.all('filer');
  editor.drop('box-backup');
  editor.link(filer.name, 'Backup');
  const after = converted({ ...editor.design, view: { ...editor.design.view, selection: [filer.id] } }, 'san');
  const [{ id }] = elementsOf(after, 'san-array');
  expect(elementsOf(after, 'arrow')).toMatchObject([{ fromId: id }]);
  expect(after.view.selection).toEqual([id]);
});

test('a conversion keeps the mount options that every filesystem has, and drops those of NFS', () => {
  const design = elementsOf(designOf('nas'), 'mount').reduce(
    (changed, { id }) => patchElement(changed, id, { options: ['ro', 'timeo=600', 'nosuid'] }),
    designOf('nas'),
  );
  expect(elementsOf(converted(design, 'san'), 'mount').map(({ options }) => options)).toEqual([['ro', 'nosuid']]);
});

const GIB = 1024 ** 3;
const [KOLAB1, KOLAB2] = ['server-kolab1', 'server-kolab2'];
const changed = (id, changes) => change(() => designOf(id), changes)();
const extended = (id, add) => extend(() => designOf(id), add);
const fieldsOf = (design, type, ...keys) => elementsOf(design, type).map((one) => keys.map((key) => one[key]));

function convertAt(design, elementId, typeId) {
  const type = storageTypes.find(({ id }) => id === typeId);
  return changeStorage(engine, design, { elementId, type }, sequentialIds(design.elements));
}

/** Two servers of a cluster. Only the first has data, on a disk of its own. */
const withLocalData = (isClustered = true) =>
  draw((build) => {
    const lan = build.network('lan', '192.0.2.0/24', 'client');
    const serverIds = ['a', 'b'].map((name, at) => build.server(name, { [lan]: `192.0.2.${at + 1}` }));
    if (isClustered)
      build.cluster({ clusterName: 'pair', serverIds, ringNetworkIds: [lan], fenceIps: ['10.0.0.1', '10.0.0.2'] });
    build.mount('/srv', build.filesystem(build.dataDisk('server-a', '/dev/sdb', 80 * GIB), 'ext4'), ['server-a']);
    build.service('imap', '/srv/imap', ['server-a']);
  })();

/** The NFS pair has a purpose besides the export of the web servers. */
const withSecondExport = extended('ha-nfs', (build) => {
  const { id: _id, order: _order, ...own } = designOf('ha-nfs').elements['export-files'];
  build.add({ type: 'export' }, 'export-other', '/srv/nfs/other', { ...own, path: '/srv/nfs/other', fsid: 2 });
});

const [LDAP, IMAP] = ['ldap', 'imap'].map((name) => `filesystem-drbd-${name}-volume-0`);

test.each([
  ['cluster-kolab', [IMAP, LDAP]],
  ['mount-bob-srv-imap', [IMAP]],
  ['service-database', [LDAP]],
  ['drbd-ldap', [LDAP]],
  ['drbd-imap-alice', [IMAP]],
  ['disk-bob-ldap', [LDAP]],
  ['tier', [IMAP]],
  ['server-alice', []],
  ['network-client', []],
  ['unknown', []],
])('%s stands for the storage %j', (id, storageIds) => {
  const design = extend('drbd-cross-link', (build) =>
    build.add({ type: 'tier' }, 'tier', 'Mail', { memberIds: ['service-smtp'], needs: 'count', count: 1 }),
  )();
  expect(mountedStorageAt(engine.analyze(design), id).toSorted()).toEqual(storageIds);
});

test('a cluster stands neither for the mounts of its clients nor for local disks', () => {
  expect(mountedStorageAt(engine.analyze(designOf('ha-nfs')), 'cluster-nfs')).toEqual(['filesystem-drbd-nfs-volume-0']);
  expect(mountedStorageAt(engine.analyze(withLocalData()), 'cluster-pair')).toEqual([]);
});

test('a conversion of one mount keeps its size, and leaves the other mount and its services', () => {
  const design = designOf('drbd-cross-link');
  const after = convertAt(design, 'mount-bob-srv-imap', 'san').value;
  expect(fieldsOf(after, 'lun', 'size')).toEqual([[500 * GIB]]);
  expect(elementsOf(after, 'service')).toEqual(elementsOf(design, 'service'));
  expect(elementsOf(after, 'mount').map(({ serverId, standbyIds }) => [serverId, ...standbyIds])).toEqual([
    ['server-alice', 'server-bob'],
    ['server-bob', 'server-alice'],
  ]);
  expect(elementsOf(after, 'drbd-resource')).toEqual([design.elements['drbd-ldap']]);
});

test('on shared storage, an address follows a service, and each server has a mount with the same options', () => {
  const design = changed('drbd-cross-link', { 'mount-bob-srv-imap': { options: ['ro', 'logbufs=8', 'nosuid'] } });
  const after = convertAt(design, 'mount-bob-srv-imap', 'nas').value;
  const { followsId } = after.elements['floating-address-192-0-2-12'];
  expect(after.elements[followsId]).toMatchObject({ type: 'service', serverId: 'server-bob' });
  expect(elementsOf(after, 'mount').filter(({ path }) => path === '/srv/imap')).toMatchObject([
    { serverId: 'server-bob', standbyIds: [], options: ['ro', 'nosuid'] },
    { serverId: 'server-alice', standbyIds: [], options: ['ro', 'nosuid'] },
  ]);
});

test('of several mounts, that of the services stays, and takes over the address, the arrow and the backup', () => {
  const onSecond = { serverId: KOLAB2, standbyIds: [KOLAB1] };
  const editor = startEditor(
    changed('nas', {
      ...Object.fromEntries(elementsOf(designOf('nas'), 'service').map(({ id }) => [id, onSecond])),
      'floating-address-192-0-2-10': { followsId: 'mount-kolab1-srv-kolab' },
      'mount-kolab1-srv-kolab': { name: 'First', backup: 'other-site' },
    }),
  );
  const box = editor.drop('box-backup');
  const arrows = [
    ['to-first', box.id, 'mount-kolab1-srv-kolab'],
    ['between', 'mount-kolab1-srv-kolab', 'mount-kolab2-srv-kolab'],
  ];
  const design = extend(
    () => editor.design,
    (build) => arrows.forEach(([id, fromId, toId]) => build.add({ type: 'arrow' }, id, '', { fromId, toId })),
  )();
  const appearance = { 'to-first': { color: '#800080' } };
  const after = converted({ ...design, view: { ...design.view, appearance } }, 'san');
  const id = 'mount-kolab2-srv-kolab';
  expect(elementsOf(after, 'mount')).toMatchObject([{ id, ...onSecond, name: '/srv/kolab', backup: 'other-site' }]);
  expect(after.elements['floating-address-192-0-2-10'].followsId).toBe(id);
  expect(fieldsOf(after, 'arrow', 'fromId', 'toId')).toEqual([[box.id, id]]);
  expect(after.view.appearance).toEqual(appearance);
});

test('between shared storages, mounts keep their own name and backup, and services their servers', () => {
  const design = changed('nas', {
    'mount-kolab1-srv-kolab': { name: 'Mail', backup: 'other-site' },
    'mount-kolab2-srv-kolab': { backup: 'none' },
    'service-web': { serverId: KOLAB2, standbyIds: [KOLAB1] },
  });
  const after = converted(design, 'glusterfs');
  expect(fieldsOf(after, 'mount', 'name', 'backup')).toEqual([
    ['Mail', 'other-site'],
    ['/srv/kolab', 'none'],
  ]);
  expect(elementsOf(after, 'service')).toEqual(elementsOf(design, 'service'));
  expect(after.elements['network-storage']).toEqual(design.elements['network-storage']);
  expect(elementsOf(after, 'address')).toEqual(expect.arrayContaining(elementsOf(design, 'address')));
});

test.each([
  ['a service runs on all nodes', { 'service-web': { runsOn: 'all' } }],
  ['a service runs only on the other node', { 'service-web': { serverId: KOLAB2, standbyIds: [] } }],
  ['the paths differ', { 'mount-kolab2-srv-kolab': { path: '/srv/other' } }],
])('data needs a cluster filesystem if %s', (_why, changes) => {
  const design = changed('nas', changes);
  expect(convertAt(design, 'cluster-kolab', 'drbd-single-primary').error).toContain('at the same time');
});

test('data that several servers use at once gets GFS2 on a SAN, and a cluster if it has none', () => {
  const after = convertAt(withSecondExport(), 'mount-web1-srv-files', 'san').value;
  const { sourceId } = after.elements['mount-web3-srv-files'];
  expect([after.elements[sourceId].fsType, elementsOf(after, 'member').length]).toEqual(['gfs2', 2 + 3]);
});

test('network storage needs no cluster', () => {
  const after = convertAt(withSecondExport(), 'mount-web1-srv-files', 'glusterfs').value;
  expect(elementsOf(after, 'cluster')).toHaveLength(1);
});

test('a pair without a cluster gets one for a SAN', () => {
  const after = convertAt(changed('nas', { 'cluster-kolab': null }), 'export-kolab', 'san').value;
  expect(fieldsOf(after, 'member', 'serverId')).toEqual([[KOLAB1], [KOLAB2]]);
});

test('data that nodes of two clusters mount cannot move to a SAN', () => {
  const design = extended('ha-nfs', (build) => {
    for (const name of ['web1', 'web2'])
      build.cluster({ clusterName: name, serverIds: [`server-${name}`], ringNetworkIds: ['network-client'] });
  })();
  expect(convertAt(design, 'mount-web1-srv-files', 'san').error).toContain('needs one cluster');
});

test.each(['drbd-single-primary', 'nas'])('on %s, a service with local data gets its peer as a standby', (to) => {
  const after = convertAt(withLocalData(), 'service-imap', to).value;
  expect(fieldsOf(after, 'service', 'serverId', 'standbyIds')).toEqual([['server-a', ['server-b']]]);
});

test('local data keeps its disk and its type of filesystem under DRBD', () => {
  const design = withLocalData();
  const after = convertAt(design, 'service-imap', 'drbd-single-primary').value;
  expect(after.elements['disk-a-sdb']).toEqual(design.elements['disk-a-sdb']);
  expect(fieldsOf(after, 'filesystem', 'fsType')).toEqual([['ext4']]);
});

test('a single server can use a SAN without a cluster, but not DRBD', () => {
  const design = withLocalData(false);
  expect(convertAt(design, 'service-imap', 'drbd-single-primary').error).toContain('Only one server');
  expect(elementsOf(convertAt(design, 'service-imap', 'san').value, 'cluster')).toEqual([]);
});

test('a change of the DRBD mode keeps the resource, and changes all its volumes', () => {
  const after = convertAt(twoVolumes(), 'mount-alice-srv-ldap', 'drbd-dual-primary').value;
  expect(fieldsOf(after, 'drbd-resource', 'id', 'mode')).toEqual([['drbd-ldap', 'dual-primary']]);
  expect(fieldsOf(after, 'filesystem', 'fsType')).toEqual([['gfs2'], ['gfs2']]);
  expect(fieldsOf(after, 'mount', 'standbyIds')).toEqual([[[]], [[]], [[]], [[]]]);
  const { value: back, error } = convertAt(after, 'mount-alice-srv-ldap', 'drbd-single-primary');
  expect(error).toBeUndefined();
  expect(fieldsOf(back, 'filesystem', 'fsType')).toEqual([['xfs'], ['xfs']]);
});

test('new storage is in the site of the former, or else in that of the preferred server', () => {
  const onNas = converted(designOf('drbd-two-sites'), 'nas');
  const [filer] = elementsOf(onNas, 'filer');
  expect(filer.siteId).toBe('site-north');
  const onSan = converted(patchElement(onNas, filer.id, { siteId: 'site-east' }), 'san');
  expect(fieldsOf(onSan, 'san-array', 'siteId')).toEqual([['site-east']]);
});

test('a filer that is used again stays where it is, and unrelated hardware stays too', () => {
  const design = extended('drbd-two-sites', (build) => {
    const networkId = build.network('storage', '10.10.1.0/24', 'storage');
    const fields = { heads: 'pair', hostName: 'nas', ip: '10.10.1.41', networkId, siteId: 'site-east' };
    build.add({ type: 'filer' }, 'filer', 'NAS', fields);
    build.dataDisk('server-witness', '/dev/sdz');
  })();
  const after = converted(design, 'nas');
  expect([after.elements['filer'].siteId, after.elements['disk-witness-sdz']?.device]).toEqual([
    'site-east',
    '/dev/sdz',
  ]);
});

test('a server that no longer mounts network storage loses its address in the storage network', () => {
  const design = extend('nas', (build) => {
    build.mount('/srv/other', 'export-other', [build.server('other', { 'network-storage': '10.10.1.99' })]);
    const fields = {
      ...designOf('nas').elements['export-kolab'],
      path: '/other',
      fsid: 2,
      clientIds: ['server-other'],
    };
    const { id: _id, order: _order, ...own } = fields;
    build.add({ type: 'export' }, 'export-other', '/other', own);
  })();
  const addresses = elementsOf(converted(design, 'drbd-single-primary'), 'address');
  expect(addresses.filter(({ networkId }) => networkId === 'network-storage')).toMatchObject([{ ip: '10.10.1.99' }]);
});

test('new storage is in the frame of the former', () => {
  const design = extended('nas', (build) => build.add({ type: 'frame' }, 'frame', 'Storage', {}))();
  const after = converted(patchElement(design, 'filer-nas1', { frameId: 'frame' }), 'san');
  expect(fieldsOf(after, 'san-array', 'frameId')).toEqual([['frame']]);
});

test('the fabrics of a SAN do not serve the new storage', () => {
  const { elements } = converted(designOf('san'), 'nas');
  expect([elements['network-san-a'], elements['network-san-b']]).toEqual([undefined, undefined]);
});

test('new storage has the size of an export, and not that of the disks below it', () => {
  const after = convertAt(designOf('ha-nfs'), 'mount-web1-srv-files', 'glusterfs').value;
  expect(elementsOf(after, 'brick').map(({ backingId }) => after.elements[backingId].size / GIB)).toEqual([
    512, 512, 512,
  ]);
});

test('a new mount looks like the former one at its path, and not like another', () => {
  const design = designOf('drbd-cross-link');
  const appearance = { 'mount-bob-srv-imap': { color: '#800080' } };
  const after = converted({ ...design, view: { ...design.view, appearance } }, 'nas');
  expect(Object.keys(after.view.appearance).map((id) => after.elements[id].path)).toEqual(['/srv/imap', '/srv/imap']);
});

test('a network for clients stays, although only the former storage used it', () => {
  const after = converted(changed('nas', { 'network-storage': { purpose: 'client' } }), 'drbd-single-primary');
  expect(elementsOf(after, 'address').filter(({ networkId }) => networkId === 'network-storage')).toHaveLength(2);
});

/** The engine with other findings for every design that has a LUN. */
function findingOnSan(findingsOf) {
  const runChecks = (one) => (elementsOf(one, 'lun').length === 0 ? engine.analyze(one).findings : findingsOf(one));
  return {
    ...engine,
    applySafeFixes: (one, options) => applySafeFixes(one, { ...options, runChecks }, engine.analyze),
  };
}

test('a conversion that would cause an error is refused', () => {
  const design = designOf('nas');
  const finding = { ruleId: 'test/no-lun', elementId: 'lun', severity: 'error', message: 'No LUNs.', fixes: [] };
  const type = storageTypes.find(({ id }) => id === 'san');
  const result = changeStorage(
    findingOnSan(() => [finding]),
    design,
    { elementId: 'cluster-kolab', type },
    sequentialIds(design.elements),
  );
  expect(result.error).toBe('This would cause an error: No LUNs.');
});

test.each(['drbd-dual-primary', 'glusterfs'])('an NFS server still fails over with its mount on %s', (to) => {
  const after = converted(designOf('ha-nfs'), to);
  expect(after.elements[after.elements['nfs-server'].mountId].standbyIds).toEqual(['server-bob']);
  expect(engine.analyze(after).findings.filter(({ severity }) => severity === 'error')).toEqual([]);
});

test('a filer replaces an NFS pair, under its name and address', () => {
  const after = converted(designOf('ha-nfs'), 'nas');
  expect(fieldsOf(after, 'filer', 'hostName', 'ip')).toEqual([['nfs1', '10.20.1.10']]);
  expect(fieldsOf(after, 'export', 'id', 'size')).toEqual([['export-files', 512 * GIB]]);
  expect([...new Set(typesIn(after))].join()).toBe('address,disk,export,filer,mount,network,server,service');
  expect(new Set(fieldsOf(after, 'network', 'name').flat())).toEqual(new Set(['client', 'storage']));
  expect(after.views.map(({ name }) => name)).toEqual(['Networks']);
});

test('an NFS pair goes with its last export', () => {
  const after = convertAt(designOf('ha-nfs'), 'mount-web1-srv-files', 'glusterfs').value;
  expect(typesIn(after).filter((type) => /nfs|drbd|cluster|fence|floating/.test(type))).toEqual([]);
});

test('a remote copy goes with its resource, and so do its server, its site and the view of its takeover', () => {
  const after = converted(designOf('drbd-recovery-site'), 'san');
  expect(typesIn(after).filter((type) => /drbd|server|site/.test(type))).toEqual(['server', 'server', 'site']);
  expect(after.views.map(({ name }) => name)).toEqual(['Networks']);
});

test('a volume that nothing uses does not keep its resource', () => {
  const design = twoVolumes();
  const [, { id, sourceId }] = elementsOf(design, 'mount');
  const after = converted(removeElements(engine.catalog, design, [id, sourceId]), 'san');
  expect(elementsOf(after, 'drbd-resource')).toEqual([]);
});

test('each GlusterFS volume has the size of its own data', () => {
  const after = converted(designOf('drbd-cross-link'), 'glusterfs');
  const sizes = elementsOf(after, 'brick').map(({ backingId }) => after.elements[backingId].size / GIB);
  expect(sizes.toSorted((a, b) => a - b)).toEqual([50, 50, 50, 500, 500, 500]);
});

test('the peers of a new pool are as far apart as the replicas were', () => {
  const after = converted(designOf('drbd-two-sites'), 'glusterfs');
  expect(new Set(elementsOf(after, 'gluster-peer').map(({ serverId }) => after.elements[serverId].siteId)).size).toBe(
    3,
  );
});

const onFirstWeb = { serverId: 'server-web1' };
test.each([
  ['drbd-recovery-site', 'cluster-postgres', 'drbd-dual-primary', 'delete pgdata on charlie', { 'remote-copy': null }],
  [
    'ha-nfs',
    'export-files',
    'drbd-single-primary',
    'run Web only on Web 1',
    { 'service-web-2': onFirstWeb, 'service-web-3': onFirstWeb },
  ],
  [
    'ha-nfs',
    'export-files',
    'drbd-dual-primary',
    'remove the mount and its services from Web 3',
    { 'mount-web3-srv-files': null, 'service-web-3': null },
  ],
])('in %s, the refusal of %s on %s names a step that allows it', (id, elementId, to, step, changes) => {
  expect(convertAt(designOf(id), elementId, to).error).toContain(`To allow it, first ${step}`);
  expect(convertAt(changed(id, changes), elementId, to).error).toBeUndefined();
});

describe('an option', () => {
  const optionOf = (design, typeId, elementId = elementsOf(design, 'cluster')[0].id) =>
    storageOption(engine, design, { elementId, type: storageTypes.find(({ id }) => id === typeId) }).value;

  test.each([
    ['DRBD pair', 'san', 'SAN option'],
    ['Acme mail on DRBD', 'nas', 'Acme mail on NAS'],
    ['Acme, Berlin: DRBD pair', 'nas', 'Acme, Berlin on NAS'],
    ['DRBD, single-primary', 'drbd-dual-primary', 'DRBD dual-primary option'],
  ])('of “%s” on %s is “%s”', (title, to, expected) => {
    expect(optionOf({ ...designOf('drbd-single-primary'), title }, to).title).toBe(expected);
  });

  test.each(['san', 'nas', 'glusterfs'])(
    'on %s has the findings of the preview, and the size that was entered',
    (to) => {
      const plain = designOf('postgresql-drbd');
      const disks = elementsOf(plain, 'disk').filter(({ purpose }) => purpose === 'data');
      const design = changed('postgresql-drbd', Object.fromEntries(disks.map(({ id }) => [id, { size: 2e12 }])));
      const rulesOf = (one) => engine.analyze(one).findings.map(({ ruleId }) => ruleId);
      const option = optionOf(design, to);
      expect(rulesOf(option)).toEqual(rulesOf(convertAt(design, elementsOf(design, 'cluster')[0].id, to).value));
      const originsIn = (one, size) =>
        new Set(Object.values(one.elements).flatMap((part) => (part.size === size ? part.valueOrigins.size : [])));
      expect(originsIn(option, 2e12)).toEqual(new Set(['entered']));
      expect(originsIn(optionOf(plain, to), disks[0].size)).toEqual(new Set([`example:${disks[0].size}`]));
    },
  );

  test('shows the mounts that connect its servers to GlusterFS', () => {
    expect(optionOf(designOf('drbd-single-primary'), 'glusterfs').view.hiddenLayers).not.toContain('mounts');
  });

  test('names the path if other data stays', () => {
    expect(optionOf(designOf('groupware'), 'san', 'mount-alice-srv-mail').title).toBe('Kolab with /srv/mail on SAN');
  });

  test('keeps only the text that is still true, and is the same each time', () => {
    const notes = { 'server-alice': { note: 'Has the primary replica.' }, 'server-bob': { note: 'Leased.' } };
    const appearance = { 'server-alice': { ...PURPLE, label: 'DRBD 1' }, 'server-bob': { label: 'Old one' } };
    const design = {
      ...styled(changed('postgresql-drbd', notes), appearance),
      note: 'Uses DRBD.',
      document: { author: 'A' },
    };
    const option = optionOf(design, 'san');
    expect([option.note, option.document, option.view.caption]).toEqual([undefined, undefined, undefined]);
    expect(fieldsOf(option, 'server', 'note').flat()).toEqual([undefined, 'Leased.']);
    expect(option.view.appearance).toEqual({ 'server-alice': PURPLE, 'server-bob': { label: 'Old one' } });
    expect(option.views).toEqual(design.views);
    expect(optionOf(design, 'san')).toEqual(option);
  });
});

test.each([
  ['warning', 'Fixed'],
  ['info', designOf('nas').title],
])('after a conversion that adds a finding of severity %s, the title is %s', (severity, title) => {
  const design = designOf('nas');
  const fix = { label: 'Rename', edit: (one) => ({ ...one, title: 'Fixed' }) };
  const finding = { ruleId: 'test/title', elementId: 'lun', severity, message: 'Rename it.', fix };
  const checked = findingOnSan((one) => (one.title === 'Fixed' ? [] : [finding]));
  const wanted = { elementId: 'cluster-kolab', type: storageTypes.find(({ id }) => id === 'san') };
  expect(changeStorage(checked, design, wanted, sequentialIds(design.elements)).value.title).toBe(title);
});

test('an OS disk stays when its data moves away', () => {
  const design = change(withLocalData, { 'filesystem-disk-a-sdb': { backingId: 'disk-a-os' } })();
  expect(convertAt(design, 'service-imap', 'nas').value.elements['disk-a-os']).toEqual(design.elements['disk-a-os']);
});

test.each([
  ['data disks', {}],
  [
    'OS disks',
    {
      'brick-1': { backingId: 'disk-gluster1-os' },
      'brick-2': { backingId: 'disk-gluster2-os' },
    },
  ],
])('a new filer does not take the address of a former server with bricks on %s', (_where, bricks) => {
  const filerIp = (design) => elementsOf(converted(design, 'nas'), 'filer')[0].ip;
  const unused = Object.keys(bricks).map((_, at) => [`disk-gluster${at + 1}-vdb`, null]);
  const design = change(() => changed('glusterfs', bricks), Object.fromEntries(unused));
  const ip = filerIp(design());
  expect(filerIp(change(design, { 'address-gluster1-storage': { ip } })())).not.toBe(ip);
});

test('services move to the server of a mount that fails over', () => {
  const after = converted(changed('nas', { 'service-web': { serverId: KOLAB2, standbyIds: [KOLAB1] } }), 'san');
  expect(after.elements['service-web']).toMatchObject({ serverId: KOLAB1, standbyIds: [KOLAB2] });
});

const [FIRST_MOUNT, SECOND_MOUNT] = ['mount-kolab1-srv-kolab', 'mount-kolab2-srv-kolab'];
const [PURPLE, GREEN] = [{ color: '#800080' }, { color: '#008000' }];
const styled = (design, appearance) => ({ ...design, view: { ...design.view, appearance } });

test.each([
  ['san', { [FIRST_MOUNT]: PURPLE, [SECOND_MOUNT]: GREEN }],
  ['glusterfs', { [FIRST_MOUNT]: PURPLE }],
])('on %s, a mount that stays does not get the appearance of another', (to, appearance) => {
  expect(converted(styled(designOf('nas'), appearance), to).view.appearance).toEqual({ [FIRST_MOUNT]: PURPLE });
});

test('storage that still has other users keeps its appearance', () => {
  const design = styled(withSecondExport(), { 'nfs-server': PURPLE });
  expect(convertAt(design, 'mount-web1-srv-files', 'glusterfs').value.view.appearance).toEqual({
    'nfs-server': PURPLE,
  });
});

test('a DRBD resource does not get the frame of a former filer', () => {
  const design = extended('nas', (build) => build.add({ type: 'frame' }, 'frame', 'Storage', {}))();
  const after = converted(patchElement(design, 'filer-nas1', { frameId: 'frame' }), 'drbd-single-primary');
  expect(fieldsOf(after, 'drbd-resource', 'frameId')).toEqual([[undefined]]);
});

test('a fault of the program is thrown, and not shown as a refusal', () => {
  const design = designOf('nas');
  const add = () => {
    throw new TypeError('A fault.');
  };
  const type = { ...storageTypes.find(({ id }) => id === 'glusterfs'), add };
  expect(() =>
    changeStorage(engine, design, { elementId: 'cluster-kolab', type }, sequentialIds(design.elements)),
  ).toThrow(TypeError);
});

describe('a drawn design', () => {
  test.each(storageTypes.slice(1))('becomes $id and back', ({ id }) =>
    expectConverts(drawnDesign('pair'), 'drbd-single-primary', id),
  );

  test('keeps its disks and its resource between the modes of DRBD', () => {
    const design = drawnDesign('pair');
    const after = converted(design, 'drbd-dual-primary');
    expect(elementsOf(after, 'disk')).toEqual(elementsOf(design, 'disk'));
    expect(elementsOf(after, 'drbd-resource')[0].id).toBe(elementsOf(design, 'drbd-resource')[0].id);
  });

  test('says why a type does not apply', () => {
    const design = drawnDesign('linode');
    const [{ id: elementId }] = elementsOf(design, 'mount');
    const errors = storageTypes
      .slice(0, 2)
      .map((type) => changeStorage(engine, design, { elementId, type }, sequentialIds(design.elements)).error);
    expect(errors).toEqual([
      expect.stringContaining('at the same time'),
      expect.stringContaining('two servers, but 3'),
    ]);
  });
});

test.each(['nas', 'glusterfs', 'drbd-single-primary'])(
  'a cluster beside a SAN keeps out of its fabrics on %s',
  (to) => {
    const san = designOf('san');
    const inserted = wizardVerdict(engine, san, {
      wizard: to.startsWith('drbd') ? nasClients : drbdCluster,
      values: {},
    });
    const before = inserted.edit(san, sequentialIds(san.elements));
    const change = {
      elementId: elementsOf(before, 'cluster').at(-1).id,
      type: storageTypes.find(({ id }) => id === to),
    };
    const { value: after } = changeStorage(engine, before, change, sequentialIds(before.elements));
    const usersOfFabrics = (design) =>
      elementsOf(san, 'san-switch').flatMap(({ networkId }) =>
        engine
          .analyze(design)
          .index.referrers(networkId)
          .map(({ element }) => element.id),
      );
    expect(usersOfFabrics(after)).toEqual(usersOfFabrics(san));
  },
);
