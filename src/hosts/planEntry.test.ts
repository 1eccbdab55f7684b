import { expect, test } from 'vitest';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { engine } from '#engine/engine.ts';
import { startEditor } from '#tests/support/editor.ts';
import { hostTable } from './hostTable.ts';
import { planEntry } from './planEntry.ts';
import { printHostTable } from './printHostTable.ts';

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

function enter(text, design = engine.newDesign(''), choices = {}) {
  const newId = sequentialIds(design.elements);
  const plan = planEntry(engine, design, [{ text, choices: new Map(Object.entries(choices)) }], newId);
  const messages = [...plan.problems.map(({ message }) => message), ...plan.unplaced];
  return {
    after: plan.edit(design, newId),
    messages,
    asked: plan.unknown.flatMap(({ title, choice }) => (choice ? [] : title)),
  };
}

const rowsOf = (design) => printHostTable(hostTable(engine, design)).replaceAll('\t', '|').split('\n');

test('a sheet starts a design, and a volume then spreads each set over the racks', () => {
  let editor = startEditor(enter(sheet('\t')).after);
  expect(rowsOf(editor.design).slice(6, 8)).toEqual([
    'gfs06.dc.internal|gfs06.dc.internal|172.20.12.76|/dev/sdb|/dev/vda|7.68 TB|Zürich|R3',
    'Subnet||172.20.12.64/26|||||',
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
  expect(editor.errors()).toEqual([expect.stringMatching(/^gluster\/open-to-all: gv0 has no clients/)]);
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
  [sheet(';').replace('7.68 TB', '8'), 'Include a unit'],
  [sheet(',').replace('7.68', '7,68'), 'row 2 has more values'],
  [sheet(';').replace('gfs02', 'gfs01'), 'is also used in row 1'],
  [sheet(';').replace('gfs02.dc.internal', ''), 'has no hostname'],
  [`Host\n${'a\n'.repeat(201)}`, 'at most 200'],
])('an unclear sheet gets one message: %#', (text, message) =>
  expect(enter(text).messages).toEqual([expect.stringContaining(message)]),
);

test('an unknown column is asked for once, and is not placed by its position', () => {
  const [pair, text] = [
    engine.fromTemplate('drbd-single-primary'),
    'Host\tVLAN 12\ndb1\t172.20.1.11\ndb2\t172.20.1.12',
  ];
  expect(enter(text, pair)).toEqual({ after: pair, messages: [], asked: ['VLAN 12'] });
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
    'web1|web1|||/dev/vda||Zürich|R1',
  ]);
});

test('the values decide what a disk column holds, and a bare IP column is the only network', () => {
  expect(rowsOf(enter('Host;IP address;Data disk\ndb1;172.20.1.11;2 TB').after)[1]).toBe(
    'db1|db1|172.20.1.11|/dev/vdb|/dev/vda|2 TB||',
  );
});
