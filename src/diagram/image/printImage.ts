import type { Drawing } from '../drawing/drawing.ts';
import { makeDrawing, type AnyLayout } from '../drawing/makeDrawing.ts';
import { addTitleAndLegend } from '../legend/addTitleAndLegend.ts';
import { legendOf } from '../legend/legendOf.ts';
import type { Diagram } from '../model/diagram.ts';
import { POINTS_PER_PIXEL, scaleToPage } from '../model/page.ts';
import { paletteFor } from '../model/paletteFor.ts';
import { patchDiagram } from '../model/patchDiagram.ts';
import type { DiagramAppearance } from '../model/theme.ts';
import { publishDrawing, type PublishedDrawing } from './publishDrawing.ts';
import { writeDrawio } from './writeDrawio.ts';
import { writePlacedDot } from './writePlacedDot.ts';
import { writeSvg, type SvgExtras } from './writeSvg.ts';

/** What an image file contains besides the diagram. */
export interface ImageExtras extends Omit<SvgExtras, 'metadata'> {
  /** Adds the design's title above the diagram. */
  readonly hasTitle?: boolean;
  /** Adds the legend below the diagram. */
  readonly hasLegend?: boolean;
}

/** An SVG document and its size in CSS pixels, at scale 1. */
export interface SvgImage {
  readonly text: string;
  /** What it shows, in a few words. */
  readonly title: string;
  readonly width: number;
  readonly height: number;
  /** The size of its smallest text in print, in points. Infinite if it has no text. */
  readonly textSize: number;
  /** The document with a design file in it, so that it can be opened again. It then has nothing to hide, and keeps the ids of the elements. */
  withDesign(design: string): string;
}

/** A diagram that was laid out, as a draw.io file. */
export function printDrawio(layout: AnyLayout, diagram: Diagram, look: DiagramAppearance): string {
  return writeDrawio(publishDrawing(makeDrawing(layout, diagram, look, new Map()), diagram));
}

/** A diagram that was laid out, as DOT with its positions and routes. */
export function printPlacedDot(layout: AnyLayout, diagram: Diagram, look: DiagramAppearance): string {
  return writePlacedDot(publishDrawing(makeDrawing(layout, diagram, look, new Map()), diagram));
}

/** A diagram that was laid out, with the title and the legend of an image. */
export function imageDrawing(
  layout: AnyLayout,
  diagram: Diagram,
  look: DiagramAppearance,
  { hasTitle = false, hasLegend = false }: ImageExtras,
): PublishedDrawing {
  const around = { title: hasTitle ? diagram.title : '', legend: hasLegend ? legendOf(diagram, look.style) : [] };
  const drawing = publishDrawing(
    addTitleAndLegend(makeDrawing(layout, diagram, look), around, look.theme, paletteFor(look, diagram.look)),
    diagram,
  );
  return { ...drawing, title: around.title.trim() || drawing.title };
}

/** Infinite if the drawing has no text. */
export function smallestFontOf({ items, around = [] }: Drawing): number {
  return [...items.flatMap((item) => item.shapes), ...around].reduce(
    (least, shape) => (shape.tag === 'text' ? Math.min(least, shape.fontSize) : least),
    Infinity,
  );
}

/** A diagram that was laid out, as an SVG file. */
export function printImage(
  layout: AnyLayout,
  diagram: Diagram,
  look: DiagramAppearance,
  extras: ImageExtras = {},
): SvgImage {
  const drawing = imageDrawing(layout, diagram, look, extras);
  const { width, height } = drawing.view;
  const font = smallestFontOf(drawing);
  const scale = scaleToPage(drawing.view, diagram.placement.pageWidth, font);
  return {
    text: writeSvg(drawing, { scale, ...extras }),
    withDesign: (metadata) =>
      writeSvg(imageDrawing(layout, patchDiagram(diagram, { types: {} }), look, extras), {
        scale,
        ...extras,
        metadata,
      }),
    title: drawing.title,
    width: scale * width,
    height: scale * height,
    textSize: scale * font * POINTS_PER_PIXEL,
  };
}
