import { layOutInThread, valueOf } from '../../src/api/renderDesign.ts';
import type { Design } from '../../src/core/model/design.ts';
import type { ResilienceReport } from '../../src/core/resilience/report.ts';
import { buildDocument, type DocumentInput } from '../../src/document/buildDocument.ts';
import { factsOf } from '../../src/document/facts.ts';
import { optionBlocks } from '../../src/document/optionBlocks.ts';
import { optionsOf } from '../../src/document/options.ts';
import { withOwnText } from '../../src/document/ownSections.ts';
import { engine } from '../../src/engine/engine.ts';
import { listPorts } from '../../src/engine/listPorts.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import type { Block, Document } from '../../src/formats/document.ts';
import { designOf } from './designOf.ts';

/** The design document of a design or a template. */
export async function documentOf(source: Design | string, input: Partial<DocumentInput> = {}): Promise<Document> {
  const design = typeof source === 'string' ? designOf(source) : source;
  const report = input.report ?? analyzeResilience(engine.simulate(design));
  const ports = listPorts(engine.analyze(design).view);
  const chapters = await buildDocument(engine, { design, ports, ...input, report }, layOutInThread());
  return withOwnText(valueOf(chapters), design, engine.catalog, '2026-01-31');
}

/** The chapter on options for analyzed designs, without its figures. They are named A, B and so on. */
export function comparisonOf(designs: readonly Design[], reports: readonly ResilienceReport[]): Block[] {
  const analyzed = designs.map((design, at) => ({ design, report: { ...reports[at]!, title: 'ABCD'[at]! } }));
  return optionBlocks(optionsOf(analyzed.map((one) => factsOf(engine, one))));
}

/** All text outside the figures, a line for each paragraph, item and row. `title` limits it to one section. */
export function textOf({ sections }: Pick<Document, 'sections'>, title?: string): string {
  const passage = ({ lead, text }: { lead?: string | undefined; text: string }) =>
    [lead, text].filter(Boolean).join(' ');
  return sections
    .filter((section) => title === undefined || section.title === title)
    .flatMap(({ blocks }) => blocks)
    .flatMap((block) => {
      if (block.type === 'table') return block.rows.map((row) => row.join(' | '));
      if (block.type === 'list') return block.items.map(passage);
      return block.type === 'figure' ? block.caption : block.type === 'bar' ? [] : passage(block);
    })
    .join('\n');
}

/** The rows of the table with a caption, without its header. */
export function rowsOf({ sections }: Document, caption: string): (readonly string[])[] {
  return sections.flatMap(({ blocks }) =>
    blocks.flatMap((block) =>
      block.type === 'table' && block.caption?.startsWith(caption) ? block.rows.slice(1) : [],
    ),
  );
}
