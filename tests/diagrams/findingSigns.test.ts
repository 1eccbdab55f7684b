import { expect, test } from 'vitest';
import type { DrawingItem } from '../../src/diagram/drawing/drawing.ts';
import { makeDrawing } from '../../src/diagram/drawing/makeDrawing.ts';
import { engine } from '../../src/engine/engine.ts';
import { layoutDiagram } from '../../src/platform/layout/layoutDiagram.ts';
import { templateDesign } from '../support/drbdVariants.ts';
import { tiledDrawingOf } from './tiledDrawingOf.ts';

test.each([
  // The notes of the resource stand at its line.
  ['drbd-single-primary', ['caption server-alice', 'arrow drbd-kolab~']],
  // The initiator of the server and the filesystem on the LUN are not drawn.
  ['san', ['caption cluster-kolab', 'caption server-kolab1', 'caption san-array', 'box lun-0']],
])('%s marks findings, but not on the page, which has its own badges', async (id, places) => {
  const design = templateDesign(id);
  const analysis = engine.analyze(design);
  const warnings = analysis.findings.map((finding) => ({ ...finding, severity: 'warning' }));
  const diagram = engine.draw(analysis, warnings);
  const layout = await layoutDiagram(diagram);
  if (!layout.ok) throw new Error(layout.error);
  const signs = (items: readonly DrawingItem[]): string[] =>
    items.flatMap(({ key, shapes }) =>
      shapes.some((shape) => shape.tag === 'text' && shape.text === '!') ? [key.replace(/~.*/, '~')] : [],
    );
  expect(signs(makeDrawing(layout.value, diagram, { style: 'workbench', theme: 'light' }).items)).toEqual(places);
  const { tiles } = await tiledDrawingOf(engine.drawSections(analysis), warnings);
  expect(tiles.flatMap((tile) => tile.findings())).not.toEqual([]);
  expect(signs(tiles.flatMap((tile) => tile.items()))).toEqual([]);
});

test('infos get no badge in either style', () => {
  const analysis = engine.analyze(templateDesign('san'));
  expect(new Set(analysis.findings.map(({ severity }) => severity))).toEqual(new Set(['info']));
  const { status, cards } = engine.draw(analysis);
  expect([...cards.findings, ...[...status.values()].filter(({ worst }) => worst)]).toEqual([]);
});
