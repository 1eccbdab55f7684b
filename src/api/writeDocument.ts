import { shownTitle, type Design } from '#core/model/design.ts';
import { documentSettingsSchema, MAX_OPTIONS, PAPER_SIZES, SECTION_IDS } from '#core/model/documentSettings.ts';
import { MAX_NAME_LENGTH } from '#core/model/nameLength.ts';
import type { ResilienceReport } from '#core/resilience/report.ts';
import { z } from '#core/schema.ts';
import { buildDocument } from '#document/buildDocument.ts';
import { withOwnText } from '#document/ownSections.ts';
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

/** The options of the API, with designs in the engine's types. */
interface WriteOptions extends Omit<DocumentOptions, 'since' | 'alternatives'> {
  readonly since?: DiffInput | undefined;
  readonly alternatives?: readonly Design[] | undefined;
  /** Default: an analysis of two failures at once. */
  readonly report?: ResilienceReport;
  readonly onProgress?: (task: string, done: number) => void;
}

/** The files of the design document, the main file first. The options replace the settings that are stored in the design. */
export async function writeDocument(source: Design, options: WriteOptions): Promise<[DocumentFile, ...DocumentFile[]]> {
  const { name = 'design', date = today(), since, alternatives = [], fonts, onWarning, onProgress } = options;
  const format = oneOf('format', options.format, DOCUMENT_FORMATS);
  if (typeof name !== 'string' || !/^[^/\\\0]+$/.test(name))
    throw invalidOption('name', 'expected a file name without a folder.');
  if (!z.iso.date().safeParse(date).success) throw invalidOption('date', 'expected a date such as 2030-01-31.');
  if (alternatives.length > MAX_OPTIONS)
    throw invalidOption('alternatives', `expected at most ${MAX_OPTIONS} further designs.`);
  const design = withSettings(withLook(source, options), options);
  const analyze = (one: Design): ResilienceReport =>
    analyzeResilience(engine.simulate(one), 2, (done) => onProgress?.(`Analyzing ${shownTitle(one)}`, done));
  const report = options.report ?? analyze(design);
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
      options: alternatives.map((one) => ({ design: one, report: analyze(one) })),
      changes,
      onProgress: (done) => onProgress?.('Drawing the figures', done),
    },
    layOutInThread(),
  );
  const warnings = new Set(valueOf(document).warnings);
  const files = await printDocument(withOwnText(valueOf(document), design, engine.catalog, date), format, {
    stem: name,
    rasterize: ({ svg, width, height }, scale) =>
      rasterize({ text: svg, width, height }, { scale, fonts, onWarning: (message) => warnings.add(message) }),
  });
  for (const warning of warnings) onWarning?.(warning);
  return files;
}

function withSettings(design: Design, { customer, author, revision, paper, sections }: WriteOptions): Design {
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
