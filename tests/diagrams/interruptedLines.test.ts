import { expect, test } from 'vitest';
import { makeDrawing } from '../../src/diagram/drawing/makeDrawing.ts';
import { findInterrupted } from '../../src/diagram/model/findInterrupted.ts';
import { engine } from '../../src/engine/engine.ts';
import { layoutDiagram } from '../../src/platform/layout/layoutDiagram.ts';
import { productionExamples } from '../../src/templates/production/index.ts';

test('just the lines are dotted through which nothing passes', async () => {
  const fabrics = productionExamples.find(({ id }) => id === 'san-fabrics');
  if (!fabrics) throw new Error('no such design');
  const design = engine.startFrom(fabrics);
  const failed = Object.values(design.elements).filter(({ name }) => name === 'Controller 1, port B');
  const events = failed.map(({ id }) => ({ type: 'fail', elementId: id }) as const);
  const diagram = engine.draw(engine.analyze(design, events));
  const layout = await layoutDiagram(diagram, 'workbench');
  if (!layout.ok) throw new Error(layout.error);
  const { items } = makeDrawing(layout.value, diagram, { style: 'workbench', theme: 'light' });
  const dotted = items.filter(({ shapes }) =>
    shapes.some((shape) => shape.tag === 'path' && shape.strokeDasharray === '2 4'),
  );
  const interrupted = [...findInterrupted(diagram)].map(({ id }) => `arrow ${id}`);
  expect(interrupted).toHaveLength(4);
  expect(dotted.map(({ key }) => key).sort()).toEqual(interrupted.sort());
});
