import { describe, expect, test } from 'vitest';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import { engine } from '../../src/engine/engine.ts';
import { findComparisonCaveats, findDifferences } from '../../src/engine/findDifferences.ts';
import { alignDesigns } from '../../src/plan/alignDesigns.ts';
import { generateSide } from '../../src/plan/changeContext.ts';
import { translateIds } from '../../src/plan/translateIds.ts';
import { elementsOf } from '../import/findingsOf.ts';
import { importedCluster, importFiles } from '../import/runningCluster.ts';
import { designOf } from '../support/designOf.ts';
import { startEditor } from '../support/editor.ts';
import { adding, commandsOf, patched, planOf, refusalOf, reloaded, without } from './planning.ts';
import { postgresqlInstance } from './postgresqlInstance.ts';
import { withLuns } from './withLuns.ts';
import { withSecondResource } from './withSecondResource.ts';

const pair = designOf('drbd-single-primary');
const iscsi = designOf('drbd-iscsi');
const nfs = designOf('ha-nfs');
const MOUNT = 'mount-alice-srv-kolab';
const ADDRESS = 'floating-address-192-0-2-10';

const input = (design) => ({ design, isConfig: false });
const diffOf = (a, b) =>
  findDifferences(input(a), input(b)).map(({ change, type, field }) => [change, type, field].join(' ').trim());
const changesOf = (a, b) =>
  alignDesigns(a, b).changes.map(
    ({ id, before, after }) => `${before && after ? 'changed' : after ? 'added' : 'removed'} ${id}`,
  );
const afterOf = (a, b) => alignDesigns(a, reloaded(b)).after;
const idOf = (design, elementId) =>
  engine.analyze(design).managed.find(({ elementIds }) => elementIds[0] === elementId).id;

function cibIds(design) {
  const { lines } = [...generateSide(design).files.values()].find(({ path }) => path.endsWith('cib.xml'));
  return lines.flatMap(({ text }) => /<(?:primitive|group|clone|rsc_\w+) id="([^"]+)"/.exec(text)?.[1] ?? []);
}

/** The design with the ids that an import would give it, counted from the first or the last element. */
function renumbered(design, isReversed = false) {
  const newId = sequentialIds();
  const { elements } = engine.analyze(design).index;
  const ids = new Map((isReversed ? elements.toReversed() : elements).map(({ id, type }) => [id, newId(type)]));
  return translateIds(design, (id) => ids.get(id));
}

describe.each([0, 1, 2])('at position %i', (at) => {
  const ids = ['first', 'second', 'third'];
  const many = {
    disk: ids.map((id, n) => ({
      id,
      type: 'disk',
      name: 'Spare',
      serverId: 'server-bob',
      purpose: 'data',
      device: `/dev/vd${'xyz'[n]}`,
    })),
    address: ids.map((id, n) => ({
      id,
      type: 'address',
      name: 'Extra',
      serverId: 'server-bob',
      networkId: 'network-client',
      ip: `192.0.2.${100 + n}`,
    })),
  };

  test.each(['disk', 'address'])('a removed or inserted %s is the only difference, whatever the ids are', (type) => {
    const all = adding(pair, ...many[type]);
    const fewer = without(all, ids[at]);
    expect(changesOf(all, fewer)).toEqual([`removed ${ids[at]}`]);
    expect(changesOf(fewer, all)).toEqual([`added ${ids[at]}`]);
    expect(changesOf(all, renumbered(fewer))).toEqual([`removed ${ids[at]}`]);
    expect(diffOf(renumbered(all), renumbered(fewer))).toEqual([`removed ${type}`]);
    expect(diffOf(renumbered(fewer), renumbered(all))).toEqual([`added ${type}`]);
  });

  test('a server whose disks and addresses are unknown takes only its own with it', () => {
    const hosts = ['ash', 'birch', 'cedar'];
    const bricks = hosts.map((host, n) => `Brick${n + 1}: ${host}:/data/brick`).join('\n');
    const { design } = importFiles({
      'info.txt': `Volume Name: data\nType: Replicate\nStatus: Started\nNumber of Bricks: 1 x 3 = 3\nTransport-type: tcp\nBricks:\n${bricks}\n`,
    });
    const { id } = elementsOf(design, 'server').find(({ hostName }) => hostName === hosts[at]);
    const fewer = without(design, id);
    const own = Object.keys(design.elements).filter((one) => !fewer.elements[one]);
    expect(changesOf(design, fewer).toSorted()).toEqual(own.map((one) => `removed ${one}`).toSorted());
    expect(changesOf(design, renumbered(fewer)).toSorted()).toEqual(own.map((one) => `removed ${one}`).toSorted());
    expect(diffOf(design, fewer).filter((one) => !one.startsWith('removed'))).toEqual([]);
    expect(diffOf(fewer, design).filter((one) => !one.startsWith('added'))).toEqual([]);
  });

  test('the other LUNs keep their numbers, serial numbers and resources when one is removed', () => {
    const current = withLuns([0, 1, 2]);
    const target = withLuns([0, 1, 2].toSpliced(at, 1));
    expect(lunsIn(afterOf(current, target))).toEqual(lunsIn(current).toSpliced(at, 1));
    expect(diffOf(current, target)).toEqual(['changed service rawVolumes']);
    expect(commandsOf(planOf(current, target))).not.toMatch(/scsi_sn|path=/);
  });

  test('an inserted LUN gets a number and a serial number of its own', () => {
    const current = withLuns([0, 1]);
    const luns = lunsIn(afterOf(current, withLuns([0, 1].toSpliced(at, 0, 2))));
    expect(luns.toSpliced(at, 1)).toEqual(lunsIn(current));
    for (const key of ['id', 'lun', 'scsi_sn']) expect(new Set(luns.map((one) => one[key])).size).toBe(3);
  });

  test('removing a raw volume in the editor does not renumber the others', () => {
    const current = withLuns([0, 1, 2]);
    const editor = startEditor(current);
    editor.fill('iSCSI target', 'rawVolumes', current.elements['service-iscsi'].rawVolumes.toSpliced(at, 1));
    expect(lunsIn(editor.design)).toEqual(lunsIn(current).toSpliced(at, 1));
  });
});

function lunsIn(design) {
  return engine
    .analyze(design)
    .managed.filter(({ agent }) => agent.type === 'iSCSILogicalUnit')
    .map(({ id, parameters: { lun, path, scsi_sn } }) => ({ id, lun, path, scsi_sn }));
}

describe('matching', () => {
  test('an element of an edited copy stays the same if its name and its key change', () => {
    const target = patched(pair, {
      [MOUNT]: { name: '/srv', path: '/srv' },
      'address-bob-client': { name: '192.0.2.99', ip: '192.0.2.99' },
    });
    expect(changesOf(pair, target).toSorted()).toEqual(['changed address-bob-client', `changed ${MOUNT}`]);
    expect(diffOf(renumbered(pair), renumbered(target)).filter((one) => !one.startsWith('changed'))).toEqual([]);
  });

  test('a changed mount point in an edited import is a difference from the files', () => {
    const design = importedCluster();
    const target = patched(design, { [elementsOf(design, 'mount')[0].id]: { path: '/srv' } });
    expect(findDifferences({ design, isConfig: true }, input(target))).toContainEqual(
      expect.objectContaining({ change: 'changed', field: 'path', first: '/srv/db', second: '/srv' }),
    );
  });

  test('designs whose counted ids name different elements are matched by their keys', () => {
    expect(diffOf(renumbered(nfs), renumbered(nfs, true))).toEqual([]);
  });

  test.each([
    ['its own addresses', '10.20.1.54', '192.0.2.54'],
    ['the addresses of the old one', '10.20.1.53', '192.0.2.53'],
  ])('a new server with %s gets none of the disks of a removed one', (_, storageIp, clientIp) => {
    const moved = translateIds(nfs, (id) => id.replace('web3', 'web4'));
    const target = patched(moved, {
      'server-web4': { hostName: 'web4' },
      'address-web4-storage': { ip: storageIp },
      'address-web4-client': { ip: clientIp },
    });
    expect(changesOf(nfs, target)).toEqual(
      expect.arrayContaining([
        'removed server-web3',
        'removed disk-web3-os',
        'added server-web4',
        'added disk-web4-os',
      ]),
    );
  });

  test('an ambiguous match is refused by plan and is a caveat of diff', () => {
    const web = (id, name, dataPath) => ({ ...pair.elements['service-web'], id, name, dataPath });
    const rest = without(pair, 'service-web');
    const current = adding(rest, web('shop', 'Shop', '/srv/kolab/shop'), web('wiki', 'Wiki', '/srv/kolab/wiki'));
    const target = adding(rest, web('site', 'Site', '/srv/kolab/site'));
    expect(refusalOf(current, target)).toMatch(
      /"Shop", "Wiki" in the current design .* "Site" in the target\. Give each/,
    );
    expect(diffOf(current, target)).toEqual(['removed service', 'removed service', 'added service']);
    expect(findComparisonCaveats(input(current), input(target))).toMatchObject([{ place: 'Service Shop' }]);
    expect(changesOf(current, patched(target, { site: { name: 'Wiki' } }))).toEqual(['changed wiki', 'removed shop']);
  });
});

describe('Pacemaker ids', () => {
  const guests = designOf('san-guests');
  const [guest] = elementsOf(guests, 'service');

  test.each([
    ['an iSCSI service', iscsi, 'service-iscsi'],
    ['an iSCSI service with the default IQN', patched(iscsi, { 'service-iscsi': { iqn: undefined } }), 'service-iscsi'],
    ['a guest', guests, guest.id],
    ['a fence device', pair, 'fence-bob'],
  ])('renaming %s changes no resource', (_, current, id) => {
    const target = patched(current, { [id]: { name: 'Other' } });
    expect(cibIds(target)).not.toEqual(cibIds(current));
    expect(cibIds(afterOf(current, target))).toEqual(cibIds(current));
    expect(planOf(current, target).steps).toEqual([]);
  });

  test('a new mount point keeps the ids of the group, its members and its constraints', () => {
    const target = patched(nfs, {
      'mount-alice-srv-nfs': { name: '/srv/share', path: '/srv/share' },
      'export-files': { path: '/srv/share/all' },
    });
    expect(cibIds(afterOf(nfs, target))).toEqual(cibIds(nfs));
  });

  const twoInstances = adding(pair, postgresqlInstance('one'), postgresqlInstance('two'));

  test('the second of two instances keeps its id when the first is removed', () => {
    const after = afterOf(twoInstances, without(twoInstances, 'one'));
    expect(idOf(after, 'two')).toBe('p_postgresql_2');
    expect(cibIds(after)).not.toContain('p_postgresql');
  });

  test('removing the first of two addresses stops only that one', () => {
    const current = adding(pair, {
      ...pair.elements[ADDRESS],
      id: 'second',
      name: 'Second',
      ip: '192.0.2.11',
      order: 999,
    });
    const { steps } = planOf(current, without(current, ADDRESS));
    expect([...new Set(steps.flatMap(({ restarts }) => restarts))]).toEqual(['p_ip_kolab']);
  });

  test('a new element does not get the id of a removed one', () => {
    const target = adding(without(pair, ADDRESS), { ...pair.elements[ADDRESS], id: 'other', ip: '192.0.2.11' });
    expect(cibIds(pair)).not.toContain(idOf(afterOf(pair, target), 'other'));
  });

  test('the next design has the ids of the hosts, so that its bundle and later plans keep them', () => {
    const second = renumbered(without(twoInstances, 'one'));
    const { after, nextDesign } = alignDesigns(twoInstances, second);
    const saved = reloaded(nextDesign);
    expect(Object.keys(saved.elements).toSorted()).toEqual(Object.keys(second.elements).toSorted());
    expect(cibIds(saved)).toEqual(cibIds(after));
    expect(Object.values(saved.elements).filter(({ identifiers }) => identifiers)).toMatchObject([{ name: 'two' }]);
    expect(alignDesigns(twoInstances, saved).nextDesign).toBeUndefined();
    expect(planOf(saved, second).steps).toEqual([]);
    const third = adding(saved, {
      ...elementsOf(saved, 'service').find(({ name }) => name === 'two'),
      id: 'copy',
      name: 'Copy',
      unit: 'postgresql@15-copy',
      order: -1,
    });
    const ids = cibIds(afterOf(saved, third));
    expect(ids).toEqual(expect.arrayContaining(cibIds(saved)));
    expect(new Set(ids).size).toBe(ids.length);
    expect(idOf(afterOf(saved, third), 'copy')).not.toBe('p_postgresql_2');
  });

  test('there is no next design if no identifier changes', () => {
    expect(alignDesigns(pair, without(pair, 'service-web')).nextDesign).toBeUndefined();
  });

  test('a stored id that nothing uses any more causes no duplicate', () => {
    const ids = cibIds(patched(pair, { 'server-bob': { identifiers: { resource: 'p_web', group: 'g_other' } } }));
    expect(new Set(ids).size).toBe(cibIds(pair).length);
  });
});

describe('numbers that name data', () => {
  test('a new IQN keeps the serial numbers', () => {
    const target = patched(iscsi, { 'service-iscsi': { iqn: 'iqn.2026-01.org.example:other' } });
    expect(lunsIn(afterOf(iscsi, target))).toEqual(lunsIn(iscsi));
  });

  test('a new device does not get the LUN of a removed one', () => {
    const { after, nextDesign, renumbered: notes } = alignDesigns(withLuns([0, 1], [0, 1]), withLuns([2, 1], [0, 1]));
    expect(lunsIn(after)).toMatchObject([
      { lun: '2', path: '/dev/drbd2' },
      { lun: '1', path: '/dev/drbd1' },
    ]);
    expect(lunsIn(nextDesign)).toEqual(lunsIn(after));
    expect(notes).toEqual([expect.stringContaining('as LUN 2')]);
  });

  test('swapping two LUN numbers is refused', () => {
    expect(refusalOf(withLuns([0, 1], [0, 1]), withLuns([0, 1], [1, 0]))).toMatch(
      /^LUN 1 of iSCSI target is another device/,
    );
  });

  test('a volume group is not put under an exported device, or taken away from it', () => {
    const withGroup = patched(iscsi, { 'drbd-lun0-volume-0': { volumeGroup: 'luns' } });
    expect(refusalOf(iscsi, withGroup)).toMatch(/holds the data of iSCSI target without LVM, so a change/);
    expect(refusalOf(withGroup, iscsi)).toMatch(/holds the data of iSCSI target in a logical volume, so a change/);
  });

  test('a new DRBD volume does not get the minor of a removed one', () => {
    const current = withSecondResource(pair, '/srv/more');
    const other = translateIds(withSecondResource(pair, '/srv/other'), (id) => id.replace('-more', '-other'));
    const target = patched(other, { 'drbd-kolab-other': { resourceName: 'other' } });
    const { after, nextDesign } = alignDesigns(current, target);
    for (const design of [after, nextDesign])
      expect(elementsOf(design, 'drbd-volume').map(({ minor }) => minor)).toEqual([0, 2]);
  });

  test('a new export does not get the fsid of a removed one, and an existing one is refused it', () => {
    const share = (id, fsid) => ({
      ...nfs.elements['export-files'],
      id,
      name: id,
      path: `/srv/nfs/${id}`,
      size: 2 ** 30,
      fsid,
    });
    const current = adding(nfs, share('old', 2));
    expect(afterOf(current, adding(nfs, share('new', 2))).elements['new'].fsid).toBe(3);
    expect(refusalOf(current, patched(nfs, { 'export-files': { fsid: 2 } }))).toMatch(/fsid 2 of .* belongs to old/);
  });

  test('a raw volume keeps its default logical volume, or the plan asks which one was removed', () => {
    const guests = designOf('san-guests');
    const [{ id, rawVolumes }] = elementsOf(guests, 'service');
    const sized = (...sizes) =>
      patched(guests, {
        [id]: { rawVolumes: sizes.map((size) => ({ storageId: rawVolumes[0].storageId, size: size * 2 ** 30 })) },
      });
    expect(afterOf(sized(1, 2), sized(2)).elements[id].rawVolumes).toMatchObject([{ logicalVolume: `${id}-1` }]);
    expect(refusalOf(sized(1, 1), sized(1))).toMatch(/which raw volume .* was removed\. Enter the logical volume/);
  });
});
