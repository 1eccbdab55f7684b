import { buildComparison } from '#document/buildDocument.ts';
import { factsOf, type AnalyzedDesign } from '#document/facts.ts';
import { COMPARISON_TITLE, optionBlocks, OPTIONS_TITLE } from '#document/optionBlocks.ts';
import { optionsOf } from '#document/options.ts';
import { engine } from '#engine/engine.ts';
import { printHtml } from '#formats/printers/printHtml.ts';
import { printDocumentText } from '#formats/printers/printText.ts';
import { layOutInThread, valueOf } from './renderDesign.ts';

/** The document's chapter on options, by itself. As text, it has no figures. */
export async function printOptions(designs: readonly AnalyzedDesign[], format: 'html' | 'text'): Promise<string> {
  const [first, ...options] = designs;
  if (first && format === 'html')
    return printHtml(valueOf(await buildComparison(engine, { ...first, options }, layOutInThread())));
  const blocks = optionBlocks(optionsOf(designs.map((one) => factsOf(engine, one))));
  return printDocumentText(COMPARISON_TITLE, [{ title: OPTIONS_TITLE, blocks }]);
}
