// The package's entry point.
import { changeGoal, goalSchema } from '#core/model/goal.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { printHardwareCsv } from '#document/printHardwareCsv.ts';
import { engine } from '#engine/engine.ts';
import { findComparisonCaveats, findDifferences, type DiffInput } from '#engine/findDifferences.ts';
import { improveDesign } from '#improve/improveDesign.ts';
import { analyzeResilience } from '#engine/resilience/analyzeResilience.ts';
import { findOutdated } from '#figures/printFigures.ts';
import { plainFindings } from '#formats/findings/printFindings.ts';
import { planChange } from '#plan/planChange.ts';
import { bundleDesign } from './bundleDesign.ts';
import { compareResilience } from './compareResilience.ts';
import { renderInputs, summarizeInputs } from './describeDiff.ts';
import { QuorateError } from './errors.ts';
import { importDotText } from './importDotText.ts';
import { importConfigFiles, readConfigFiles } from './importFiles.ts';
import { loadInput, toEngineDesign } from './loadInput.ts';
import { invalidOption } from './options.ts';
import { readLook } from './readLook.ts';
import { renderDesign, renderViews as renderAllViews } from './renderDesign.ts';
import { simulateDesign } from './simulateDesign.ts';
import type {
  AnalyzeOptions,
  BundleFile,
  CheckOptions,
  ConfigFile,
  Design,
  Diff,
  DiffSummary,
  DocumentOptions,
  DotImport,
  FigureFile,
  Finding,
  Goal,
  Import,
  Improvement,
  OutdatedFile,
  Plan,
  PlanOptions,
  RenderDiffOptions,
  LookImport,
  RenderOptions,
  RenderViewsOptions,
  Resilience,
  SimulateOptions,
  Simulation,
} from './types.ts';
import { writeDocument as writeDocumentFiles } from './writeDocument.ts';

export { QuorateError, type ErrorCode } from './errors.ts';
export type * from './types.ts';

/**
 * Reads the content of a design file, or of an SVG or PNG image exported by Quorate. The result is frozen. A changed
 * copy of it can be passed to the other functions, which validate it first.
 */
export function load(content: string | Uint8Array): Design {
  return loadInput(content);
}

/** Runs all rules. Errors come first. */
export function check(design: Design, options: CheckOptions = {}): Finding[] {
  const { findings } = engine.analyze(toEngineDesign(design));
  return plainFindings(findings.filter(({ waived }) => waived === undefined || options.includeWaived === true));
}

/** Simulates a network partition and the failure of elements, one after the other. */
export function simulate(design: Design, options: SimulateOptions = {}): Simulation {
  return simulateDesign(toEngineDesign(design), options);
}

/** Draws the diagram: text for DOT, SVG and draw.io, bytes for PNG. */
export function render(design: Design, options: RenderOptions & { readonly format: 'png' }): Promise<Uint8Array>;
export function render(
  design: Design,
  options?: RenderOptions & { readonly format?: 'dot' | 'svg' | 'drawio' },
): Promise<string>;
export function render(design: Design, options?: RenderOptions): Promise<string | Uint8Array>;
export async function render(design: Design, options: RenderOptions = {}): Promise<string | Uint8Array> {
  return renderDesign(toEngineDesign(design), options);
}

/** Draws one file for each view of the design. The same design gives the same names and bytes. */
export async function renderViews(design: Design, options: RenderViewsOptions = {}): Promise<FigureFile[]> {
  return renderAllViews(toEngineDesign(design), options);
}

/** Lists the files of `renderViews` that are missing from `files` or differ there. Other files are ignored. */
export async function checkViews(
  design: Design,
  files: readonly FigureFile[],
  options: RenderViewsOptions = {},
): Promise<OutdatedFile[]> {
  if (!Array.isArray(files)) throw invalidOption('files', 'expected an array of files with a path and content.');
  const contents = new Map(files.map(({ path, content }: FigureFile) => [path, content]));
  return findOutdated(await renderViews(design, options), (path) => contents.get(path));
}

/** Writes the design document. The main file comes first; Markdown and reST have their figures as further files. */
export async function writeDocument(design: Design, options: DocumentOptions = {}): Promise<FigureFile[]> {
  return writeDocumentFiles(toEngineDesign(design), {
    ...options,
    since: options.since && readSide(options.since),
    alternatives: options.alternatives?.map(toEngineDesign),
  });
}

/** Lists what to buy, as the text of a CSV file. It has the rows of the design document's table. */
export function writeHardwareList(design: Design): string {
  return printHardwareCsv(engine, toEngineDesign(design));
}

/** Generates the configuration bundle. Errors in the design block it. */
export async function bundle(design: Design): Promise<BundleFile[]> {
  return [...(await bundleDesign(toEngineDesign(design)))];
}

/** Finds the cut sets of each service, and estimates downtime, recovery and capacity. */
export function analyze(design: Design, { order = 2 }: AnalyzeOptions = {}): Resilience {
  if (![1, 2, 3].includes(order)) throw invalidOption('order', 'expected 1, 2 or 3.');
  return JSON.parse(JSON.stringify(analyzeResilience(engine.simulate(toEngineDesign(design)), order))) as Resilience;
}

/** Analyzes several designs. Each has the figures that `analyze` gives it. */
export function compare(designs: readonly Design[], { order = 2 }: AnalyzeOptions = {}): Resilience[] {
  if (!Array.isArray(designs)) throw invalidOption('designs', 'expected an array of designs.');
  if (![1, 2, 3].includes(order)) throw invalidOption('order', 'expected 1, 2 or 3.');
  return JSON.parse(JSON.stringify(compareResilience(designs.map(toEngineDesign), order))) as Resilience[];
}

/** Finds the smallest set of changes with which a design meets a goal, or what limits it. Default: the goal in the design. */
export function improve(design: Design, goal?: Goal): Improvement {
  const checked = toEngineDesign(design);
  const wanted = goalSchema.safeParse(goal ?? checked.goal ?? {});
  const merged = wanted.success ? changeGoal(undefined, wanted.data) : undefined;
  if (!merged)
    throw invalidOption(
      'goal',
      'expected maxDowntimeMinutes, maxRtoSeconds or maxRpoSeconds as a number from 0, or survives.',
    );
  const result = improveDesign(checked, merged);
  if (!result.ok) throw new QuorateError('invalid-input', [{ place: '', message: result.error }]);
  const { design: improved, ...report } = result.value;
  return {
    ...(JSON.parse(JSON.stringify(report)) as Omit<Improvement, 'design'>),
    design: loadInput(printDesign(improved)),
  };
}

/** Builds a design from the configuration files of a running system, or from ZIP archives of them. */
export function importFiles(files: readonly ConfigFile[]): Import {
  return importConfigFiles(files);
}

/** Builds a design from the DOT graphs in a file. What is not recognized as storage becomes boxes, frames and arrows. */
export function importDot(content: string | Uint8Array): Promise<DotImport> {
  return importDotText(content);
}

/** Reads a look file, or takes a look from a DOT graph. That look starts from the built-in look of `design`, or from Modern. */
export async function importLook(content: string | Uint8Array, design?: Design): Promise<LookImport> {
  return readLook(content, design ? toEngineDesign(design) : { look: 'modern' });
}

/** Lists the differences between two inputs. Each input is a design or a list of configuration files. */
export function diff(first: Design | readonly ConfigFile[], second: Design | readonly ConfigFile[]): Diff {
  const sides = [readSide(first), readSide(second)] as const;
  return { differences: [...findDifferences(...sides)], caveats: [...findComparisonCaveats(...sides)] };
}

/** Summarizes the change from the first input to the second, and the change in downtime, for which it analyzes both designs. */
export function summarizeDiff(
  first: Design | readonly ConfigFile[],
  second: Design | readonly ConfigFile[],
): DiffSummary {
  return summarizeInputs(readSide(first), readSide(second));
}

/** Draws one SVG figure with what is added, removed and changed from the first input to the second. It embeds no design. */
export async function renderDiff(
  first: Design | readonly ConfigFile[],
  second: Design | readonly ConfigFile[],
  options: RenderDiffOptions = {},
): Promise<string> {
  return renderInputs(readSide(first), readSide(second), options);
}

/** Plans the steps that change a running cluster into the target. `current` is a design or a list of configuration files. */
export function plan(
  current: Design | readonly ConfigFile[],
  target: Design,
  { replace = [] }: PlanOptions = {},
): Plan {
  if (!Array.isArray(replace) || replace.some((name) => typeof name !== 'string'))
    throw invalidOption('replace', 'expected an array of HOST or HOST:DEVICE.');
  const result = planChange(readSide(current), toEngineDesign(target), { replaced: replace });
  if (!result.ok) throw new QuorateError(result.error.reason, result.error.problems);
  const { warning, steps, caveats, files } = result.value;
  return { ...(warning !== undefined && { warning }), steps: [...steps], caveats: [...caveats], files: [...files] };
}

function readSide(input: Design | readonly ConfigFile[]): DiffInput {
  return isFileList(input)
    ? { ...readConfigFiles(input), isConfig: true }
    : { design: toEngineDesign(input), isConfig: false };
}

function isFileList(input: Design | readonly ConfigFile[]): input is readonly ConfigFile[] {
  return Array.isArray(input);
}
