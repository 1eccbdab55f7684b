import { expect, test } from 'vitest';
import { cutSetRows } from '../../src/formats/resilience/cutSetRows.ts';

test('each cut set is listed once, under the component that is in the most sets', () => {
  const cutSets = ['n', 'ab', 'ca', 'ad', 'bc'].map((ids) => ({
    elementIds: ids.split(''),
    status: ids === 'ad' ? ('split-brain' as const) : ('unavailable' as const),
    dependsOnOrder: ids === 'ca',
  }));
  expect(cutSetRows(cutSets, (id) => id)).toEqual([
    ['n', 'by itself', 'unavailable'],
    ['a', 'b; c*', 'unavailable'],
    ['a', 'd', 'split brain'],
    ['b', 'c', 'unavailable'],
  ]);
});
