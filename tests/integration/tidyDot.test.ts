import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { printDiagramDot } from '../../src/diagram/dot/printDiagramDot.ts';
import { aspectOf, collisionsOf, disorderOf, PICTURES, type Graph } from '../diagrams/graphvizGeometry.ts';

test.each(PICTURES)(
  'the installed dot draws %s in the docs style in order and without collisions',
  (_name, diagramOf) => {
    const diagram = diagramOf();
    const input = printDiagramDot(diagram);
    const { stdout, stderr } = spawnSync('dot', ['-Tjson'], { input, encoding: 'utf8', timeout: 60_000 });
    const graph = JSON.parse(stdout) as Graph;
    expect([stderr, ...disorderOf(diagram, graph), ...collisionsOf(graph)]).toEqual(['']);
    expect(aspectOf(graph)).toBeLessThan(3.5);
  },
);
