import type { Design } from '#core/model/design.ts';
import type { ResilienceReport } from '#core/resilience/report.ts';
import { buildDocument } from '#document/buildDocument.ts';
import { engine } from '#engine/engine.ts';
import { printHtml } from '#formats/printers/printHtml.ts';
import { layOutInThread, valueOf } from './renderDesign.ts';

/** The design document as a standalone HTML page. */
export async function printReview(design: Design, report: ResilienceReport, date: string): Promise<string> {
  return printHtml(valueOf(await buildDocument(engine, { design, report, date }, layOutInThread())));
}
