import { shownTitle, type Design } from '#core/model/design.ts';
import type { ScenarioEvent } from '#core/model/simulationState.ts';
import { viewName, viewsOf } from '#core/model/views.ts';
import type { ResilienceReport } from '#core/resilience/report.ts';
import { succeed, type Result } from '#core/result.ts';
import { printImage } from '#diagram/image/printImage.ts';
import type { Engine } from '#engine/addRules.ts';
import { figureOf } from '#figures/figure.ts';
import { layOutFigure, type LayOut } from '#figures/layOutFigure.ts';
import type { Block, Document, Section } from '#formats/document.ts';
import { reviewOf } from './review.ts';

export interface DocumentInput {
  /** Its `document` field holds the cover's facts, the paper size and the choice of sections. */
  readonly design: Design;
  readonly report: ResilienceReport;
  /** As YYYY-MM-DD. */
  readonly date: string;
  /** A failure to illustrate in place of the main one. */
  readonly events?: readonly ScenarioEvent[] | undefined;
  /** What has changed since an earlier design. It follows the summary. */
  readonly changes?: Section | undefined;
  /** Called after each figure, with a fraction from 0 to 1. */
  readonly onProgress?: ((done: number) => void) | undefined;
}

/** Builds the design document. */
export async function buildDocument(
  engine: Engine,
  { design, report, date, changes }: DocumentInput,
  layOut: LayOut,
): Promise<Result<Document, string>> {
  const blocks: Block[] = [];
  for (const view of viewsOf(design)) {
    const laidOut = await layOutFigure(figureOf(engine, design, { ...view, pageWidth: 170 }), layOut);
    if (!laidOut.ok) return laidOut;
    const { layout, diagram, style, graphviz } = laidOut.value;
    const image = printImage(layout, diagram, { style, graphviz, theme: 'light' }, { hasLegend: true });
    const caption = view.caption ?? viewName(view);
    blocks.push({ type: 'figure', ...image, svg: image.text, description: caption, caption });
  }
  const { verdict, summary, details } = reviewOf(engine, engine.analyze(design), report, date);
  const { paper = 'a4', sections: _, ...facts } = design.document ?? {};
  return succeed({
    title: shownTitle(design),
    paper,
    cover: { subtitle: 'Design document', date, ...facts },
    sections: [...verdict, ...summary, ...(changes ? [changes] : []), { title: 'Views', blocks }, ...details],
  });
}
