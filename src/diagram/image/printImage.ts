import { makeDrawing } from '../drawing/makeDrawing.ts';
import type { SceneLayout } from '../layout/scene.ts';
import { addTitleAndLegend } from '../legend/addTitleAndLegend.ts';
import { legendOf } from '../legend/legendOf.ts';
import type { Diagram } from '../model/diagram.ts';
import type { DiagramAppearance } from '../model/theme.ts';
import { withoutFindings } from '../model/withoutFindings.ts';
import { writeDrawio } from './writeDrawio.ts';
import { writePlacedDot } from './writePlacedDot.ts';
import { writeSvg, type SvgExtras } from './writeSvg.ts';

/** What an image file contains besides the diagram. */
export interface ImageExtras extends SvgExtras {
  /** Adds the design's title above the diagram. */
  readonly hasTitle?: boolean;
  /** Adds the legend below the diagram. */
  readonly hasLegend?: boolean;
}

/** An SVG document and its size in CSS pixels, at scale 1. */
export interface SvgImage {
  readonly text: string;
  readonly width: number;
  readonly height: number;
}

/** A diagram that was laid out, as a draw.io file. */
export function printDrawio(layout: SceneLayout, diagram: Diagram, look: DiagramAppearance): string {
  return writeDrawio(makeDrawing(layout, withoutFindings(diagram), look));
}

/** A diagram that was laid out, as DOT with its positions and routes. */
export function printPlacedDot(layout: SceneLayout, diagram: Diagram, look: DiagramAppearance): string {
  return writePlacedDot(makeDrawing(layout, withoutFindings(diagram), look));
}

/** A diagram that was laid out, as an SVG file. */
export function printImage(
  layout: SceneLayout,
  diagram: Diagram,
  look: DiagramAppearance,
  { hasTitle = false, hasLegend = false, ...extras }: ImageExtras = {},
): SvgImage {
  const around = { title: hasTitle ? diagram.title : '', legend: hasLegend ? legendOf(diagram, look.style) : [] };
  const drawing = addTitleAndLegend(makeDrawing(layout, diagram, look), around, look);
  const { width, height } = drawing.view;
  return { text: writeSvg(drawing, extras), width, height };
}
