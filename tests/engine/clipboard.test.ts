import { expect, test } from 'vitest';
import { putElements } from '../../src/core/edits/edit.ts';
import type { Design } from '../../src/core/model/design.ts';
import type { ElementId } from '../../src/core/model/element.ts';
import { printDesign } from '../../src/core/model/printDesign.ts';
import { blankDesign } from '../../src/engine/blankDesign.ts';
import { printPart } from '../../src/clipboard/partText.ts';
import { engine } from '../../src/engine/engine.ts';
import { emptyBuilder } from '../support/builder.ts';
import { productionExamples } from '../../src/templates/production/index.ts';
import { designOf } from '../support/designOf.ts';

function counting(): () => ElementId {
  let count = 0;
  return () => `copy-${(count += 1)}`;
}

/** Pastes what was chosen of one design into another, as text in between. */
function paste(from: Design, ids: readonly ElementId[], into: Design, targetId?: ElementId): Design {
  const text = printPart(engine.copy(from, ids));
  const part = engine.readPart(text);
  if (!part.ok) throw new Error(JSON.stringify(part.error));
  const verdict = engine.pasteVerdict(into, part.value, targetId === undefined ? 'beside' : { into: targetId });
  if (!verdict.ok) throw new Error(verdict.why);
  return verdict.edit(into, counting());
}

/** What has come new, by type and name. */
function added(before: Design, after: Design): string[] {
  return Object.values(after.elements)
    .filter(({ id }) => !before.elements[id])
    .map(({ type, name }) => `${type} ${name}`);
}

function errorsIn(design: Design): string[] {
  const { findings } = engine.analyze(design);
  return findings.filter(({ severity }) => severity === 'error').map(({ ruleId, message }) => `${ruleId}: ${message}`);
}

const pair = designOf('drbd-single-primary');
const [alice = '', bob = ''] = Object.values(pair.elements)
  .filter(({ type }) => type === 'server')
  .map(({ id }) => id);

test('a server is copied with its disks and addresses, and joins the same cluster without mounting the same data', () => {
  const after = paste(pair, [alice], pair);
  expect(errorsIn(after)).toEqual(errorsIn(pair));
  expect(added(pair, after)).toEqual([
    'server alice2',
    'address 192.0.2.33',
    'address 10.1.1.33',
    'address 10.2.1.33',
    'disk OS Disk',
    'disk Data Disk',
    'member alice2',
    'fence-device fence_alice2',
  ]);
});

test('a server that is cut and pasted keeps its mount and its services', () => {
  const nas = designOf('nas');
  const first = Object.values(nas.elements).find(({ name }) => name === 'Kolab Server 1')?.id ?? '';
  const part = engine.copy(nas, [first]);
  const without = engine.remove(nas, [first]);
  const verdict = engine.pasteVerdict(without, part, { into: clusterOf(nas, 'Kolab') });
  const after = verdict.ok ? verdict.edit(without, counting()) : without;
  const lines = added(without, after);
  expect(lines).toEqual(expect.arrayContaining(['mount NFS Mount', 'service IMAP', 'service LDAP', 'service SMTP']));
  // The export has forgotten its client with the deletion; that is told, and has a fix.
  expect(errorsIn(after)).toEqual([expect.stringContaining('nas/export-client-missing')]);
});

test('a second server of one that was cut does not mount the same data', () => {
  const san = designOf('san');
  const first = Object.values(san.elements).find(({ type }) => type === 'server')?.id ?? '';
  const part = engine.copy(san, [first]);
  const pasteInto = (design: Design): Design => {
    const verdict = engine.pasteVerdict(design, part, { into: clusterOf(san, 'kolab') });
    return verdict.ok ? verdict.edit(design, counting()) : design;
  };
  const mountsIn = ({ elements }: Design): number =>
    Object.values(elements).filter(({ type }) => type === 'mount').length;
  const moved = pasteInto(engine.remove(san, [first]));
  const twice = pasteInto(moved);
  expect([moved, twice].map(mountsIn)).toEqual([mountsIn(san), mountsIn(san)]);
  expect(added(moved, twice)).toContainEqual(expect.stringMatching(/^server /));
});

test('a server named like its service keeps its hostname when it is cut and pasted', () => {
  const build = emptyBuilder();
  const [ldap] = ['ldap', 'ldap2'].map((name) => {
    const server = build.server(name, {});
    build.service('ldap', '/srv/ldap', [server]);
    return server;
  });
  const design = putElements(engine.newDesign('x'), build.elements);
  const part = engine.copy(design, [ldap ?? '']);
  const without = engine.remove(design, [ldap ?? '']);
  const verdict = engine.pasteVerdict(without, part, 'beside');
  const after = verdict.ok ? verdict.edit(without, counting()) : without;
  expect(added(without, after)).toContain('server ldap');
  expect(Object.values(after.elements)).toContainEqual(expect.objectContaining({ type: 'server', hostName: 'ldap' }));
});

test('a copied fence device is not called after another server', () => {
  const device = Object.values(pair.elements).find(({ type }) => type === 'fence-device');
  expect(added(pair, duplicate(pair, device?.id ?? ''))).toEqual([`fence-device ${device?.name}_2`]);
});

test('two servers are copied with what is replicated between them', () => {
  const after = paste(pair, [alice, bob], designOf('nas'));
  const lines = added(designOf('nas'), after);
  // The cluster there is called kolab, so the copied one and its resource of that name are renamed together.
  expect(lines.filter((line) => /^(drbd|cluster)/.test(line))).toEqual([
    'cluster kolab2',
    'drbd-resource kolab2',
    'drbd-volume kolab2/0',
    'drbd-replica kolab2 on alice',
    'drbd-replica kolab2 on bob',
  ]);
});

test('a cluster is copied into an empty design as it is, with the networks that it needs', () => {
  const cluster = clusterOf(pair, 'kolab');
  const after = paste(pair, [cluster], blankDesign());
  expect(errorsIn(after)).toEqual(errorsIn(pair));
  const names = (design: Design): string[] => Object.values(design.elements).map(({ type, name }) => `${type} ${name}`);
  expect(names(after).toSorted()).toEqual(names(pair).toSorted());
});

test('a server that is copied goes into the networks of the same name, with addresses of theirs', () => {
  const networks = blankWith(pair, 'network');
  const client = { ...networks.elements['network-client'], cidr: '198.51.100.0/28' } as never;
  const design = { ...networks, elements: { ...networks.elements, 'network-client': client } };
  const after = added(design, paste(pair, [alice], design));
  expect(after.filter((line) => /^(network|address)/.test(line))).toEqual([
    'address 198.51.100.14',
    'address 10.1.1.31',
    'address 10.2.1.31',
  ]);
});

test('a copied server has an address of its small subnet, or none where that is full', () => {
  const small = (cidr: string, ip: string): Design => ({
    ...pair,
    elements: {
      ...pair.elements,
      'network-client': { ...pair.elements['network-client'], cidr } as never,
      'address-alice-client': { ...pair.elements['address-alice-client'], ip, name: ip } as never,
    },
  });
  const lines = (design: Design): string[] => added(design, paste(design, [alice], design));
  expect(lines(small('192.0.2.0/28', '192.0.2.14'))).toContain('address 192.0.2.1');
  const full = small('192.0.2.8/30', '192.0.2.9');
  expect(errorsIn(paste(full, [alice], full)).join()).toContain('common/address-malformed');
});

function blankWith(design: Design, type: string): Design {
  const kept = Object.entries(design.elements).filter(([, element]) => element.type === type);
  return { ...blankDesign(), elements: Object.fromEntries(kept) };
}

test('a copy in the same design shares no name, address, port or minor with the original', () => {
  const after = paste(pair, [alice, bob], pair);
  const { findings } = engine.analyze(after);
  const before = new Set(engine.analyze(pair).findings.map(({ ruleId }) => ruleId));
  const twins = findings.filter(
    ({ ruleId }) => /duplicate|collision|twice|port-of|same/.test(ruleId) && !before.has(ruleId),
  );
  expect(twins.map(({ ruleId, message }) => `${ruleId}: ${message}`)).toEqual([]);
});

test('a cluster is copied with its contents: equal names stay equal, and services keep their data', () => {
  const first = duplicate(pair, clusterOf(pair, 'kolab'));
  const second = duplicate(first, clusterOf(first, 'kolab'));
  for (const [before, after, name] of [
    [pair, first, 'kolab2'],
    [first, second, 'kolab3'],
  ] as const) {
    const lines = added(before, after);
    expect(lines).toContain(`cluster ${name}`);
    expect(lines).toContain(`drbd-resource ${name}`);
    expect(lines).toContain('mount /srv/kolab');
  }
  const { findings } = engine.analyze(second);
  expect(findings.map(({ ruleId }) => ruleId)).not.toContain('common/service-without-mount');
  expect(errorsIn(second)).toEqual(errorsIn(pair));
});

function duplicate(design: Design, id: ElementId): Design {
  const verdict = engine.duplicateVerdict(design, [id], 'beside');
  if (!verdict.ok) throw new Error(verdict.why);
  let count = Object.keys(design.elements).length;
  return verdict.edit(design, () => `copy-${(count += 1)}`);
}

function clusterOf(design: Design, name: string): ElementId {
  const found = Object.values(design.elements).find((element) => element.type === 'cluster' && element.name === name);
  return found?.id ?? '';
}

test.each([
  ['drbd-cross-link', 'drbd-resource', 'imap', ['disk Data Disk 2', 'disk Data Disk 2', 'drbd-resource imap2']],
  ['glusterfs', 'gluster-volume', 'gv0', ['disk Data Disk 2', 'disk Data Disk 2', 'gluster-volume gv1']],
])('in %s a second %s like %s gets disks, paths and ports of its own', (id, type, name, expected) => {
  const design = designOf(id);
  const original = Object.values(design.elements).find((element) => element.type === type && element.name === name);
  const after = duplicate(design, original?.id ?? '');
  expect(added(design, after)).toEqual(expect.arrayContaining(expected));
  const rulesIn = (one: Design): Set<string> => new Set(errorsIn(one).map((text) => text.split(':')[0] ?? ''));
  expect(rulesIn(after)).toEqual(rulesIn(design));
});

test('a filesystem is copied to a free volume, not to its own', () => {
  const filesystem = Object.values(pair.elements).find(({ type }) => type === 'filesystem');
  const ids = [filesystem?.id ?? ''];
  expect(engine.duplicateVerdict(pair, ids, 'beside')).toMatchObject({ ok: false });
  const bare = paste(pair, [alice], engine.newDesign('x'));
  const disk = Object.values(bare.elements).find(({ type, name }) => type === 'disk' && name === 'Data Disk');
  const after = paste(pair, ids, bare, disk?.id);
  expect(added(bare, after)).toEqual(['filesystem XFS']);
});

test('a disk goes into the server that is selected, and is refused where there is none', () => {
  const disk = Object.values(pair.elements).find(({ type, name }) => type === 'disk' && name === 'Data Disk');
  const part = engine.copy(pair, [disk?.id ?? '']);
  const after = paste(pair, [disk?.id ?? ''], pair, bob);
  const copy = Object.values(after.elements).find(({ id }) => !pair.elements[id]);
  expect(copy).toMatchObject({ type: 'disk', serverId: bob });
  const empty = engine.newDesign('x');
  expect(engine.pasteVerdict(empty, part, 'beside')).toEqual({
    ok: false,
    why: 'Data Disk requires a parent element. Select the parent and paste again.',
  });
});

test.each([...engine.templates, ...productionExamples].map(({ id }) => id))(
  'all of %s can be copied into an empty design, into itself, and saved there',
  (id) => {
    const design = designOf(id);
    const ids = Object.keys(design.elements);
    const fresh = paste(design, ids, engine.newDesign('x'));
    expect(Object.keys(fresh.elements)).toHaveLength(ids.length);
    expect(errorsIn(fresh)).toEqual(errorsIn(design));
    const twice = paste(design, ids, design);
    for (const result of [fresh, twice]) expect(engine.load(printDesign(result))).toEqual({ ok: true, value: result });
  },
);

test.each([
  ['no JSON', '{ "format": "cluster-design-part"', /not valid JSON/],
  ['an unknown field', '{"format":"cluster-design-part","evil":1}', /./],
  [
    'an id that is none',
    '{"format":"cluster-design-part","versions":{},"roots":["a"],"outside":{},"elements":{"__proto__x":{}}}',
    /not a valid element ID/,
  ],
  [
    'an unknown type',
    '{"format":"cluster-design-part","versions":{},"roots":["a"],"outside":{},"elements":{"a":{"type":"bomb"}}}',
    /Unknown element type/,
  ],
  [
    'a root that is not there',
    '{"format":"cluster-design-part","versions":{},"roots":["a"],"outside":{},"elements":{}}',
    /element "a" is missing/,
  ],
  [
    'a newer program',
    '{"format":"cluster-design-part","versions":{"drbd":99},"roots":["a"],"outside":{},"elements":{}}',
    /newer version of Quorate/,
  ],
])('a part is refused with %s', (_, text, message) => {
  const read = engine.readPart(text);
  expect(read.ok ? [] : read.error.map((problem) => problem.message).join(' ')).toMatch(message);
});

test('a rack is copied beside the first one, not into it', () => {
  const design = designOf('gluster-arbiters');
  const rack = Object.values(design.elements).find(({ name }) => name === 'Rack 1');
  const verdict = engine.duplicateVerdict(design, [rack?.id ?? ''], 'beside');
  const after = verdict.ok ? verdict.edit(design, counting()) : design;
  const copy = Object.values(after.elements).find(({ name }) => name === 'Rack 4');
  expect(copy).toBeDefined();
  expect(engine.nesting(after).containerOf(copy?.id ?? '')).toBe(engine.nesting(design).containerOf(rack?.id ?? ''));
});

test('a copied host adapter is not named after the WWPN that it has lost', () => {
  const design = designOf('san-fabrics');
  const mail = Object.values(design.elements).find(({ name }) => name === 'Mail 1');
  const after = paste(design, [mail?.id ?? ''], design);
  const initiators = added(design, after).filter((line) => line.startsWith('initiator ') || line.includes('initiator'));
  expect(initiators).toHaveLength(2);
  expect(initiators.join()).not.toMatch(/21:00/);
});

test.each([
  ['drbd-single-primary', 'member'],
  ['glusterfs', 'gluster-peer'],
])('a membership of %s cannot be duplicated', (id, type) => {
  const design = designOf(id);
  const tie = Object.values(design.elements).find((element) => element.type === type);
  const verdict = engine.duplicateVerdict(design, [tie?.id ?? ''], 'beside');
  expect(verdict).toMatchObject({ ok: false, why: expect.stringContaining('Duplicate the server instead') });
});

test.each([
  ['nas', 'export', 'filer'],
  ['san', 'lun', 'san-array'],
])('a cluster that is copied in %s gets its own %s on the same %s', (id, storage, device) => {
  const design = designOf(id);
  const after = paste(design, [clusterOf(design, 'Kolab')], design);
  const types = added(design, after).map((line) => line.split(' ')[0]);
  expect(types).toEqual(expect.arrayContaining([storage, 'mount', 'service', 'floating-address']));
  expect(types).not.toContain(device);
  expect(errorsIn(after)).toEqual(errorsIn(design));
});
