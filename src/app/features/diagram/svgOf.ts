import { fail, succeed, type Result } from '#core/result.ts';
import { dotsFor, layOutParts, partsOf } from '#diagram/drawing/parts.ts';
import { printImage, type ImageExtras, type SvgImage } from '#diagram/image/printImage.ts';
import type { DiagramAppearance, DrawingTheme } from '#diagram/model/theme.ts';
import type { Analysis } from '#engine/createEngine.ts';
import { engine } from '#engine/engine.ts';
import { figureInSteps, type Figure, type FigureChoice } from '#figures/figure.ts';
import { layOutFigure, type LaidOutFigure, type LayOut } from '#figures/layOutFigure.ts';
import { layoutService } from '#platform/layout/layoutService.ts';
import { needsWorker } from '#diagram/layout/layOutGraph.ts';
import { inSlices, nextTask } from '../../state/runInSlices.ts';

const SUPERSEDED = 'Rendering was superseded by a newer diagram.';

export interface ImageOptions
  extends Omit<FigureChoice, 'style'>, DiagramAppearance, Pick<ImageExtras, 'background' | 'hasTitle' | 'hasLegend'> {}

/** Renders the diagram as SVG. A newer request from the same `asker` cancels it. */
export async function svgOf(
  analysis: Analysis,
  options: ImageOptions,
  asker?: string,
): Promise<Result<SvgImage, string>> {
  const figure = await inSlices(figureInSteps(engine, analysis, options));
  if (figure.scope === 'nothing') return fail('None of the selected elements is shown in the diagram.');
  const laidOut = await layOut(figure, options.theme, asker);
  if (!laidOut.ok) return laidOut;
  return succeed(printImage(laidOut.value.layout, laidOut.value.diagram, options, options));
}

/** Lays out a figure in the worker. What the page does before and after that gets tasks of its own. */
export async function layOut(
  figure: Figure,
  theme?: DrawingTheme,
  asker?: string,
): Promise<Result<LaidOutFigure, string>> {
  await nextTask();
  const laidOut = await layOutFigure(figure, layOutInWorker(asker), theme);
  await nextTask();
  return laidOut;
}

/** Runs Graphviz in the worker. A newer request from the same `asker` cancels an older one. */
export function layOutInWorker(asker?: string): LayOut {
  return {
    run: inSlices,
    arrange: async (diagram) => {
      const parts = partsOf(diagram);
      const ranked = await layoutService.rank(dotsFor(parts), asker);
      const large = parts.map(({ graph }) => graph).filter((graph) => needsWorker(graph));
      const rankings = ranked.ok ? await layoutService.place(large, ranked.value, asker) : ranked;
      return rankings.ok ? succeed(layOutParts(parts, rankings.value)) : fail(rankings.error ?? SUPERSEDED);
    },
    drawDot: async (dot) => {
      const picture = await layoutService.draw(dot, asker);
      await nextTask();
      return picture.ok ? picture : fail(picture.error ?? SUPERSEDED);
    },
  };
}
