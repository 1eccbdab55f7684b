import { expect, test } from 'vitest';
import { matchWords, rankEntry } from './matchWords.ts';

test('the beginning of a text fits better than its middle, and scattered words fit least', () => {
  const fits = ['data', 'disk', 'alice data'].map((search) => matchWords('Data Disk (alice)', search));
  expect(fits).toEqual([1, 0.8, 0.5]);
});

test('letters that are merely scattered do not fit', () => {
  expect(matchWords('DRBD, single-primary', 'big')).toBe(0);
});

test('destructive entries match only by word prefix', () => {
  const fits = (search: string): boolean => rankEntry(['Delete selection', 'Del'], search, true) > 0;
  expect(['del', 'selection', 'delete sel', 'sel del'].filter(fits)).toHaveLength(4);
  expect(['let', 'election', 'delete let'].filter(fits)).toEqual([]);
});

test('a match in the label ranks above a match in the search terms', () => {
  const found = rankEntry(['Insert a deployment…', '', 'template stamp add DRBD cluster'], 'drbd');
  expect(rankEntry(['Add DRBD resource', ''], 'drbd')).toBeGreaterThan(found);
  expect(found).toBeGreaterThan(0);
});

test('an element with exactly the searched name comes before an action that begins with it', () => {
  const action = rankEntry(['Kolab on its own address', ''], 'kolab');
  expect(rankEntry(['Kolab (cluster)', 'Service', 'Kolab'], ' kolab')).toBeGreaterThan(action);
  expect(action).toBeGreaterThan(0);
});

test('a synonym in the label ranks below the typed word there, and above the typed word in the search terms', () => {
  const entries = [['Node 1'], ['Server'], ['NFS server'], ['Fence device', 'Powers off a node'], ['Rack', 'Servers']];
  const ranks = entries.map((words) => rankEntry(words, 'node'));
  expect(ranks).toEqual([...new Set(ranks)].toSorted((a, b) => b - a));
  expect(ranks).not.toContain(0);
});

test.each([
  ['GFS', 'GlusterFS', true],
  ['GFS', 'GFS2', true],
  ['GFS2', 'GlusterFS', false],
  ['GlusterFS', 'GFS2', false],
  ['master', 'Unpromoted', false],
  ['Graphviz', 'anecdote', false],
  ['add nodes', 'Add Server', true],
  ['remove nodes', 'Add Server', false],
])('"%s" matches "%s": %s', (search, text, isMatch) => {
  expect(matchWords(text, search) > 0).toBe(isMatch);
});
