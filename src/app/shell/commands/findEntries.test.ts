import { expect, test } from 'vitest';
import { findEntries, type ListEntry } from './findEntries.ts';

function entry(group: string, label: string, words?: string): ListEntry {
  return { group, id: label, label, words, run: () => undefined };
}

const ENTRIES = [
  entry('Edit', 'Paste', 'clipboard elements DOT'),
  entry('Edit', 'Clear selection'),
  entry('File', 'Open a file…'),
  entry('File', 'Paste DOT or a design…'),
];

const found = (search: string): string[] =>
  findEntries(ENTRIES, search).flatMap(({ heading, entries }) => [
    heading,
    ...entries.map(({ label }) => `- ${label}`),
  ]);

test('an empty query keeps the given order', () => {
  expect(found(' ')).toEqual([
    'Edit',
    '- Paste',
    '- Clear selection',
    'File',
    '- Open a file…',
    '- Paste DOT or a design…',
  ]);
});

test('the best entry is the first of all, whatever its heading', () => {
  expect(found('paste dot')).toEqual(['File', '- Paste DOT or a design…', 'Edit', '- Paste']);
  expect(found('paste')).toEqual(['Edit', '- Paste', 'File', '- Paste DOT or a design…']);
});

test('a command that replaces the open design ranks below one that acts on it', () => {
  const entries = [
    { ...entry('Start from', 'DRBD, single-primary'), isMinor: true },
    entry('Add', 'Add DRBD resource', 'Replication'),
  ];
  expect(findEntries(entries, 'drbd').map(({ heading }) => heading)).toEqual(['Add', 'Start from']);
});

test('a template matched by name ranks above one matched only by its description', () => {
  const entries = [
    { ...entry('Start from', 'SAN with two fabrics'), isReplacing: true },
    { ...entry('Add', 'Add SAN array'), words: 'Shared storage An array with two controllers' },
  ];
  expect(findEntries(entries, 'san with two').map(({ heading }) => heading)).toEqual(['Start from', 'Add']);
});

test('of very many entries the first are shown, and the others are counted', () => {
  const disks = Array.from({ length: 500 }, (_, at) => entry('Elements', `Data Disk ${at}`));
  expect(findEntries(disks, 'data')).toMatchObject([{ more: 460 }]);
  expect(findEntries(disks, 'disk 499')).toMatchObject([{ entries: [{ label: 'Data Disk 499' }], more: 0 }]);
});

test('an element that is named with its type goes before what can be done with it', () => {
  const entries = [
    entry('Cluster Cluster 1', 'Add a quorum device and its server for Cluster 1'),
    { ...entry('Elements', 'Cluster 1'), name: 'Cluster 1', detail: 'Cluster' },
  ];
  for (const search of ['cluster 1', 'Cluster 1 cluster'])
    expect(findEntries(entries, search)[0]?.entries).toMatchObject([{ label: 'Cluster 1' }]);
});

test('the beginning of the type is enough, also where the label says more than the name', () => {
  const entries = [
    entry('DRBD resource kolab', 'Add a tiebreaker to kolab and switch to DRBD 9'),
    { ...entry('Elements', 'kolab (alice)'), name: 'kolab', detail: 'DRBD resource' },
  ];
  const first = (search: string) => findEntries(entries, search)[0]?.heading;
  expect(['kolab d', 'kolab drbd', 'Kolab DRBD resource'].map(first)).toEqual(['Elements', 'Elements', 'Elements']);
  expect(first('kolab tie')).toBe('DRBD resource kolab');
});
