import type { Design } from '../../src/core/model/design.ts';
import type { Drawing } from '../../src/diagram/drawing/drawing.ts';
import { makeDrawing } from '../../src/diagram/drawing/makeDrawing.ts';
import type { DrawingStyle } from '../../src/diagram/model/theme.ts';
import { engine } from '../../src/engine/engine.ts';
import { layoutDiagram } from '../../src/platform/layout/layoutDiagram.ts';
import { productionExamples } from '../../src/templates/production/index.ts';

/** The basic templates and the production examples. */
export const TEMPLATES = [...engine.templates, ...productionExamples].map(
  (template) => [template.id, engine.startFrom(template)] as const,
);

export function templateNamed(id: string): Design {
  return TEMPLATES.find(([own]) => own === id)![1];
}

/** The drawing of a design after some elements have failed. */
export async function drawingOf(
  design: Design,
  failed: readonly string[] = [],
  style: DrawingStyle = 'workbench',
): Promise<Drawing> {
  const diagram = engine.draw(
    engine.analyze(
      design,
      failed.map((elementId) => ({ type: 'fail', elementId })),
    ),
  );
  const layout = await layoutDiagram(diagram, style);
  if (!layout.ok) throw new Error(layout.error);
  return makeDrawing(layout.value, diagram, { style, theme: 'light' });
}
