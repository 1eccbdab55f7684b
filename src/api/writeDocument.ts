import type { Design } from '#core/model/design.ts';
import { documentSettingsSchema, PAPER_SIZES, SECTION_IDS } from '#core/model/documentSettings.ts';
import { MAX_NAME_LENGTH } from '#core/model/nameLength.ts';
import type { ResilienceReport } from '#core/resilience/report.ts';
import { buildDocument } from '#document/buildDocument.ts';
import { engine } from '#engine/engine.ts';
import type { DiffInput } from '#engine/findDifferences.ts';
import { listPorts } from '#engine/listPorts.ts';
import { analyzeResilience } from '#engine/resilience/analyzeResilience.ts';
import { DOCUMENT_FORMATS, printDocument, type DocumentFile } from '#formats/printers/printDocument.ts';
import { today } from '#platform/today.ts';
import { summarizeInputs } from './describeDiff.ts';
import { invalidOption, oneOf } from './options.ts';
import { rasterize } from './rasterize.ts';
import { withLook } from './readLook.ts';
import { layOutInThread, valueOf } from './renderDesign.ts';
import type { DocumentOptions } from './types.ts';

/** Options as a caller gives them: the choices are still to be validated. */
export interface UncheckedDocumentOptions extends Omit<DocumentOptions, 'format' | 'paper' | 'sections' | 'since'> {
  readonly format?: string | undefined;
  readonly paper?: string | undefined;
  readonly sections?: readonly string[] | undefined;
  readonly since?: DiffInput | undefined;
  /** Default: an analysis of two failures at once. */
  readonly report?: ResilienceReport;
  readonly onProgress?: (task: string, done: number) => void;
}

/** The files of the design document, the main file first. The options replace the settings that are stored in the design. */
export async function writeDocument(
  source: Design,
  options: UncheckedDocumentOptions,
): Promise<[DocumentFile, ...DocumentFile[]]> {
  const { name = 'design', date = today(), since, fonts, onWarning, onProgress } = options;
  const format = oneOf('format', options.format, DOCUMENT_FORMATS);
  if (typeof name !== 'string' || !/^[^/\\\0]+$/.test(name))
    throw invalidOption('name', 'expected a file name without a folder.');
  if (typeof date !== 'string' || !/^\d{4}-(?:0[1-9]|1[0-2])-(?:0[1-9]|[12]\d|3[01])$/.test(date))
    throw invalidOption('date', 'expected a date such as 2030-01-31.');
  const design = withSettings(withLook(source, options), options);
  const report =
    options.report ?? analyzeResilience(engine.simulate(design), 2, (done) => onProgress?.('Analyzing', done));
  const changes = since && {
    earlier: since,
    downtime: summarizeInputs(since, { design, isConfig: false }, (at, done) =>
      onProgress?.('Comparing', (at + done) / 2),
    ).downtime,
  };
  const document = await buildDocument(
    engine,
    {
      design,
      report,
      ports: listPorts(engine.analyze(design).view),
      date,
      changes,
      onProgress: (done) => onProgress?.('Drawing the figures', done),
    },
    layOutInThread(),
  );
  const warnings = new Set(valueOf(document).warnings);
  const files = await printDocument(valueOf(document), format, {
    stem: name,
    rasterize: ({ svg, width, height }, scale) =>
      rasterize({ text: svg, width, height }, { scale, fonts, onWarning: (message) => warnings.add(message) }),
  });
  for (const warning of warnings) onWarning?.(warning);
  return files;
}

function withSettings(
  design: Design,
  { customer, author, revision, paper, sections }: UncheckedDocumentOptions,
): Design {
  const given = Object.entries({ customer, author, revision, paper, sections }).filter(
    ([, value]) => value !== undefined,
  );
  if (given.length === 0) return design;
  const settings = documentSettingsSchema.safeParse({ ...design.document, ...Object.fromEntries(given) });
  if (settings.success) return { ...design, document: settings.data };
  const option = String(settings.error.issues[0]?.path[0]);
  throw invalidOption(option, `expected ${EXPECTED[option] ?? `a text of at most ${MAX_NAME_LENGTH} characters`}.`);
}

const EXPECTED: Readonly<Record<string, string>> = {
  paper: Object.keys(PAPER_SIZES).join(' or '),
  sections: `a list of ${SECTION_IDS.join(', ')}`,
};
