import type { View } from '#core/model/design.ts';
import { isSameValue } from '#core/model/isSameValue.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { eventsIn, settingsOf } from '#core/model/views.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import { dotsFor, layOutParts, partsOf } from '#diagram/drawing/parts.ts';
import { printImage, type ImageExtras, type SvgImage } from '#diagram/image/printImage.ts';
import type { DiagramAppearance } from '#diagram/model/theme.ts';
import type { Analysis } from '#engine/createEngine.ts';
import { engine } from '#engine/engine.ts';
import { figureOf, type Figure, type FigureOptions } from '#figures/figure.ts';
import { layOutFigure, type LaidOutFigure } from '#figures/layOutFigure.ts';
import { layoutService } from '#platform/layout/layoutService.ts';
import { needsWorker } from '#diagram/tiles/planLayouts.ts';

/** What a figure shows. */
export interface FigureChoice extends Pick<DiagramAppearance, 'style'>, Pick<FigureOptions, 'only' | 'hasBadges'> {
  /** Default: the whole design, with the diagram settings of its first view. */
  readonly view?: View;
}

export interface ImageOptions
  extends FigureChoice, DiagramAppearance, Pick<ImageExtras, 'background' | 'hasTitle' | 'hasLegend'> {
  /** Whether to embed the design in the image. Default: true. An image of some elements never embeds it. */
  readonly embedsDesign?: boolean;
}

/** The figure of a view, in the state of an analysis. */
export function figureIn(
  { design, events }: Analysis,
  { view = settingsOf(design.view), ...options }: FigureChoice,
): Figure {
  const isSaved = isSameValue(events, eventsIn(design, view.scenario));
  return figureOf(engine, design, view, { ...options, events: isSaved ? undefined : events });
}

/**
 * Renders the diagram as SVG. A full image embeds the design for reopening; a partial image does not, so it discloses nothing else. A newer request
 * from the same `asker` cancels it.
 */
export async function svgOf(
  analysis: Analysis,
  options: ImageOptions,
  asker?: string,
): Promise<Result<SvgImage, string>> {
  const figure = figureIn(analysis, options);
  if (figure.scope === 'nothing') return fail('None of the selected elements is shown in the diagram.');
  const laidOut = await layOut(figure, asker);
  if (!laidOut.ok) return laidOut;
  const embedsDesign = options.embedsDesign !== false && figure.scope === 'whole';
  const metadata = embedsDesign ? { metadata: printDesign(analysis.design) } : {};
  return succeed(printImage(laidOut.value.layout, laidOut.value.diagram, options, { ...options, ...metadata }));
}

/** Lays out a figure in the worker. */
export function layOut(figure: Figure, asker?: string): Promise<Result<LaidOutFigure, string>> {
  return layOutFigure(figure, async (diagram, style) => {
    const parts = partsOf(diagram, style);
    const ranked = await layoutService.rank(dotsFor(parts), asker);
    const large = parts.map(({ graph }) => graph).filter(needsWorker);
    const rankings = ranked.ok ? await layoutService.place(large, ranked.value, asker) : ranked;
    return rankings.ok
      ? succeed(layOutParts(parts, rankings.value))
      : fail(rankings.error ?? 'Rendering was superseded by a newer diagram.');
  });
}
