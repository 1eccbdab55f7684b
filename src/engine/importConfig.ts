import { mergeConfig } from './mergeConfig.ts';
import { putElements, type NewId } from '#core/edits/edit.ts';
import type { Design, TargetOs } from '#core/model/design.ts';
import { MAX_DESIGN_LENGTH } from '#core/model/loadDesign.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import { FORMAT_NAMES } from '#import/config/formats.ts';
import type { ConfigText } from '#import/config/holdsConfig.ts';
import { markLines, type MarkedLine } from '#import/config/markLines.ts';
import { asGap, readConfig, type ParsedConfig } from '#import/config/readConfig.ts';
import { selectDocuments } from '#import/config/selectDocuments.ts';
import {
  ConfigError,
  ConfigLimitError,
  formatSourceLocation,
  leaveOut,
  reportTo,
  type Remark,
} from '#formats/config/source.ts';
import type { ImportProblem } from '#import/draft.ts';
import { formatCount } from '#import/limits.ts';
import { configImporters } from '#kinds/configImporters.ts';
import { blankDesign } from './blankDesign.ts';
import { engine } from './editorEngine.ts';

/** A design from configuration files, and the report on it. */
export interface ConfigImport {
  readonly design: Design;
  /** Each file that was read, with the names of its formats. */
  readonly files: readonly { readonly name: string; readonly formats: readonly string[] }[];
  readonly secrets: readonly ImportProblem[];
  /** What was left out, simplified or assumed. */
  readonly remarks: readonly ImportProblem[];
  /** The remarks about statements that were dropped or changed by the import. */
  readonly losses: readonly ImportProblem[];
  /** The files that were not read. Each has its name as the place, and the reason as the message. */
  readonly skipped: readonly ImportProblem[];
  /** Every line of the other files that is not blank, with what became of it. */
  readonly lines: readonly MarkedLine[];
}

export interface ConfigImportOptions {
  readonly newId: NewId;
  /** The target OS. It overrides what the files specify. */
  readonly targetOs?: TargetOs | undefined;
}

const NOTHING_DESCRIBED =
  'The files describe no host or volume. Run the script from quorate import --collect-script on each host, and import its output.';

/** Builds one design from the configuration files of a running system. A malformed one is left out, and becomes a finding. */
export function importConfig(
  files: readonly ConfigText[],
  options: ConfigImportOptions,
): Result<ConfigImport, readonly ImportProblem[]> {
  const parsed = readConfig(files);
  if (!parsed.ok) return fail(problemsOf(parsed.error));
  const result = importParsed(parsed.value, options, MAX_RETRIES);
  return result.ok ? result : fail([...problemsOf(parsed.value.gaps), ...result.error]);
}

/** How many documents can be left out because of an error that shows only when they are merged. Each repeats the merge. */
const MAX_RETRIES = 5;

function importParsed(
  parsed: ParsedConfig,
  { newId, targetOs }: ConfigImportOptions,
  retries: number,
): Result<ConfigImport, readonly ImportProblem[]> {
  const { secrets, gaps, files: read, citations } = parsed;
  const skipped = parsed.skipped.map(({ name, reason }) => ({ place: name, message: reason }));
  if (parsed.documents.length === 0) {
    const message =
      read.length > 0 ? NOTHING_DESCRIBED : 'No file contains configuration in a format that Quorate reads.';
    const readable = skipped.filter((file) => file.message.includes('separately'));
    return fail([{ place: '', message }, ...problemsOf(parsed.remarks), ...readable]);
  }
  const unused: Remark[] = [];
  const documents = selectDocuments(parsed.documents, reportTo(unused));
  if (documents.length === 0)
    return fail([
      ...problemsOf(unused),
      ...problemsOf(parsed.remarks),
      { place: '', message: 'Nothing was imported.' },
    ]);
  try {
    const { title, elements: merged, review, ...settings } = mergeConfig(documents, gaps, newId, targetOs);
    const draft = putElements({ ...blankDesign(title), ...settings }, merged);
    const analysis = engine.analyze(draft);
    const { elements, remarks: own } = review(analysis);
    const reported = [...parsed.remarks, ...unused, ...own];
    const { lines, unread } = markLines(read, citations, reported);
    const all = [...reported, ...unread];
    const remarks = problemsOf(all);
    if (elements.length === 0) return fail([{ place: '', message: NOTHING_DESCRIBED }, ...remarks]);
    const design = putElements(draft, [
      ...elements,
      ...configImporters.flatMap(({ complete }) => complete?.(analysis.index, analysis.managed) ?? []),
    ]);
    if (printDesign(design).length > MAX_DESIGN_LENGTH) {
      return fail([
        { place: '', message: `The design would exceed the limit of ${formatCount(MAX_DESIGN_LENGTH)} characters.` },
      ]);
    }
    const formats = new Map<string, Set<string>>();
    for (const { at, format } of documents)
      formats.set(at.file, (formats.get(at.file) ?? new Set<string>()).add(FORMAT_NAMES[format]));
    return succeed({
      design,
      files: [...formats].map(([name, names]) => ({ name, formats: [...names] })),
      secrets: problemsOf(secrets),
      remarks,
      losses: problemsOf([...gaps, ...all.filter(({ kind }) => kind !== 'note')]),
      skipped,
      lines,
    });
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    const rest = retries > 0 && !(error instanceof ConfigLimitError) ? withoutCause(parsed, error) : undefined;
    const result = rest && importParsed(rest, { newId, targetOs }, retries - 1);
    return result?.ok ? result : fail(problemsOf([error]));
  }
}

/** Leaves out the document that has the line of an error. */
function withoutCause(parsed: ParsedConfig, error: ConfigError): ParsedConfig | undefined {
  const cause = parsed.documents.findLast(({ at }) => at.file === error.at.file && at.line <= error.at.line);
  if (!cause) return undefined;
  const remarks = [...parsed.remarks];
  leaveOut(reportTo(remarks), cause, `This was not imported, because of an error in line ${error.at.line}.`, 'detail');
  const documents = parsed.documents.filter((one) => one !== cause);
  return { ...parsed, documents, remarks, gaps: [...parsed.gaps, asGap(error)] };
}

/** The mistakes that an import found in the files themselves. They are also findings of the design. */
export function mistakesIn({ elements }: Design): readonly ImportProblem[] {
  return problemsOf(
    Object.values(elements)
      .flatMap(({ imported }) => imported?.mistakes ?? [])
      .map((at) => ({ at, message: at.message })),
  );
}

/** Sorted by file and line, without repeats and details. */
function problemsOf(remarks: readonly Remark[]): readonly ImportProblem[] {
  const sorted = remarks
    .filter(({ kind }) => kind !== 'detail')
    .sort((a, b) => (a.at.file === b.at.file ? a.at.line - b.at.line : a.at.file < b.at.file ? -1 : 1));
  return [
    ...new Map(
      sorted.map(({ at, message }) => [
        `${formatSourceLocation(at)} ${message}`,
        { place: formatSourceLocation(at), message },
      ]),
    ).values(),
  ];
}
