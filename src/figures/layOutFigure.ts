import { succeed, type Result } from '#core/result.ts';
import { holdLayout } from '#diagram/drawing/holdLayout.ts';
import type { DiagramLayout } from '#diagram/drawing/parts.ts';
import type { Diagram } from '#diagram/model/diagram.ts';
import type { DrawingStyle } from '#diagram/model/theme.ts';
import type { Figure } from './figure.ts';

/** Runs Graphviz, which the page does in a worker and the CLI in its own thread. */
export type LayOut = (diagram: Diagram, style: DrawingStyle) => Promise<Result<DiagramLayout, string>>;

export interface LaidOutFigure extends Figure {
  readonly layout: DiagramLayout;
}

/** Lays out a figure. With a failure scenario, its boxes stay where they are without it. */
export async function layOutFigure(figure: Figure, layOut: LayOut): Promise<Result<LaidOutFigure, string>> {
  const own = await layOut(figure.diagram, figure.style);
  if (!own.ok) return own;
  const healthy = figure.healthy && (await layOut(figure.healthy, figure.style));
  return healthy?.ok === false ? healthy : succeed(withLayouts(figure, own.value, healthy?.value));
}

const NOT_HELD =
  'The failure changes what the boxes stand for or what they hold, so they are not where they are in the healthy figure.';

/** Completes a figure with the layouts of its diagram and of its healthy diagram. */
export function withLayouts(
  figure: Figure,
  layout: DiagramLayout,
  healthyLayout: DiagramLayout | undefined,
): LaidOutFigure {
  if (!figure.healthy || !healthyLayout) return { ...figure, layout };
  const held = holdLayout(
    { diagram: figure.diagram, layout },
    { diagram: figure.healthy, layout: healthyLayout },
    figure.style,
  );
  return held ? { ...figure, layout: held } : { ...figure, layout, warnings: [...figure.warnings, NOT_HELD] };
}
