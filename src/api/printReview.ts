import type { Design } from '#core/model/design.ts';
import { viewName, viewsOf } from '#core/model/views.ts';
import type { ResilienceReport } from '#core/resilience/report.ts';
import { printImage } from '#diagram/image/printImage.ts';
import { engine } from '#engine/engine.ts';
import { figureOf } from '#figures/figure.ts';
import { layOutFigure } from '#figures/layOutFigure.ts';
import { paragraph, printDocumentHtml, type HtmlFigure } from '#formats/document.ts';
import { reviewOf } from '#document/review.ts';
import { layOutInThread, valueOf } from './renderDesign.ts';

/** A design review as a standalone HTML page. The first view follows the verdict, and the others follow the summary. */
export async function printReview(design: Design, report: ResilienceReport, date: string): Promise<string> {
  const figures: HtmlFigure[] = [];
  for (const view of viewsOf(design)) {
    const { layout, diagram, style, graphviz } = valueOf(
      await layOutFigure(figureOf(engine, design, view), layOutInThread()),
    );
    const { text } = printImage(layout, diagram, { style, graphviz, theme: 'light' }, { hasLegend: true });
    // The ids of elements would repeat from figure to figure.
    const isFirst = figures.length === 0;
    const svg = isFirst ? text : text.replace(/^<g id="[^"]*">$/gm, '<g>');
    figures.push({ svg, heading: isFirst ? undefined : viewName(view), caption: view.caption });
  }
  const { subtitle, verdict, summary, details } = reviewOf(engine, engine.analyze(design), report, date);
  return printDocumentHtml(report.title, [
    paragraph(`${subtitle}.`),
    ...verdict,
    ...figures.slice(0, 1),
    ...summary,
    ...figures.slice(1),
    ...details,
  ]);
}
