import { expect, test } from 'vitest';
import { makeDrawing } from '../../src/diagram/drawing/makeDrawing.ts';
import type { DiagramAppearance } from '../../src/diagram/model/theme.ts';
import { engine } from '../../src/engine/engine.ts';
import { layoutDiagram } from '../../src/platform/layout/layoutDiagram.ts';
import { templateDesign } from '../support/drbdVariants.ts';

test.each([
  // The notes of the resource stand at its line.
  ['drbd-single-primary', ['caption server-alice', 'arrow drbd-kolab~']],
  // The initiator of the server and the filesystem on the LUN are not drawn.
  ['san', ['caption cluster-kolab', 'caption server-kolab1', 'box lun-0']],
])('%s shows where findings are; on the page, which has badges, nothing is shown twice', async (id, places) => {
  const design = templateDesign(id);
  const diagram = engine.draw(engine.analyze(design));
  const layout = await layoutDiagram(diagram, 'workbench');
  if (!layout.ok) throw new Error(layout.error);
  const signs = (look: Pick<DiagramAppearance, 'findings'>): string[] =>
    makeDrawing(layout.value, diagram, { style: 'workbench', theme: 'light', ...look }).items.flatMap(
      ({ key, shapes }) =>
        shapes.some((shape) => shape.tag === 'text' && shape.text === 'i') ? [key.replace(/~.*/, '~')] : [],
    );
  expect(signs({})).toEqual(places);
  expect(signs({ findings: 'apart' })).toEqual([]);
});
