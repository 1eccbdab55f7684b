import { compareResilience } from '#api/compareResilience.ts';
import type { Design } from '#core/model/design.ts';
import { SECTION_IDS } from '#core/model/documentSettings.ts';
import type { ResilienceReport } from '#core/resilience/report.ts';
import type { AnalyzedDesign } from '#document/facts.ts';
import { engine } from '#engine/engine.ts';
import { analyzeResilience, type Order } from '#engine/resilience/analyzeResilience.ts';
import { printDocumentText } from '#formats/printers/printText.ts';
import { printOpenPsa } from '#formats/resilience/printOpenPsa.ts';
import { resilienceSections } from '#formats/resilience/reportSections.ts';
import { siteSections } from '#formats/resilience/siteSections.ts';
import { choiceOption, readArguments, textOption, UsageError } from '../arguments.ts';
import { EXIT, printError, type Command } from '../command.ts';
import { readSimulatedDesign } from '../io/input.ts';
import { refuseToReplaceInput, writeOutput } from '../io/output.ts';
import { progress } from '../progress.ts';

const FORMATS = ['text', 'json', 'html', 'open-psa'] as const;
type Format = (typeof FORMATS)[number];

export const analyze: Command = {
  usage: 'analyze FILE… [--order 1|2|3] [--repaired] [--format text|json|html|open-psa] [-o FILE]',
  summary:
    'Find the single points of failure and the minimal cut sets of each service, up to --order failures (default: 2), and estimate availability, RTO, RPO and capacity. Several files are compared. --repaired starts without the faults that an imported status shows.',
  run: async (args) => {
    const read = readArguments(args, {
      order: { type: 'string' },
      repaired: { type: 'boolean' },
      format: { type: 'string' },
      output: { type: 'string', short: 'o' },
    });
    const order = Number(choiceOption(read, 'order', ['2', '1', '3'])) as Order;
    const format = choiceOption(read, 'format', FORMATS);
    const output = textOption(read, 'output');
    if (read.words.length === 0) throw new UsageError('FILE is missing.');
    if (format === 'open-psa' && read.words.length > 1) throw new UsageError('--format open-psa takes a single FILE.');
    refuseToReplaceInput(read.words, output, 'the analysis');
    // Read all files first, so that an unreadable file is reported before the slow analysis starts.
    const inputs: { readonly name: string; readonly design: Design }[] = [];
    for (const name of read.words) inputs.push({ name, design: await readSimulatedDesign(name, read) });
    const [only] = inputs;
    const showProgress = (at: number, done: number): void => progress.show(`Analyzing ${inputs[at]?.name}`, done);
    if (only && inputs.length === 1) {
      const report = analyzeResilience(engine.simulate(only.design), order, (done) => showProgress(0, done));
      // The fault tree format cannot hold warnings, so print them to standard error.
      if (format === 'open-psa') report.warnings.forEach(printError);
      await writeOutput(output, await printOne(only.design, report, format));
    } else {
      const reports = compareResilience(
        inputs.map(({ design }) => design),
        order,
        showProgress,
      );
      const results = inputs.flatMap((input, at) => (reports[at] ? { ...input, report: reports[at] } : []));
      await writeOutput(output, await printComparison(results, format));
    }
    return EXIT.fine;
  },
};

async function printOne(design: Design, report: ResilienceReport, format: Format): Promise<string> {
  if (format === 'json') return `${JSON.stringify(report, null, 2)}\n`;
  if (format === 'html') {
    const { writeDocument } = await import('#api/writeDocument.ts');
    return String((await writeDocument(design, { format, report, sections: SECTION_IDS }))[0].content);
  }
  return format === 'open-psa'
    ? printOpenPsa(report)
    : printDocumentText(report.title, [...resilienceSections(report), ...siteSections(report)]);
}

async function printComparison(
  results: readonly (AnalyzedDesign & { readonly name: string })[],
  format: Format,
): Promise<string> {
  if (format === 'json')
    return `${JSON.stringify(
      results.map(({ name, report }) => ({ file: name, ...report })),
      null,
      2,
    )}\n`;
  const hasOwnTitles = new Set(results.map(({ report }) => report.title)).size === results.length;
  const named = results.map((one) => (hasOwnTitles ? one : { ...one, report: { ...one.report, title: one.name } }));
  const { printOptions } = await import('#api/printOptions.ts');
  return printOptions(named, format === 'html' ? format : 'text');
}
