import { valueOf } from '../../src/api/renderDesign.ts';
import type { Design } from '../../src/core/model/design.ts';
import { diagramDot } from '../../src/diagram/dot/diagramDot.ts';
import type { Drawing } from '../../src/diagram/drawing/drawing.ts';
import { makeDrawing, type AnyLayout } from '../../src/diagram/drawing/makeDrawing.ts';
import type { Diagram } from '../../src/diagram/model/diagram.ts';
import type { DrawingStyle } from '../../src/diagram/model/theme.ts';
import { engine } from '../../src/engine/engine.ts';
import { printDot } from '../../src/formats/dot/printDot.ts';
import { drawDot } from '../../src/platform/layout/graphviz.ts';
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
  return makeDrawing(await layoutOf(diagram, style), diagram, { style, theme: 'light' });
}

export async function layoutOf(diagram: Diagram, style: DrawingStyle): Promise<AnyLayout> {
  if (style === 'workbench') return valueOf(await layoutDiagram(diagram));
  const graph = diagramDot(diagram);
  return { graph, picture: valueOf(await drawDot(printDot(graph))) };
}
