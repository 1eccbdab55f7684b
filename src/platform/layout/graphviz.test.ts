import { expect, test } from 'vitest';
import { rankGraph } from './graphviz.ts';

test('a graph is ranked, and ordered so that no edges cross', async () => {
  const { value } = await rankGraph('digraph{splines=none;nslimit=0;0;1;2;3;4;0->3;1->2;2->4;3->4}');
  expect([
    [[0, 1], [3, 2], [4]],
    [[1, 0], [2, 3], [4]],
  ]).toContainEqual(value);
});

test.each([
  ['a syntax error', 'digraph { a -> '],
  [
    'frames nested too deeply',
    `digraph { ${Array.from({ length: 450 }, (_, at) => `subgraph cluster_${at} {`).join('')} a ${'}'.repeat(450)} }`,
  ],
])('a graph with %s is reported, and the next ranking is correct', async (_what, dot) => {
  expect(await rankGraph(dot)).toEqual({ ok: false, error: expect.stringContaining('Diagram layout failed.') });
  expect(await rankGraph('digraph{1->0}')).toEqual({ ok: true, value: [[1], [0]] });
});
