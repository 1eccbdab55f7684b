import { layOutInThread, valueOf } from '../../src/api/renderDesign.ts';
import { buildDocument } from '../../src/document/buildDocument.ts';
import { engine } from '../../src/engine/engine.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import type { Document } from '../../src/formats/document.ts';
import { templateNamed } from '../diagrams/drawingOf.ts';

/** The design document of a template. */
export async function templateDocument(name: string): Promise<Document> {
  const design = templateNamed(name);
  const report = analyzeResilience(engine.simulate(design));
  return valueOf(await buildDocument(engine, { design, report, date: '2026-01-31' }, layOutInThread()));
}
