import { describe, expect, test } from 'vitest';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import type { Design } from '#core/model/design.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { engine } from '#engine/engine.ts';
import { listExamples } from '#engine/listExamples.ts';
import { productionExamples } from '#templates/production/index.ts';
import { wizards } from '#templates/wizards/index.ts';
import { wizardVerdict } from '#templates/wizards/wizard.ts';
import { completed, importedCluster } from '#tests/import/runningCluster.ts';
import { startEditor } from '#tests/support/editor.ts';
import { describePlace, hostTable } from './hostTable.ts';
import { planEntry } from './planEntry.ts';
import { printHostTable } from './printHostTable.ts';

const pair = engine.fromTemplate('drbd-single-primary')!;

const designs: [string, Design][] = [
  ...[...engine.templates, ...productionExamples].map((template): [string, Design] => [
    template.id,
    engine.startFrom(template),
  ]),
  ...wizards.map((wizard): [string, Design] => {
    const blank = engine.newDesign(wizard.title);
    const verdict = wizardVerdict(engine, blank, { wizard, values: {} });
    if (!verdict.ok) throw new Error(verdict.why);
    let count = 0;
    return [`wizard ${wizard.id}`, verdict.edit(blank, (type) => `${type}-w${(count += 1)}`)];
  }),
];

function paste(design: Design, text: string, rowIndex = 0, columnIndex = 0) {
  const plan = planEntry(engine, design, [{ text, start: { rowIndex, columnIndex } }], sequentialIds(design.elements));
  const { unplaced } = plan;
  return {
    after: plan.edit(design, sequentialIds(plan.design.elements)),
    errors: [
      ...plan.problems.map(({ cell, message }) => `${describePlace(cell)}: ${message}`),
      ...unplaced.map(({ message }) => message),
    ],
    proposals: plan.proposals.map(({ cidr }) => cidr),
    followed: plan.followed.map(({ row }) => row.title),
  };
}

function column(design: Design, title: string): string[] {
  return hostTable(engine, design).cells.flatMap((cell) => (cell.column.title === title ? [cell.value] : []));
}

const ruleIds = (design: Design): string[] =>
  engine
    .analyze(design)
    .findings.map(({ ruleId }) => ruleId)
    .toSorted();
const exampleCells = (design: Design) => {
  const examples = listExamples(engine, design);
  return hostTable(engine, design).cells.filter((cell) =>
    examples.some(({ elementId, field }) => cell.elementId === elementId && cell.field === field),
  );
};
const examplesIn = (design: Design): string[] => exampleCells(design).map(({ value }) => value);
/** The design as an earlier release stored it. */
const withoutOrigins = (design: Design): Design =>
  JSON.parse(JSON.stringify(design, (key, value) => (key === 'valueOrigins' ? undefined : value)));

test('the table has a row per server and virtual IP, and a column per network', () => {
  expect(
    printHostTable(hostTable(engine, pair))
      .split('\n')
      .map((line) => line.replaceAll('\t', '|')),
  ).toEqual([
    'Element|Hostname|client network|replication network|ring network|Fence address|Data disk|OS disk|Data size|Site|Room|Rack|Memory',
    'alice|alice|192.0.2.31|10.1.1.31|10.2.1.31|10.3.1.31|/dev/vg0/kolab|/dev/sda|500 GiB||||',
    'bob|bob|192.0.2.32|10.1.1.32|10.2.1.32|10.3.1.32|/dev/vg0/kolab|/dev/sda|500 GiB||||',
    'Virtual IP for /srv/kolab||192.0.2.10||||||||||',
    'Subnet||192.0.2.0/24|10.1.1.0/24|10.2.1.0/24||||||||',
    '',
  ]);
});

describe.each(designs)('%s', (_, design) => {
  const table = hostTable(engine, design);

  test('every IP address has a cell, and every deployed value is listed as an example', () => {
    const texts = Object.values(design.elements).flatMap((element) => Object.values(element).flat());
    const addresses = texts.filter((text) => typeof text === 'string' && isIpAddress(text));
    expect(table.cells.map(({ value }) => value)).toEqual(expect.arrayContaining(addresses));
    const deployed = table.cells
      .filter(({ column }) => !['os-disk', 'site', 'room', 'rack', 'memory'].includes(column.key))
      .map(({ key }) => key);
    expect(exampleCells(design).map(({ key }) => key)).toEqual(deployed);
    // Without a recorded origin, a size does not show whether it was chosen.
    const isText = (key) => !key.includes(' size ');
    expect(
      exampleCells(withoutOrigins(design))
        .map(({ key }) => key)
        .filter(isText),
    ).toEqual(deployed.filter(isText));
  });

  test('pasting the copied table changes nothing', () => {
    const { after, errors } = paste(design, printHostTable(table));
    expect(errors).toEqual([]);
    expect(after).toBe(design);
  });

  test('one paste replaces every example value and leaves the findings as they are', () => {
    const own = (value: string, field: string): string => {
      if (['site', 'room', 'rack', 'memory'].includes(field)) return value;
      if (field === 'size') return value.replace(/^\d+/, (digits) => String(3 * Number(digits)));
      if (/^\d+\.\d+\./.test(value)) return value.replace(/^\d+/, (first) => String(Number(first) + 1));
      if (value.startsWith('/dev/')) return `${value}-x`;
      if (value.startsWith('iqn.')) return value.replace('org.example', 'com.acme');
      return field === 'hostName' ? `x-${value}` : value.replace(/^(.{6})../, '$1ab');
    };
    const changes = new Map(table.cells.map(({ key, value, field }) => [key, own(value, field)]));
    const { after, errors } = paste(design, printHostTable(table, changes));
    expect(errors).toEqual([]);
    expect(hostTable(engine, after).cells.map(({ value }) => value)).toEqual([...changes.values()]);
    expect(examplesIn(after)).toEqual([]);
    expect(ruleIds(after)).toEqual(ruleIds(design));
  });
});

describe('pasting', () => {
  const rows = 'db1\t172.20.1.11\t172.20.2.11\r\n"db2"\t 172.20.1.12 \t172.20.2.12\r\n';

  test.each([
    ['no header', rows],
    ['a header', `Host name\tClient IP\treplication\r\n${rows}`],
    ['common synonyms as titles', `Machine\tLAN\tDRBD link\r\n${rows}`],
    ['reordered columns', 'replication\tServer\tclient\n172.20.2.11\tdb1\t172.20.1.11\n172.20.2.12\tdb2\t172.20.1.12'],
  ])('hosts in other subnets move the subnets and the virtual IP: %s', (_, text) => {
    const { after, errors, followed } = paste(pair, text);
    expect(errors).toEqual([]);
    expect(column(after, 'Hostname')).toEqual(['db1', 'db2']);
    expect(column(after, 'client network')).toEqual(['172.20.1.11', '172.20.1.12', '172.20.1.10', '172.20.1.0/24']);
    expect(column(after, 'replication network')).toEqual(['172.20.2.11', '172.20.2.12', '172.20.2.0/24']);
    expect(followed).toEqual(['Virtual IP for /srv/kolab', 'Subnet', 'Subnet']);
    expect(
      Object.values(after.elements)
        .map(({ name }) => name)
        .join(),
    ).not.toMatch(/alice|bob/);
    expect(ruleIds(after)).toEqual(ruleIds(pair));
  });

  test('rows with a header are matched by existing hostnames', () => {
    const { after } = paste(pair, 'Host\tIPMI\nbob\t172.20.9.2\nalice\tbmc1.acme.com');
    expect(column(after, 'Fence address')).toEqual(['bmc1.acme.com', '172.20.9.2']);
  });

  test('a hostname that is also a column title is not taken for a header', () => {
    expect(column(paste(pair, 'client\nweb').after, 'Hostname')).toEqual(['client', 'web']);
    expect(column(paste(pair, 'Hostname\ndb1\ndb2').after, 'Hostname')).toEqual(['db1', 'db2']);
  });

  test('the address of a surplus host does not replace the virtual IP', () => {
    const { after, errors } = paste(pair, `${rows}db3\t172.20.1.13\t172.20.2.13`);
    expect(errors).toEqual([]);
    expect(column(after, 'client network')).toEqual([
      '172.20.1.11',
      '172.20.1.12',
      '172.20.1.13',
      '172.20.1.10',
      '172.20.1.0/24',
    ]);
    expect(column(after, 'Fence address'), 'db3 joins the cluster of db1 and db2').toHaveLength(3);
  });

  test('surplus hosts do not replace the filer', () => {
    const nas = engine.fromTemplate('nas')!;
    const { after, errors } = paste(
      nas,
      ['Host\tstorage', ...[1, 2, 3, 4].map((n) => `app${n}\t10.10.1.${n}`)].join('\n'),
    );
    expect(errors).toEqual([]);
    expect(column(after, 'Hostname')).toEqual(['app1', 'app2', 'app3', 'app4', 'nas1']);
  });

  test('values can be swapped', () => {
    const { after, errors } = paste(pair, '10.2.1.0/24\t10.1.1.0/24', 3, 2);
    expect(errors).toEqual([]);
    expect(column(after, 'replication network')).toEqual(['10.2.1.31', '10.2.1.32', '10.2.1.0/24']);
    expect(column(after, 'ring network')).toEqual(['10.1.1.31', '10.1.1.32', '10.1.1.0/24']);
    expect(column(paste(pair, 'bob\nalice').after, 'Hostname')).toEqual(['bob', 'alice']);
  });

  test.each(['30', '255.255.255.252'])('an address with /%s sets the subnet', (suffix) => {
    const { after, errors } = paste(pair, `172.20.2.5/${suffix}`, 0, 2);
    expect(errors).toEqual([]);
    expect(column(after, 'replication network')).toEqual(['172.20.2.5', '172.20.2.6', '172.20.2.4/30']);
  });

  test('a renumbered virtual IP avoids the pasted addresses', () => {
    const { after } = paste(pair, '172.20.1.10\n172.20.1.11', 0, 1);
    expect(column(after, 'client network')).toEqual(['172.20.1.10', '172.20.1.11', '172.20.1.2', '172.20.1.0/24']);
  });

  test.each([
    ['one host only', '172.20.1.11', ['172.20.1.0/24']],
    ['hosts that need a larger subnet', '172.20.0.11\n172.20.1.12', ['172.20.0.0/23']],
    ['unrelated addresses', '172.20.0.11\n192.168.1.12', []],
  ])('a subnet is not changed without confirmation for %s', (_, text, expected) => {
    const { errors, proposals } = paste(pair, text, 0, 1);
    expect(errors[0]).toMatch(
      /^Row 1 \(alice\), column client network: 172\.20\.\d\.11 is outside the subnet 192\.0\.2\.0\/24\.$/,
    );
    expect(proposals).toEqual(expected);
  });

  test.each([
    ['db1\t192.0.2.300', 0, 0, 'Row 1 (alice), column client network: "192.0.2.300" is not an IP address.'],
    ['db_2', 1, 0, 'Row 2 (bob), column Hostname: "db_2" is not a hostname (letters, digits, inner hyphens and dots).'],
    ['Alice', 1, 0, 'Row 2 (bob), column Hostname: Alice is also used in row 1 (alice), column Hostname.'],
    [
      '192.0.2.255',
      0,
      1,
      'Row 1 (alice), column client network: 192.0.2.255 is the broadcast address of 192.0.2.0/24.',
    ],
    ['sdb', 0, 5, 'Row 1 (alice), column Data disk: "sdb" is not a device path under /dev.'],
    [
      '172.20.1.0/30',
      3,
      1,
      'Row 3 (Virtual IP for /srv/kolab), column client network: 172.20.1.0/30 has no free address to replace 192.0.2.10. Enter a larger subnet.',
    ],
    [
      '10.1.1.1\n10.1.1.2\n10.1.1.3',
      0,
      2,
      'Row 3 of the sheet, column 1: "10.1.1.3" has no cell, because row 3 (Virtual IP for /srv/kolab) has no value in column replication network.',
    ],
    ['8 GiB\tx', 0, 11, 'Row 1 of the sheet, column 2: "x" has no cell, because it is beyond the last column.'],
    ['\nx', 3, 1, 'Row 2 of the sheet, column 1: "x" has no cell, because the table ends at row 4.'],
  ])('%j is reported with its place and cause', (text, rowIndex, columnIndex, error) => {
    expect(paste(pair, text, rowIndex, columnIndex).errors).toEqual([error]);
  });

  test('a value that the design file cannot hold is refused', () => {
    const name = Array.from({ length: 3 }, () => 'a'.repeat(50)).join('.');
    expect(paste(pair, name, 0, 4).errors).toEqual([expect.stringContaining('is too long')]);
  });
});

describe('example values', () => {
  test.each([
    ['', ['172.20.8.10', '172.20.8.0/24']],
    ['/24', ['172.20.8.10']],
  ])('what follows pasted addresses stays marked (prefix "%s")', (prefix, marked) => {
    const { after } = paste(pair, `db1\t172.20.8.21${prefix}\ndb2\t172.20.8.22${prefix}`);
    expect(examplesIn(after).filter((value) => /^172|^db/.test(value))).toEqual(marked);
  });

  test('addresses and devices remain after the hosts and subnets are changed in the inspector', () => {
    const editor = startEditor(pair);
    for (const [at, name] of ['client', 'replication', 'ring'].entries())
      editor.fill(name, 'cidr', `172.20.${at}.0/24`);
    // These are hostnames of other templates.
    editor.fill('alice', 'hostName', 'kolab1');
    editor.fill('bob', 'hostName', 'kolab2');
    expect(examplesIn(editor.design).filter((value) => value.startsWith('172.20.'))).toHaveLength(7);
    expect(examplesIn(withoutOrigins(editor.design))).toEqual([
      '10.3.1.31',
      '/dev/vg0/kolab',
      '500 GiB',
      '10.3.1.32',
      '/dev/vg0/kolab',
      '500 GiB',
    ]);
  });

  test('the address that an SBD device no longer uses is not listed', () => {
    const editor = startEditor(pair);
    for (const { name } of editor.all('fence-device')) editor.fill(name, 'agent', 'fence_sbd');
    expect(examplesIn(editor.design)).not.toContain('10.3.1.31');
  });
});

test('an imported value is never an example, and an unknown one is marked until it is entered', () => {
  const design = importedCluster({ 'r0.res': [['/dev/vg0/r0', '/dev/sdb']] });
  const table = hostTable(engine, design);
  expect(table.cells.map(({ value }) => value)).toContain('/dev/sdb');
  expect(listExamples(engine, design)).toEqual([]);
  const unknown = (one: typeof design) => hostTable(engine, one).cells.filter(({ imported }) => imported === 'unknown');
  expect(unknown(design).map(({ field }) => field)).toEqual(['ip', 'ip', 'cidr', 'cidr']);
  expect(unknown(completed(design))).toEqual([]);
});

test('a cell is refused for any conflict of claims, also with an element outside the table', () => {
  const san = engine.fromTemplate('san')!;
  expect(paste(san, 'Host\tOS disk\nkolab1\t/dev/vg_kolab/root').errors).toEqual([
    expect.stringContaining('conflicts with the volume group vg_kolab, which is used by LUN 0.'),
  ]);
  const crossLink = engine.fromTemplate('drbd-cross-link')!;
  expect(paste(crossLink, 'Data disk\tData disk 2\n/dev/sdb\t/dev/sdb1').errors).toHaveLength(2);
});

test.each(['drbd-single-primary', 'san', 'nas', 'glusterfs'])(
  'a duplicate in any column of %s is named as typed',
  (id) => {
    const design = engine.fromTemplate(id)!;
    const { cells } = hostTable(engine, design);
    const servers = cells
      .filter(({ field, elementId }) => field === 'hostName' && elementId.startsWith('server'))
      .slice(-2);
    const errors = cells
      .filter(({ rowIndex, field }) => rowIndex === servers[0].rowIndex && field !== 'hostName')
      .flatMap(({ column, value }) => paste(design, `Host\t${column.title}\n${servers[1].value}\t${value}`).errors);
    expect(errors.length).toBeGreaterThan(2);
    expect(errors.filter((error) => !error.includes(' is also used in row '))).toEqual([]);
  },
);
