import { expect, test } from 'vitest';
import { putElements } from '#core/edits/edit.ts';
import type { Design } from '#core/model/design.ts';
import { printHardwareCsv } from '#document/printHardwareCsv.ts';
import { engine } from '#engine/engine.ts';
import { billOfMaterials } from '#engine/resilience/billOfMaterials.ts';
import { formatUnits, listHardware } from '#engine/resilience/listHardware.ts';
import { parseSheet } from '#formats/parseSheet.ts';
import { bundle, plan, writeHardwareList } from '../../src/api/index.ts';
import { change, type Changes } from '../rules/designs.ts';
import { designOf } from '../support/designOf.ts';
import { startEditor } from '../support/editor.ts';

const PAIR = 'drbd-single-primary';
const OWNED = { procurement: 'owned' } as const;

function rowsOf(design: Design): string[] {
  return listHardware(engine.analyze(design).index).map(
    ({ item, units, specification }) =>
      `${units.length} ${item} | ${formatUnits(units)} | ${Object.values(specification).flat().join(', ')}`,
  );
}

function totalsOf(design: Design): Record<string, number> {
  return Object.fromEntries(
    billOfMaterials(engine.analyze(design).index).map(({ item, quantity }) => [item, quantity]),
  );
}

/** The pair with changes, and with further failure domains by id. */
function pair(changes: Changes, domains: Readonly<Record<string, string>> = {}): Design {
  const added = Object.entries(domains).map(([id, sort]) => ({ id, type: 'failure-domain', name: id, order: 0, sort }));
  return change(() => putElements(designOf(PAIR), added), changes)();
}

test('a pair needs its servers, a switch for each network, and ports for its BMCs', () => {
  expect(rowsOf(designOf(PAIR))).toEqual([
    '2 Server | alice and bob | 1 data disk of 500 GiB, 1 OS disk of 20 GiB, 3 network ports, BMC with IPMI',
    '3 Switch | client, replication and ring | 2 ports',
    '2 Switch port | alice and bob | for BMC access from servers',
  ]);
});

test('a server has what the design specifies, and the rest is named as not specified', () => {
  const design = pair(
    {
      'server-alice': { memory: 64 * 1024 ** 3, domainIds: ['a', 'b'] },
      'disk-alice-kolab': { size: 1.92e12, raid: 'raid-5', media: 'ssd' },
      'network-replication': { speed: 25_000 },
      'address-alice-replication': { linkType: 'bond' },
    },
    { a: 'power-feed', b: 'power-feed' },
  );
  expect(rowsOf(design)).toEqual(
    expect.arrayContaining([
      '1 Server | alice | 64 GiB of memory, 1 data RAID set of 1.92 TB usable (SSD, RAID 5 of at least 3 disks), 1 OS disk of 20 GiB, 2 network ports, 2 network ports of 25 Gbit/s, BMC with IPMI, 2 power supplies',
      '1 Switch | replication | 3 ports of 25 Gbit/s',
    ]),
  );
  expect(totalsOf(design)).toMatchObject({ 'Data disk': 4, 'Network port': 7, 'Redundant power supply': 1 });
  expect(listHardware(engine.analyze(design).index)[1]!.unspecified).toEqual([
    'disk type',
    'memory',
    'port speed',
    'power supplies',
    'RAID',
  ]);
});

test('a SAN needs adapters, a switch port for each end of a cable, and its LUNs', () => {
  const rows = rowsOf(designOf('san-fabrics')).join('\n');
  expect(rows).toMatch(/^3 Server .*2 Fibre Channel HBA ports, hardware watchdog$/m);
  expect(rows).toContain('2 Fibre Channel switch | Switch A and Switch B | 5 ports');
  expect(rows).toMatch(/^1 SAN array .*1 LUN of 4 TiB, .*4 Fibre Channel ports/m);
  expect(totalsOf(designOf('san'))).toMatchObject({ Switch: 4, 'Network port': 8, 'SAN array': 1 });
});

test('each site has its switches, and a link has its speed', () => {
  expect(rowsOf(designOf('drbd-recovery-site'))).toEqual(
    expect.arrayContaining([
      '2 Switch | client and replication (Recovery) | 1 port',
      '1 Link between sites | replication | 100 Mbit/s, round trip of at most 20 ms, routed to Recovery',
    ]),
  );
  expect(totalsOf(designOf('drbd-two-sites'))).toMatchObject({ Server: 3, Switch: 8, 'Link between sites': 5 });
});

test.each([
  ['a hypervisor of the design', { domainIds: ['host'] }, { host: 'hypervisor' }],
  ['the address of their fence device', {}, {}],
])('virtual machines share the ports of %s, and are no servers to buy', (_, server, domains) => {
  const fence = { agent: 'fence_virsh', ip: '192.0.2.99' };
  const changes = { 'server-alice': server, 'server-bob': server, 'fence-alice': fence, 'fence-bob': fence };
  expect(totalsOf(pair(changes, domains))).toEqual({
    'Virtual machine': 2,
    Hypervisor: 1,
    'Network port': 3,
    Switch: 3,
  });
});

test('fence devices with one address are one PDU, with a port on the switch of that address', () => {
  const fence = { agent: 'fence_apc_snmp', ip: '192.0.2.99' };
  expect(rowsOf(pair({ 'fence-alice': fence, 'fence-bob': fence })).slice(1)).toEqual([
    '1 Switch | client | 3 ports',
    '2 Switch | replication and ring | 2 ports',
    '1 Switched PDU | fence_alice | supported by fence_apc_snmp, 2 switched outlets',
  ]);
});

test('what is owned is not bought, and a disk can differ from its server', () => {
  const design = pair({ 'server-alice': OWNED, 'network-client': OWNED, 'disk-alice-kolab': { procurement: 'buy' } });
  expect(totalsOf(design)).toEqual({
    Server: 1,
    'OS disk': 1,
    'Data disk': 2,
    'Network port': 3,
    Switch: 2,
    'Switch port': 1,
  });
});

test.each(['san', 'groupware', 'drbd-recovery-site'])(
  'owning all of %s leaves nothing to buy, and changes no finding, configuration or plan',
  async (id) => {
    const design = designOf(id);
    const ownable = Object.values(design.elements).filter(
      ({ type }) => engine.catalog.get(type)!.fields['procurement'],
    );
    const owned = putElements(
      design,
      ownable.map((element) => ({ ...element, ...OWNED })),
    );
    const findingsOf = (one: Design): string[] => engine.analyze(one).findings.map(({ message }) => message);
    expect(totalsOf(owned)).toEqual({});
    expect(findingsOf(owned)).toEqual(findingsOf(design));
    expect(plan(design, owned).steps).toEqual([]);
    if (id !== 'san') return;
    const [before, after] = [await bundle(design), await bundle(owned)];
    const changed = after.filter((file, at) => String(file.content) !== String(before[at]!.content));
    expect(changed.map(({ path }) => path)).toEqual(['MANIFEST.sha256', 'design.quorate.json']);
  },
);

test('the CSV file has the rows of the table, in which text stays text', () => {
  const design = pair({ 'server-alice': { name: '=1+1,"x";@y\n' }, 'server-bob': OWNED });
  const text = printHardwareCsv(engine, design);
  const [header = [], server = [], ...rest] = parseSheet(text.slice(1));
  expect([text[0], rest.length]).toEqual(['\uFEFF', rowsOf(design).length - 1]);
  expect(Object.fromEntries(header.map((title, at) => [title, server[at]?.trim()]))).toMatchObject({
    Item: 'Server',
    'To buy': '1',
    'Already owned': '1',
    'Owned for': 'bob',
    Disks: '1 data disk of 500 GiB (example), 1 OS disk of 20 GiB (example)',
    'Not specified': 'disk type, memory, port speed, power supplies, RAID',
  });
  expect(text).toContain(`\r\n"Server",1,"'=1+1,""x"";'@y ",1,"bob",`);
  expect(writeHardwareList(design)).toBe(text);
});

test('a copy of an owned server has to be bought', () => {
  const editor = startEditor(pair({ 'server-alice': OWNED, 'server-bob': OWNED }));
  editor.duplicate('bob');
  expect(totalsOf(editor.design)['Server']).toBe(1);
});

test('a site is not bought, and its racks are owned with it', () => {
  const place = (id, scale, more) => ({ id, type: 'site', name: id, order: 99, scale, ...more });
  const totalsWith = (more) =>
    totalsOf(putElements(designOf(PAIR), [place('north', 'site', more), place('r1', 'rack', { siteId: 'north' })]));
  expect(totalsWith({})).toMatchObject({ Rack: 1 });
  expect(totalsWith({})).not.toHaveProperty('Site');
  expect(totalsWith(OWNED)).not.toHaveProperty('Rack');
});
