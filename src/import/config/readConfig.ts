import type { SourceLine } from '#core/model/imported.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import {
  ConfigError,
  ConfigLimitError,
  contentLines,
  leaveOut,
  lineAt,
  quoted,
  reportTo,
  type Remark,
  type Report,
  type Section,
} from '#formats/config/source.ts';
import { emptyConfig } from '#formats/pacemaker/pacemakerConfig.ts';
import { formatCount, MAX_CONFIG_LENGTH } from '../limits.ts';
import { applyCommands } from './applyCommands.ts';
import { countCitations, type Citations } from './citations.ts';
import { cleanText } from './cleanText.ts';
import { findExcerpt, isMessage } from './findExcerpt.ts';
import { formatOfPath, FORMATS, type ConfigDocument } from './formats.ts';
import { reasonToSkip, type ConfigText } from './holdsConfig.ts';
import { isPlainText } from './isProse.ts';
import type { ReadFile } from './markLines.ts';
import { orderCommands } from './orderCommands.ts';
import { removeQuoting } from './removeQuoting.ts';
import { removeSecrets } from '#secrets/removeSecrets.ts';
import { scanText, type ScannedText } from './scanText.ts';
import type { DetectedSection } from './splitSections.ts';
import { parseCrmMonText } from '#formats/pacemaker/parseCrmMon.ts';

export interface ParsedConfig {
  readonly documents: readonly ConfigDocument[];
  /** The secrets that were removed. */
  readonly secrets: readonly Remark[];
  /** Messages about the content that was not read. */
  readonly remarks: readonly Remark[];
  /** The files whose current content is missing, although the others were read. */
  readonly gaps: readonly Remark[];
  /** The files that were not read, with the reason for each. */
  readonly skipped: readonly { readonly name: string; readonly reason: string }[];
  /** The files that were read and the lines that their parsed items cite, for `markLines`. */
  readonly files: readonly ReadFile[];
  readonly citations: Citations;
}

interface Reading {
  readonly documents: ConfigDocument[];
  readonly citations: Citations;
  readonly errors: Remark[];
  /** The commands that edit a file after it was printed. */
  readonly edits: Remark[];
  /** The errors in the passages that were left out. They count only if nothing else was read. */
  readonly excerpts: Remark[];
  readonly report: Report;
}

const MAX_ERRORS = 100;
/** Each excerpt causes its section to be parsed again. */
const MAX_EXCERPTS = 10;

/** Detects and parses the configuration in the files, and applies their commands. A malformed section is left out. It fails past a limit, and if nothing else is left. */
export function readConfig(given: readonly ConfigText[]): Result<ParsedConfig, readonly Remark[]> {
  const [secrets, remarks, errors]: [Remark[], Remark[], Remark[]] = [[], [], []];
  const reading: Reading = {
    documents: [],
    citations: new Map(),
    errors,
    edits: [],
    excerpts: [],
    report: reportTo(remarks),
  };
  const skipped: ParsedConfig['skipped'][number][] = [];
  const files: (ReadFile & { readonly position: number })[] = [];
  let length = 0;
  for (const [index, file] of given.entries()) {
    const { name, isFound = false, position = index } = file;
    const reason = reasonToSkip(file);
    if (reason !== undefined) {
      skipped.push({ name, reason });
      // A key that only root can read is no loss. A folder or the output of the collection script may be one.
      if (file.error !== undefined && (!isFound || formatOfPath(name) || /(?:\.txt|\/)$/.test(name)))
        errors.push({ at: { file: name.slice(-200), line: 1, text: '' }, message: reason });
      continue;
    }
    const whole = cleanText(file.text);
    length += whole.length;
    const at = { file: name, line: 1, text: '' };
    if (length > MAX_CONFIG_LENGTH) {
      return fail([{ at, message: `The files exceed the limit of ${formatCount(MAX_CONFIG_LENGTH)} characters.` }]);
    }
    const unquoted = removeQuoting(whole);
    const { text, secrets: removed } = removeSecrets(unquoted.text);
    for (const secret of removed)
      secrets.push({ at: { ...at, line: secret.line }, message: `The secret ${quoted(secret.name)} was removed.` });
    const scanned = scanText(name, { ...unquoted, text }, isFound);
    for (const remark of scanned.remarks) remarks.push(remark);
    reportOtherText(scanned, reading.report);
    const read = parseSections(scanned, reading, !isFound && !formatOfPath(name) && isMessage(scanned));
    if (!read || errors.length >= MAX_ERRORS) return fail(errors);
    files.push({ ...read, position });
  }
  const { citations, report } = reading;
  const scripts = files.toSorted((a, b) => a.position - b.position).map(({ commands }) => commands);
  const commands = orderCommands(scripts.filter((script) => script.length > 0));
  for (const { at } of commands) citations.set(at, 1);
  try {
    const places = new Map(files.map(({ whole }, index) => [lineAt(whole, 0).file, index]));
    const placeOf = ({ at }: ConfigDocument): number => places.get(at.file) ?? 0;
    const documents = applyCommands(commands, reading.documents, report).toSorted(
      (a, b) => placeOf(a) - placeOf(b) || a.at.line - b.at.line,
    );
    const { excerpts, edits } = reading;
    if (documents.length === 0 && errors.length + excerpts.length > 0)
      return fail(errors.length > 0 ? errors : excerpts);
    return succeed({ documents, secrets, remarks, gaps: [...errors.map(asGap), ...edits], skipped, files, citations });
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return fail([{ at: error.at, message: error.message }]);
  }
}

/** The finding about an error that kept a file out of the design. */
export function asGap({ at, message }: Remark): Remark {
  return { at, message: `${message} The design lacks this part of ${at.file}.` };
}

/**
 * In a message, a passage that is not valid on its own is left out, and the rest of its section is parsed again. Undefined if a section is
 * past a limit.
 */
function parseSections(scanned: ScannedText, reading: Reading, mayHaveExcerpts: boolean): ReadFile | undefined {
  const { errors, excerpts, report } = reading;
  const file = { ...scanned, marked: new Set<number>(), starts: new Map<DetectedSection, SourceLine>() };
  const pending = scanned.sections.toReversed();
  for (let section = pending.pop(); section && errors.length < MAX_ERRORS; section = pending.pop()) {
    const rewrite = scanned.rewrites.get(section);
    const whole = { at: lineAt(section, 0), lines: contentLines(section) };
    if (rewrite?.isReplaced) {
      const reason = `This content of ${quoted(section.path)} was not imported, because line ${rewrite.at.line} changes the file.`;
      leaveOut(report, whole, reason);
      continue;
    }
    try {
      parseSection(section, file, reading);
      const message = `This command changes ${quoted(section.path)} after it was printed, so the design has its earlier content.`;
      if (rewrite) reading.edits.push({ at: rewrite.at, message });
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error;
      const { at, message } = error;
      const isPastLimit = error instanceof ConfigLimitError;
      const isExcerpt = mayHaveExcerpts && excerpts.length < MAX_EXCERPTS && !isPastLimit;
      (isExcerpt ? excerpts : errors).push({ at, message });
      if (isPastLimit) return undefined;
      if (!isExcerpt) {
        leaveOut(report, whole, `This was not imported, because of an error in line ${at.line}.`, 'detail');
        continue;
      }
      const [start, end] = findExcerpt(section, at.line, scanned);
      const lines = contentLines({
        ...section,
        firstLine: section.firstLine + start,
        lines: section.lines.slice(start, end),
      });
      leaveOut(
        report,
        { at, lines },
        `${message} This passage was taken as an excerpt and not imported. Add the whole file.`,
      );
      const rest = { ...section, lines: [...section.lines].fill('', start, end) };
      if (contentLines(rest).length > 0) pending.push(rest);
    }
  }
  return { ...file, sections: [...file.starts.keys()] };
}

/** @throws ConfigError before it records anything. */
function parseSection(
  section: DetectedSection,
  {
    whole,
    marked,
    starts,
  }: ScannedText & { readonly marked: Set<number>; readonly starts: Map<DetectedSection, SourceLine> },
  { documents, citations, report }: Reading,
): void {
  const { format, path, host } = section;
  const [used, remarks]: [number[], Remark[]] = [[], []];
  const isOfFile = format === 'crm-mon' && /\bpcs -f\b/.test(whole.lines[section.headingIndex ?? -1] ?? '');
  const content = isOfFile
    ? readStatusOfFile(section, reportTo(remarks))
    : FORMATS[format].parse({ ...section, markUsed: (line) => void used.push(line) }, reportTo(remarks));
  for (const line of used) marked.add(line);
  for (const one of remarks) report(one.at, one.message, one.kind, one.leftOut);
  // The line at which a whole configuration starts says nothing about its use.
  countCitations(citations, Array.isArray(content) ? content : { ...content, at: undefined }, 1);
  const at = lineAt(section, 0);
  starts.set(section, at);
  documents.push({ format, path, host, at, content } as ConfigDocument);
}

/** With `-f`, pcs shows the new resources of a file as stopped, so only the names of the nodes are read. */
function readStatusOfFile(section: Section, report: Report): ConfigDocument<'crm-mon'>['content'] {
  for (const { at } of contentLines(section))
    leaveOut(report, { at }, 'This is the status of a file, not of the running cluster.', 'detail');
  const { at, mentionedNodes = [] } = parseCrmMonText(section, () => undefined);
  return { ...emptyConfig(at), mentionedNodes };
}

/** Reports the first line of each passage that is not configuration, a command or prose. */
function reportOtherText({ whole, otherText }: ScannedText, report: Report): void {
  let isInPassage = false;
  for (const [index, line] of whole.lines.entries()) {
    const other = otherText[index] ?? '';
    if (other === '') isInPassage &&= line.trim() === '';
    else if (!isInPassage && !isPlainText(other)) {
      report(lineAt(whole, index), 'The text that starts here is in no known format and was not imported.');
      isInPassage = true;
    }
  }
}
