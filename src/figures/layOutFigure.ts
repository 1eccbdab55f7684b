import { succeed, type Result } from '#core/result.ts';
import { runSteps, type Steps } from '#core/steps.ts';
import { diagramDotInSteps } from '#diagram/dot/diagramDot.ts';
import { holdLayout } from '#diagram/drawing/holdLayout.ts';
import type { AnyLayout } from '#diagram/drawing/makeDrawing.ts';
import type { DiagramLayout } from '#diagram/drawing/parts.ts';
import type { GraphvizPicture } from '#diagram/drawing/readGraphviz.ts';
import type { Diagram } from '#diagram/model/diagram.ts';
import type { DrawingTheme } from '#diagram/model/theme.ts';
import { printDot } from '#formats/dot/printDot.ts';
import type { Figure } from './figure.ts';

/** Runs Graphviz, which the page does in a worker and the CLI in its own thread. */
export interface LayOut {
  arrange(diagram: Diagram): Promise<Result<DiagramLayout, string>>;
  drawDot(dot: string): Promise<Result<GraphvizPicture, string>>;
  /** Runs the steps before Graphviz. Without it, they run in one go. */
  readonly run?: <T>(steps: Steps<T>) => Promise<T>;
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
  if (style === 'docs') {
    const graph = await (layOut.run ?? runSteps)(diagramDotInSteps(diagram, theme));
    const picture = await layOut.drawDot(printDot(graph));
    return picture.ok ? succeed({ ...figure, layout: { graph, picture: picture.value } }) : picture;
  }
  const own = await layOut.arrange(diagram);
  if (!own.ok) return own;
  const healthy = figure.healthy && (await layOut.arrange(figure.healthy()));
  return healthy?.ok === false ? healthy : succeed(withLayouts(figure, own.value, healthy?.value));
}

/** Lays out a figure that must not fail for its size: in Workbench if Graphviz cannot draw it. */
export async function layOutInAnyStyle(figure: Figure, layOut: LayOut): Promise<Result<LaidOutFigure, string>> {
  const own = await layOutFigure(figure, layOut);
  return own.ok || figure.style === 'workbench' ? own : layOutFigure({ ...figure, style: 'workbench' }, layOut);
}

const NOT_HELD =
  'The failure changes what the boxes stand for or what they hold, so they are not where they are in the healthy figure.';

/** Completes a figure with the layouts of its diagram and of its healthy diagram. */
function withLayouts(figure: Figure, layout: DiagramLayout, healthyLayout: DiagramLayout | undefined): LaidOutFigure {
  if (!figure.healthy || !healthyLayout) return { ...figure, layout };
  const held = holdLayout({ diagram: figure.diagram, layout }, { diagram: figure.healthy(), layout: healthyLayout });
  return held ? { ...figure, layout: held } : { ...figure, layout, warnings: [...figure.warnings, NOT_HELD] };
}
