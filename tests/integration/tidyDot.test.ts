import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import type { Design } from '../../src/core/model/design.ts';
import { printDiagramDot } from '../../src/diagram/dot/printDiagramDot.ts';
import { loadGraphviz } from '../../src/platform/layout/graphviz.ts';
import { templateNamed, TEMPLATES } from '../diagrams/drawingOf.ts';
import {
  aspectOf,
  collisionsOf,
  disorderOf,
  PICTURES,
  pointsOf,
  type Graph,
  type Operation,
  type Point,
} from '../diagrams/graphvizGeometry.ts';
import { exportDot, hiding } from '../diagrams/importedDot.ts';
import { threeReplicaDesign } from '../support/drbdVariants.ts';

type Segment = readonly [Point, Point];

/** A Bézier curve as short straight pieces. */
function segmentsOf(curve: readonly Point[]): Segment[] {
  const points = pointsOf(curve, 8);
  return points.slice(1).map((point, at) => [points[at]!, point]);
}

function crosses([a, b]: Segment, [c, d]: Segment): boolean {
  const side = (p: Point, q: Point, r: Point): number => (q[0] - p[0]) * (r[1] - p[1]) - (q[1] - p[1]) * (r[0] - p[0]);
  return side(a, b, c) * side(a, b, d) < 0 && side(c, d, a) * side(c, d, b) < 0;
}

/** The diagonals of a text without the blank before it. A line through the text crosses one of them. */
function diagonalsOf({ pt: [x, y] = [0, 0], width = 0, align }: Operation): Segment[] {
  const left = align === 'l' ? x : x - width / 2;
  const [start, end] = [left + 4, left + width];
  return [
    [
      [start, y - 1],
      [end, y + 8],
    ],
    [
      [start, y + 8],
      [end, y - 1],
    ],
  ];
}

function defectsOf({ objects = [], edges = [] }: Graph): string[] {
  const lines = edges.map((edge) => ({
    name: `${edge.tail} -> ${edge.head} ${edge.tailport ?? ''}`,
    segments: segmentsOf(edge._draw_?.find(({ op }) => op === 'b')?.points ?? []),
    texts: [...(edge._ldraw_ ?? []), ...(edge._tldraw_ ?? [])].filter(({ op }) => op === 'T'),
    isBetweenRows: edge.tailport?.endsWith(':e') === true,
    isNetwork:
      edge.tailport?.startsWith('fact') === true ||
      [edge.tail, edge.head].some((at) => objects[at]?.class === 'network'),
  }));
  const meet = (some: readonly Segment[], others: readonly Segment[]): boolean =>
    some.some((one) => others.some((other) => crosses(one, other)));
  return lines.flatMap((line) => {
    const ys = line.segments.flat().map(([, y]) => y);
    return [
      ...(line.isBetweenRows && Math.max(...ys) - Math.min(...ys) > 2 ? [`${line.name} sags`] : []),
      ...lines
        .filter((other) => other !== line && line.isNetwork && other.isNetwork && meet(line.segments, other.segments))
        .map((other) => `${line.name} crosses ${other.name}`),
      ...line.texts
        .filter((text) => lines.some((other) => meet(diagonalsOf(text), other.segments)))
        .map(({ text }) => `"${text}" is on a line`),
    ];
  });
}

const DESIGNS: readonly (readonly [string, Design])[] = [
  ...TEMPLATES,
  ...TEMPLATES.map(([id, design]) => [`${id} with everything shown`, hiding(design, [])] as const),
  ['a pair without addresses', hiding(templateNamed('postgresql-drbd'), ['addresses'])],
  ['three replicas', hiding(threeReplicaDesign(), [])],
];

describe.each<[string, (dot: string) => Promise<string> | string]>([
  ['the installed dot', (input) => spawnSync('dot', ['-Tjson'], { input, encoding: 'utf8', timeout: 60_000 }).stdout],
  ['the bundled Graphviz', async (dot) => (await loadGraphviz()).layout(dot, 'json', 'dot')],
])('%s', (_which, layOut) => {
  test.each(DESIGNS)(
    'draws %s without sagging or crossing network lines, and no label on a line',
    async (_id, design) => {
      // Newer versions write control characters into the style of a dashed table.
      const json = (await layOut(exportDot(design, 'workbench'))).replace(/\p{Cc}/gu, ' ');
      expect(defectsOf(JSON.parse(json) as Graph)).toEqual([]);
    },
  );
});

test.each(PICTURES)(
  'the installed dot draws %s in the docs style in order and without collisions',
  (_name, diagramOf) => {
    const diagram = diagramOf();
    const input = printDiagramDot(diagram, { style: 'docs', theme: 'light' });
    const { stdout, stderr } = spawnSync('dot', ['-Tjson'], { input, encoding: 'utf8', timeout: 60_000 });
    const graph = JSON.parse(stdout) as Graph;
    expect([stderr, ...disorderOf(diagram, graph), ...collisionsOf(graph)]).toEqual(['']);
    expect(aspectOf(graph)).toBeLessThan(3.5);
  },
);
