import { layOutInThread, valueOf } from '../../src/api/renderDesign.ts';
import type { Design } from '../../src/core/model/design.ts';
import { buildDocument, type DocumentInput } from '../../src/document/buildDocument.ts';
import { engine } from '../../src/engine/engine.ts';
import { listPorts } from '../../src/engine/listPorts.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import type { Document } from '../../src/formats/document.ts';
import { designOf } from './designOf.ts';

/** The design document of a design or a template. */
export async function documentOf(source: Design | string, input: Partial<DocumentInput> = {}): Promise<Document> {
  const design = typeof source === 'string' ? designOf(source) : source;
  const report = input.report ?? analyzeResilience(engine.simulate(design));
  return valueOf(
    await buildDocument(
      engine,
      { design, ports: listPorts(engine.analyze(design).view), date: '2026-01-31', ...input, report },
      layOutInThread(),
    ),
  );
}

/** All text outside the figures, a line for each paragraph, item and row. `title` limits it to one section. */
export function textOf({ sections }: Document, title?: string): string {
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
