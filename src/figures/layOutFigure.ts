import { succeed, type Result } from '#core/result.ts';
import { diagramDot } from '#diagram/dot/printDiagramDot.ts';
import { holdLayout } from '#diagram/drawing/holdLayout.ts';
import type { AnyLayout } from '#diagram/drawing/makeDrawing.ts';
import type { DiagramLayout } from '#diagram/drawing/parts.ts';
import type { GraphvizPicture } from '#diagram/drawing/readGraphviz.ts';
import type { Diagram } from '#diagram/model/diagram.ts';
import type { DrawingStyle, DrawingTheme } from '#diagram/model/theme.ts';
import { printDot } from '#formats/dot/printDot.ts';
import type { Figure } from './figure.ts';

/** Runs Graphviz, which the page does in a worker and the CLI in its own thread. */
export interface LayOut {
  arrange(diagram: Diagram, style: DrawingStyle): Promise<Result<DiagramLayout, string>>;
  drawDot(dot: string): Promise<Result<GraphvizPicture, string>>;
}

export interface LaidOutFigure extends Figure {
  readonly layout: AnyLayout;
}

/** Lays out a figure. With a failure scenario, arranged boxes stay where they are without it. Only DOT depends on the theme. */
export async function layOutFigure(
  figure: Figure,
  layOut: LayOut,
  theme: DrawingTheme = 'light',
): Promise<Result<LaidOutFigure, string>> {
  const { diagram, style } = figure;
  if (figure.graphviz) {
    const graph = diagramDot(diagram, { style, theme });
    const picture = await layOut.drawDot(printDot(graph));
    return picture.ok ? succeed({ ...figure, layout: { graph, picture: picture.value } }) : picture;
  }
  const own = await layOut.arrange(diagram, style);
  if (!own.ok) return own;
  const healthy = figure.healthy && (await layOut.arrange(figure.healthy, style));
  return healthy?.ok === false ? healthy : succeed(withLayouts(figure, own.value, healthy?.value));
}

const NOT_HELD =
  'The failure changes what the boxes stand for or what they hold, so they are not where they are in the healthy figure.';

/** Completes a figure with the layouts of its diagram and of its healthy diagram. */
function withLayouts(figure: Figure, layout: DiagramLayout, healthyLayout: DiagramLayout | undefined): LaidOutFigure {
  if (!figure.healthy || !healthyLayout) return { ...figure, layout };
  const held = holdLayout(
    { diagram: figure.diagram, layout },
    { diagram: figure.healthy, layout: healthyLayout },
    figure.style,
  );
  return held ? { ...figure, layout: held } : { ...figure, layout, warnings: [...figure.warnings, NOT_HELD] };
}
