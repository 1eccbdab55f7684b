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
import { defineCommand, EXIT, printError, type Command } from '../command.ts';
import { readSimulatedDesign } from '../io/input.ts';
import { printJson, refuseToReplaceInput, writeOutput } from '../io/output.ts';
import { progress } from '../progress.ts';
import { choice, UsageError } from '../options.ts';
import { OUTPUT, REPAIRED } from '../sharedOptions.ts';

const FORMATS = ['text', 'json', 'html', 'open-psa'] as const;
type Format = (typeof FORMATS)[number];

export const analyze: Command = defineCommand({
  operands: ['FILE…'],
  summary: 'Find single points of failure and minimal cut sets, and estimate availability, RTO, RPO and capacity.',
  details: 'Several files are compared.',
  options: {
    order: choice(['1', '2', '3'], 'Combine up to this many failures (default: 2).'),
    repaired: REPAIRED,
    format: choice(FORMATS, 'Set the format (default: text).'),
    output: OUTPUT,
  },
  run: async ({ order: digit = '2', repaired, format = 'text', output }, paths) => {
    const order = Number(digit) as Order;
    if (format === 'open-psa' && paths.length > 1) throw new UsageError('--format open-psa takes a single FILE.');
    refuseToReplaceInput(paths, output, 'the analysis');
    // Read all files first, so that an unreadable file is reported before the slow analysis starts.
    const inputs: { readonly name: string; readonly design: Design }[] = [];
    for (const name of paths) inputs.push({ name, design: await readSimulatedDesign(name, repaired) });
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
});

async function printOne(design: Design, report: ResilienceReport, format: Format): Promise<string> {
  if (format === 'json') return printJson(report);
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
  if (format === 'json') return printJson(results.map(({ name, report }) => ({ file: name, ...report })));
  const hasOwnTitles = new Set(results.map(({ report }) => report.title)).size === results.length;
  const named = results.map((one) => (hasOwnTitles ? one : { ...one, report: { ...one.report, title: one.name } }));
  const { printOptions } = await import('#api/printOptions.ts');
  return printOptions(named, format === 'html' ? format : 'text');
}
