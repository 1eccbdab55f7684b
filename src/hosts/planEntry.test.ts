import { describe, expect, test } from 'vitest';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { describeEdit } from '#engine/describeEdit.ts';
import { engine } from '#engine/engine.ts';
import { listExamples } from '#engine/listExamples.ts';
import { startEditor } from '#tests/support/editor.ts';
import { offeredGestures } from '#tests/support/offeredGestures.ts';
import { designOf } from '#tests/support/designOf.ts';
import { hostTable } from './hostTable.ts';
import { planEntry } from './planEntry.ts';
import { printHostTable } from './printHostTable.ts';
import { unitChoiceOf } from './sheet.ts';

const ROWS = [
  ['FQDN', 'Site', 'Rack', 'Storage IP', 'Brick device', 'Size'],
  ...[1, 2, 3, 4, 5, 6].map((n) => [
    `gfs0${n}.dc.internal`,
    'Zürich',
    `R${Math.ceil(n / 2)}`,
    `172.20.12.7${n}/26`,
    '/dev/sdb',
    '7.68 TB',
  ]),
];
const sheet = (mark, end = '\n') => ROWS.map((row) => row.join(mark)).join(end);

function enter(text, design = engine.newDesign(''), choices = {}, leftOut = []) {
  const newId = sequentialIds(design.elements);
  const plan = planEntry(
    engine,
    design,
    [{ text, choices: new Map(Object.entries(choices)), included: new Map(leftOut.map((line) => [line, false])) }],
    newId,
  );
  const messages = [...plan.problems, ...plan.unplaced].map(({ message }) => message);
  return {
    after: plan.edit(design, newId),
    messages,
    targets: plan.reading?.columns.flatMap(({ title, target }) =>
      title.startsWith('Column ') && target === 'ignored' ? [] : target,
    ),
    remarks: plan.reading?.remarks,
  };
}

const rowsOf = (design) => printHostTable(hostTable(engine, design)).replaceAll('\t', '|').split('\n');

test('a sheet starts a design, and a volume then spreads each set over the racks', () => {
  let editor = startEditor(enter(sheet('\t')).after);
  expect(rowsOf(editor.design).slice(6, 8)).toEqual([
    'gfs06.dc.internal|gfs06.dc.internal|172.20.12.76|/dev/sdb|/dev/vda|7.68 TB|Zürich||R3|',
    'Subnet||172.20.12.64/26|||||||',
  ]);
  expect(editor.all('site')).toHaveLength(4);
  editor = startEditor(
    engine
      .dropVerdict(editor.design, { new: 'gluster-volume' })
      .edit(editor.design, sequentialIds(editor.design.elements)),
  );
  expect(
    editor
      .all('brick')
      .map(({ serverId }) => editor.design.elements[serverId].name[4])
      .join(''),
  ).toBe('135246');
  expect(editor.errors()).toEqual([expect.stringMatching(/^gluster\/volume-without-client: gv0 has no clients/)]);
});

test.each([
  ['commas', sheet(',')],
  ['semicolons and decimal commas', sheet(';', '\r\n').replaceAll('7.68', '7,68')],
  ['quoted decimal commas', sheet(',').replaceAll('7.68 TB', '"7,68 TB"')],
  ['a title row and empty rows', `\uFEFFStorage servers, 2026;;;;;\n;;;;;\n${sheet(';', '\n\n')}\n;;;;;\n`],
  ['a line that names the separator', `sep=;\n${sheet(';')}`],
  ['the unit in the title', sheet('\t').replaceAll(' TB', '').replace('Size', 'Size (TB)')],
  ['an empty first column', sheet('\t').replace(/^/gm, '\t')],
])('a sheet with %s gives the same design', (_, text) => expect(enter(text)).toEqual(enter(sheet('\t'))));

test.each([
  [sheet(';').replace('7.68 TB', '7,680 TB'), 'is ambiguous'],
  [sheet(';').replace('7.68 TB', '8'), 'Choose their unit'],
  [sheet(',').replace('7.68', '7,68'), 'Row 2 of the sheet has more values'],
  [sheet(';').replace('gfs02', 'gfs01'), 'is also used in row 1'],
  [sheet(';').replace('gfs02.dc.internal', ''), 'has no hostname'],
  [`Host\n${'a\n'.repeat(201)}`, 'at most 200 can be added'],
])('an unclear sheet gets one message: %#', (text, message) =>
  expect(enter(text).messages).toEqual([expect.stringContaining(message)]),
);

test('a guessed column waits for the user, and is not placed by its position', () => {
  const [pair, text] = [
    engine.fromTemplate('drbd-single-primary'),
    'Host\tVLAN 12\ndb1\t172.20.1.11\ndb2\t172.20.1.12',
  ];
  const needsReview = (pasted) =>
    planEntry(engine, pair, [{ text: pasted, start: { rowIndex: 0, columnIndex: 0 } }], sequentialIds(pair.elements))
      .reading.needsReview;
  expect([needsReview(text), needsReview(text.replace('VLAN 12', 'Client IP'))]).toEqual([true, false]);
  expect(rowsOf(enter(text, pair, { 'VLAN 12': 'network-replication' }).after)[1]).toMatch(
    /^db1\|db1\|192.0.2.31\|172.20.1.11/,
  );
  expect(enter(text, pair, { 'VLAN 12': 'note' }).after.elements['server-bob'].note).toBe('VLAN 12: 172.20.1.12');
});

test('a second sheet changes nothing that it repeats, and renames no real host', () => {
  const { after } = enter(sheet('\t'));
  expect(enter(sheet('\t'), after).after).toEqual(after);
  expect(rowsOf(enter('Host;Rack\nweb1;R1', after).after).slice(1, 8)).toEqual([
    ...rowsOf(after).slice(1, 7),
    'web1|web1|||/dev/vda||Zürich||R1|',
  ]);
});

test('the values decide what a disk column holds, and a bare IP column is the only network', () => {
  expect(rowsOf(enter('Host;IP address;Data disk\ndb1;172.20.1.11;2 TB').after)[1]).toBe(
    'db1|db1|172.20.1.11|/dev/vdb|/dev/vda|2 TB||||',
  );
});

const networksOf = (design) =>
  startEditor(design)
    .all('network')
    .map(({ purpose, cidr }) => `${purpose} ${cidr}`);
const addressesOf = (design) =>
  startEditor(design)
    .all('address')
    .map(({ serverId, ip }) => `${design.elements[serverId].hostName} ${ip}`);

test.each([
  ['Rechner;Adresse\nash;10.0.0.1\nelm;10.0.0.2', ['hostName', 'new client']],
  ['10.0.0.1,ash\n10.0.0.2,elm', ['new client', 'hostName']],
  ['Name,Cluster,Storage\nash,blue,2 TB\nelm,blue,2T', ['hostName', 'ignored', 'size']],
  ['Name,FQDN\nMail server,ash.example.org\nSpare box,elm.example.org', ['ignored', 'hostName']],
  ['VM,Host\nash,esx1\nelm,esx1\nyew,esx2', ['hostName', 'ignored']],
  ['Host,Gateway,DNS 1\nash,10.0.0.1,10.0.0.2\nelm,10.1.0.1,10.0.0.3', ['hostName', 'ignored', 'ignored']],
  [
    'Host,nameservers,Time\nash,10.0.0.1,10.0.0.8\nelm,10.0.0.2,10.0.0.9\nyew,10.0.0.3,10.0.0.9',
    ['hostName', 'ignored', 'ignored'],
  ],
  ['Host,Mgmt IP (eth0),OOB management\nash,10.0.0.1,10.9.0.1', ['hostName', 'new management', 'fence-address']],
  ['Host,Image,Total RAM (MB),OS disk (GB)\nash,Debian 12,4096,50', ['hostName', 'os', 'memory', 'ignored']],
])('columns are recognized by titles and values: %j', (text, targets) =>
  expect(enter(text)).toMatchObject({ targets, messages: [] }),
);

describe('subnets', () => {
  const text = 'Name,IP\nash,10.0.0.1\nelm,10.0.1.1\nyew,"10.0.0.2, 10.0.1.2, fe80::1"\noak,DHCP';

  test('each becomes a network, and no server gets an address that the sheet lacks', () => {
    const { after, messages } = enter(text);
    expect([messages, networksOf(after)]).toEqual([[], ['client 10.0.0.0/24', 'client 10.0.1.0/24']]);
    expect(addressesOf(after)).toEqual(['ash 10.0.0.1', 'elm 10.0.1.1', 'yew 10.0.0.2', 'yew 10.0.1.2']);
    expect(startEditor(after).all('server')[2].note).toBe('IP: fe80::1');
  });

  test('a later sheet uses these networks, and leaves them where they are', () => {
    const { after } = enter('Name,IP\nfir,10.0.1.9\nbox,10.7.0.1', enter(text).after);
    expect(networksOf(after)).toEqual(['client 10.0.0.0/24', 'client 10.0.1.0/24', 'client 10.7.0.0/24']);
    expect(addressesOf(after).slice(4)).toEqual(['fir 10.0.1.9', 'box 10.7.0.1']);
  });

  test('a column with the netmask makes them one', () =>
    expect(networksOf(enter('Name,IP,Mask\nash,10.0.0.1,255.255.252.0\nelm,10.0.1.1,/22').after)).toEqual([
      'client 10.0.0.0/22',
    ]));

  test('one for each site is a routed network', () => {
    const { after, messages } = enter('Name,Site,IP\nash,North,10.1.0.1\nelm,South,10.2.0.1');
    expect([messages, networksOf(after)]).toEqual([[], ['client 10.1.0.0/24']]);
    expect(
      startEditor(after)
        .all('subnet')
        .map(({ cidr }) => cidr),
    ).toEqual(['10.2.0.0/24']);
  });
});

test('rows can be left out, and totals and headings are by default', () => {
  const text = 'Name,Rack,IP\nWeb servers,,\nash,R1,10.0.0.1\nSpare box,R1,10.0.0.2\nName,Rack,IP\nTotal,2,';
  expect(enter(text).messages).toEqual([expect.stringContaining('"Spare box" is not a hostname')]);
  const { after, messages, remarks } = enter(text, undefined, {}, [4]);
  expect([messages, addressesOf(after), remarks]).toEqual([
    [],
    ['ash 10.0.0.1'],
    [expect.stringContaining('row 2, 5, 6')],
  ]);
});

test('the most common OS is the target, and any other is noted', () => {
  const { after } = enter('Name,OS,RAM\nash,Rocky Linux 9.4,16\nelm,RHEL9,32 GB\nyew,Windows Server 2022,');
  expect(after.targetOs).toBe('el-9');
  expect(
    startEditor(after)
      .all('server')
      .map(({ memory, note }) => note ?? memory / 2 ** 30),
  ).toEqual([16, 32, 'OS: Windows Server 2022']);
});

test('a BMC address stays with its server until a fence device takes it over', () => {
  const text = 'Name,IP,iLO,Data disk\nash,10.0.0.1,10.9.0.1,1 TB\nelm,10.0.0.2,ilo-elm.example.org,1 TB';
  let { after } = enter(text);
  const apply = (verdict) => (after = verdict.edit(after, sequentialIds(after.elements)));
  const copy = engine
    .duplicateVerdict(after, [startEditor(after).all('server')[0].id], 'beside')
    .edit(after, sequentialIds(after.elements));
  expect(
    new Set(
      startEditor(copy)
        .all('server')
        .map(({ bmcAddress }) => bmcAddress),
    ).size,
  ).toBe(3);
  const disks = startEditor(after)
    .all('disk')
    .filter(({ purpose }) => purpose === 'data');
  apply(engine.connectVerdict(after, disks[0].id, disks[1].id));
  const before = engine.analyze(after).index;
  apply(offeredGestures(after, 'drop').find(({ label }) => label === 'Mount r0/0 and export it over NFS'));
  expect(describeEdit(before, engine.analyze(after).index, { label: '' }).text).not.toContain('BMC');
  const editor = startEditor(after);
  expect(editor.all('fence-device').map(({ ip }) => ip)).toEqual(['10.9.0.1', 'ilo-elm.example.org']);
  expect(editor.all('server').filter((server) => 'bmcAddress' in server)).toEqual([]);
  expect(
    listExamples(engine, after).filter(({ elementId, field }) => elementId.startsWith('fence') && field === 'ip'),
  ).toEqual([]);
  expect(enter(text, after).after).toEqual(after);
});

test.each([
  ['[web]\nash\nelm', 'an INI file, such as an Ansible inventory'],
  ['all:\n  hosts:\n    ash:\n      ansible_host: 10.0.0.1', 'an Ansible inventory'],
  ['[{"name": "ash", "ip": "10.0.0.1"}]', 'JSON'],
  ['Host ash\n  HostName 10.0.0.1', 'an SSH configuration'],
  ['hosts:\n  - name: ash\n    ip: 10.0.0.1', 'YAML'],
  ['These are our servers, as of May.\nAsk the team before you use one.', 'text'],
])('text that is no table is named, and gives no rows: %j', (text, what) => {
  const { after, messages, targets } = enter(text);
  expect([after.elements, targets, messages]).toEqual([{}, undefined, [expect.stringContaining(`This is ${what}`)]]);
});

describe('a second list', () => {
  const first = () => enter('Name,IP\nash,10.0.0.1\nelm,10.0.1.1').after;

  test.each(['IP', 'Storage IP', 'Address'])('gives its servers no address besides their %s', (title) =>
    expect(addressesOf(enter(`Name,${title}\nfir,10.7.0.1`, first()).after).slice(2)).toEqual(['fir 10.7.0.1']),
  );

  test('names the address that a server has moved away from', () =>
    expect(enter('Name,IP\nash,10.0.1.9', first()).remarks).toEqual([expect.stringContaining('10.0.0.1 of ash')]));

  test('replaces an example host only if it also has a real one', () => {
    const editor = startEditor(first());
    editor.drop('server');
    const count = (text) => startEditor(enter(text, editor.design).after).all('server').length;
    expect([count('Name,Rack\nfir,R1'), count('Name,Rack\nash,R1\nfir,R1')]).toEqual([4, 3]);
  });
});

test.each([
  ['10.1.255.255', []],
  ['10.1.254.255', ['10.1.254.0/23']],
])('the broadcast address %s is the only fault of its list', (ip, proposals) => {
  const text = `Name,IP\nash,${ip.replace(/255$/, '1')}\nelm,${ip}`;
  expect(enter(text).messages).toEqual([expect.stringContaining(`${ip} is the broadcast address`)]);
  const plan = planEntry(engine, engine.newDesign(''), [{ text }], sequentialIds());
  expect(plan.proposals.map(({ cidr }) => cidr)).toEqual(proposals);
});

test.each(engine.templates.map(({ id }) => id))('the copied table of %s gives an empty design its servers', (id) => {
  const design = engine.fromTemplate(id);
  const { after, messages } = enter(printHostTable(hostTable(engine, design)));
  // The ports of an array are not servers.
  expect(messages).toEqual(id === 'san' ? Array(2).fill(expect.stringContaining('its row has no hostname')) : []);
  expect(addressesOf(after)).toEqual(expect.arrayContaining(addressesOf(design)));
  const subnetsOf = (one) => new Set(networksOf(one).map((text) => text.split(' ')[1]));
  expect(subnetsOf(after)).toEqual(subnetsOf(design));
});

const allOf = (design, type) => Object.values(design.elements).filter((one) => one.type === type);
const pathOf = ({ elements }, { siteId }) =>
  siteId ? `${pathOf({ elements }, elements[siteId])}/${elements[siteId].name}` : '';
const placesOf = (design) => allOf(design, 'server').map((one) => pathOf(design, one));

describe('locations', () => {
  test.each([
    ['drbd-two-sites', 'Host,Site\nash,Bern\nelm,Basel\nyew,Chur', ['/Bern', '/Basel', '/Chur']],
    ['drbd-two-sites', 'Host,Site\nash,South\nelm,East\nyew,West', ['/South', '/East', '/West']],
    ['drbd-two-sites', 'Host,Site,Rack\nash,A,R1\nelm,B,R1\nyew,C,R1', ['/A/R1', '/B/R1', '/C/R1']],
    ['drbd-tie-breaker', 'Host,Site,Room,Rack\nash,A,1,X\nelm,A,1,Y\nyew,A,2,X', ['/A/1/X', '/A/1/Y', '/A/2/X']],
    ['drbd-tie-breaker', 'Host,Site\nash,A\nelm,A\nyew,B', ['/A/Rack 1', '/A/Rack 2', '/B/Rack 3']],
  ])('of %s stay, with their views, for %j', (id, text, places) => {
    const design = designOf(id);
    const { after, messages } = enter(text, design);
    expect([messages, placesOf(after)]).toEqual([[], places]);
    expect(after.views).toEqual(design.views);
    expect(allOf(design, 'site').filter(({ id }) => !after.elements[id])).toEqual([]);
  });

  const { after: pair } = enter('Host,Site,Room,Rack\nash,Bern,Hall,R1\nelm,Bern,Hall,R1\nyew,Bern,Hall,R2');
  test.each([
    [
      'the only server of a rack renames it',
      { 2: ['rack', 'R9'] },
      ['/Bern/Hall/R1', '/Bern/Hall/R1', '/Bern/Hall/R9'],
      4,
    ],
    ['one of two servers moves', { 0: ['rack', 'R9'] }, ['/Bern/Hall/R9', '/Bern/Hall/R1', '/Bern/Hall/R2'], 5],
    ['a known name moves', { 2: ['rack', 'r1'] }, ['/Bern/Hall/R1', '/Bern/Hall/R1', '/Bern/Hall/R1'], 3],
    ['a rack follows its only server', { 2: ['site', 'Chur'] }, ['/Bern/Hall/R1', '/Bern/Hall/R1', '/Chur/Hall/R2'], 6],
    ['an empty name leaves a room', { 2: ['room', ''] }, ['/Bern/Hall/R1', '/Bern/Hall/R1', '/Bern/R2'], 4],
  ])('typed: %s', (_what, typed, places, count) => {
    const servers = allOf(pair, 'server');
    const changes = new Map(Object.entries(typed).map(([at, [scale, name]]) => [`${servers[at].id} ${scale} `, name]));
    const newId = sequentialIds(pair.elements);
    const after = planEntry(engine, pair, [changes], newId).edit(pair, newId);
    expect([placesOf(after), allOf(after, 'site').length]).toEqual([places, count]);
    expect(allOf(pair, 'site').filter(({ id }) => after.elements[id])).toHaveLength(Math.min(count, 4));
  });

  test('a composed and a decomposed accent are one name', () => {
    const { after } = enter('Host,Site\nash,Z\u00fcrich\nelm,Zu\u0308rich');
    expect(allOf(after, 'site').map(({ name }) => name)).toEqual(['Z\u00fcrich']);
  });
});

test.each([
  ['drbd-single-primary', 'Storage IP', 'network-replication'],
  ['drbd-two-sites', 'Backend IP', 'network-replication'],
  ['ha-nfs', 'Storage IP', 'network-storage'],
  ['glusterfs', 'Replication IP', 'network-storage'],
])('in %s, the column “%s” fills the network of the storage', (id, title, networkId) => {
  const design = designOf(id);
  const rows = allOf(design, 'address')
    .filter((one) => one.networkId === networkId)
    .map(({ serverId }, at) => `${design.elements[serverId].hostName},172.20.2.${at + 101}`);
  const { after, messages } = enter([`Host,${title}`, ...rows].join('\n'), design);
  expect([messages, after.elements[networkId].cidr]).toEqual([[], '172.20.2.0/24']);
  expect(allOf(after, 'network')).toHaveLength(allOf(design, 'network').length);
});

test('a storage column is a network of its own beside a replication column', () => {
  const text = 'Host,Storage IP,DRBD IP\nash,172.20.1.1,172.20.2.1\nelm,172.20.1.2,172.20.2.2';
  expect(enter(text, designOf('drbd-single-primary')).targets).toEqual([
    'hostName',
    'new storage',
    'network-replication',
  ]);
});

test('sizes without a unit wait for one', () => {
  const text = 'Host,IP,Disk size,SSD count\nash,10.0.0.1,500,2\nelm,10.0.0.2,2 TB,2';
  expect(enter(text).messages).toEqual([expect.stringContaining('“Disk size” has numbers without a unit')]);
  const { after } = enter(text, undefined, { [unitChoiceOf('Disk size')]: 'GB' });
  expect(allOf(after, 'disk').flatMap(({ purpose, size }) => (purpose === 'data' ? size : []))).toEqual([500e9, 2e12]);
  expect(enter(text, undefined, { 'Disk size': 'ignored' }).messages).toEqual([]);
});

describe('a row', () => {
  const read = (title, cells) => enter(`Host,IP,${title}\nash,10.0.0.1,${cells[0]}\nelm,10.0.0.2,${cells[1]}`);

  test.each([
    ['Type', 'Server', 'Switch'],
    ['Device type', '', 'Rack PDU'],
    ['Type,OS', 'Server,Debian 12', 'NAS,Debian 12'],
    ['Category', 'Server', 'Storage'],
    ['Role,OS', 'Database,Debian 12', 'Leaf switch,Cumulus Linux'],
    ['OS', 'Debian 12', 'ONTAP 9'],
    ['Model', 'PowerEdge R650', 'Catalyst 9300'],
    ['Description', 'Behind switch', 'Core switch'],
  ])('is no server under %s, beside %s, with %s', (title, ...cells) => {
    const { after, remarks } = read(title, cells);
    expect(addressesOf(after)).toEqual(['ash 10.0.0.1']);
    expect(remarks).toContainEqual(expect.stringContaining('not servers: elm (row 3'));
  });

  test.each([
    ['Role,OS', 'Firewall,Debian 12', 'NAS,Rocky Linux 9'],
    ['Storage type', 'SAN', 'NAS'],
    ['Node type', 'Storage', 'Arbiter'],
    ['Switch', 'sw1', 'Core switch'],
  ])('is a server under %s, with %s or %s', (title, ...cells) => {
    expect(addressesOf(read(title, cells).after)).toHaveLength(2);
  });

  test('is no server below the heading “Switches”, or with the name of a PDU', () => {
    const text = 'Host,Rack,IP\nSwitches,,\ncore1,R1,10.0.0.2\nServers,,\nash,R1,10.0.0.1\npdu-a,R1,10.0.0.3';
    expect(addressesOf(enter(text).after)).toEqual(['ash 10.0.0.1']);
  });

  test('updates the filer that it names', () => {
    const { after } = enter('Host,Type,Storage IP\nnas1,NAS,10.10.1.77', designOf('nas'));
    expect([after.elements['filer-nas1'].ip, allOf(after, 'server').length]).toEqual(['10.10.1.77', 2]);
  });
});
