import { groupBy } from '#core/model/groupBy.ts';
import type { SourceLine } from '#core/model/imported.ts';
import { lineAt, type Remark } from '#formats/config/source.ts';
import { countCitations, type Citations } from './citations.ts';
import { FORMAT_NAMES, type Format } from './formats.ts';
import { isPlainText } from './isProse.ts';
import { nestLines } from './nestLines.ts';
import type { ScannedText } from './scanText.ts';
import type { DetectedSection } from './splitSections.ts';

/** What became of a line. Prose includes comments and the prompts of commands that only print. */
export type LineMark = 'used' | 'prose' | 'left-out';

/** A line that is not blank. Its text has no secrets. */
export interface MarkedLine extends SourceLine {
  readonly mark: LineMark;
  /** Why it was left out, or what the import assumed or simplified in a line that it used. */
  readonly reason?: string;
}

/** A file as the reader saw it. */
export interface ReadFile extends ScannedText {
  /** The numbers of the lines that parsers marked as used. */
  readonly marked: ReadonlySet<number>;
  /** The source line that stands for each parsed section as a whole. */
  readonly starts: ReadonlyMap<DetectedSection, SourceLine>;
}

/** The formats that describe a configuration. Their lines that no parser reads are reported, unlike the many such lines of a status. */
const CONFIGURATION = /^(?:drbd|crmsh|pcs|corosync|fstab|exports|multipath-conf|hosts|sbd)$/;
/** An element of a CIB, other than one that only holds others. */
const CIB_STATEMENT = /^<(?!\/|(?:cib|configuration|crm_config|\w+_set|\w+s|utilization|fencing-topology|template)\b)/;

type Verdict = Pick<MarkedLine, 'mark' | 'reason'>;
const [USED, PROSE]: readonly [Verdict, Verdict] = [{ mark: 'used' }, { mark: 'prose' }];
const leftOut = (reason: string): Verdict => ({ mark: 'left-out', reason });

interface Evidence {
  /** The numbers of the lines from which a parsed item was imported. */
  readonly cited: ReadonlySet<number>;
  /** For the number of each line, why an item that starts there or is cited there was left out. */
  readonly reasons: ReadonlyMap<number, string>;
  /** The reasons for which whole documents were left out. */
  readonly dropped: ReadonlyMap<SourceLine, string>;
}

/**
 * Gives every line that is not blank one mark. A line counts as used only with evidence: a parsed item cites it and was not left out, or
 * its parser marked it. So a line that a parser ignores is left out, and `unread` has a remark about it.
 */
export function markLines(
  files: readonly ReadFile[],
  parsed: Citations,
  remarks: readonly Remark[],
): { readonly lines: readonly MarkedLine[]; readonly unread: readonly Remark[] } {
  const citations = new Map(parsed);
  const dropped = new Map<SourceLine, string>();
  for (const { at, message, leftOut: item } of remarks) {
    if (!item || dropped.has(at)) continue;
    const own: Citations = new Map();
    countCitations(own, item, -1);
    for (const [line, count] of own) {
      citations.set(line, (citations.get(line) ?? 0) + count);
      if (!dropped.has(line)) dropped.set(line, message);
    }
  }
  const cited = groupBy(
    [...citations].filter(([, count]) => count > 0),
    ([{ file }]) => file,
  );
  const reasons = groupBy([...dropped], ([{ file }]) => file);
  const notes = groupBy(remarks, ({ at }) => `${at.line} ${at.file}`);
  const unread: Remark[] = [];
  const lines = files.flatMap((read) => {
    const { file } = lineAt(read.whole, 0);
    const starts = new Set(read.starts.values());
    const own = (reasons.get(file) ?? []).filter(([at]) => !starts.has(at));
    const evidence = {
      cited: new Set(cited.get(file)?.map(([{ line }]) => line)),
      reasons: new Map(own.toReversed().map(([{ line }, reason]) => [line, reason])),
      dropped,
    };
    return markFile(read, evidence, unread).flatMap((verdict, index): MarkedLine[] => {
      const text = read.whole.lines[index]?.trimEnd() ?? '';
      if (text === '') return [];
      const note = verdict.mark === 'used' && notes.get(`${index + 1} ${file}`)?.map(({ message }) => message);
      return [
        { file, line: index + 1, text, ...verdict, ...(note && { reason: [...new Set(note)].slice(0, 3).join(' ') }) },
      ];
    });
  });
  return { lines, unread };
}

function markFile(read: ReadFile, evidence: Evidence, unread: Remark[]): readonly Verdict[] {
  const verdicts = read.whole.lines.map((_, index): Verdict => {
    const reason = evidence.reasons.get(index + 1);
    if (evidence.cited.has(index + 1) || read.used.has(index)) return USED;
    if (reason !== undefined) return leftOut(reason);
    const other = read.otherText[index] ?? '';
    return other === '' || isPlainText(other) ? PROSE : leftOut('This text is in no format that Quorate reads.');
  });
  for (const [index, head] of read.continued)
    if (!evidence.cited.has(index + 1)) verdicts[index] = verdicts[head] ?? PROSE;
  for (const section of read.sections)
    for (const [offset, verdict] of markSection(section, read, evidence, unread).entries())
      if (verdict) verdicts[section.firstLine - 1 + offset] = verdict;
  return verdicts;
}

/** Blocks are used if a line in them is, and lines in a block that is left out are left out with it. */
function markSection(
  section: DetectedSection,
  { marked, starts }: ReadFile,
  { cited, reasons, dropped }: Evidence,
  unread: Remark[],
): readonly (Verdict | undefined)[] {
  const { format, firstLine, lines } = section;
  const nesting = nestLines(format, lines);
  const start = starts.get(section);
  const isCited = lines.some((_, index) => cited.has(firstLine + index));
  const ownReasons = lines.map((_, index) => reasons.get(firstLine + index));
  const whole = (start && dropped.get(start)) ?? (isCited || !isNested(format) ? undefined : ownReasons.find(Boolean));
  if (whole !== undefined) return nesting.map((line) => line && leftOut(whole));
  const statusIndex = [...lines, '<status'].findIndex((line) => line.includes('<status'));
  const verdicts: (Verdict | undefined)[] = [];
  for (const [index, line] of nesting.entries()) {
    const outer = verdicts[line?.head ?? line?.parent ?? -1];
    const reason = ownReasons[index] ?? outer?.reason;
    if (line && cited.has(firstLine + index)) verdicts[index] = USED;
    else if (line && reason !== undefined) verdicts[index] = leftOut(reason);
    else if (line && marked.has(firstLine + index)) verdicts[index] = USED;
  }
  const [parents, innerReasons] = [new Set<number | undefined>(), new Map<number | undefined, Verdict | undefined>()];
  for (const [index, line] of [...nesting.entries()].reverse()) {
    if (!line) continue;
    verdicts[index] ??= innerReasons.get(index);
    const outer = line.head ?? line.parent;
    if (line.head === undefined) parents.add(outer);
    if (outer !== undefined && verdicts[index] === USED) verdicts[outer] ??= USED;
    else innerReasons.set(outer, verdicts[index] ?? innerReasons.get(outer));
  }
  for (const [index, line] of nesting.entries()) {
    if (!line || verdicts[index]) continue;
    const text = lines[index]?.trim() ?? '';
    if (line.head !== undefined) verdicts[index] = verdicts[line.head];
    else if (text.startsWith('<?')) verdicts[index] = USED;
    else if (!parents.has(index) && /(?:[:{]|\{\s*\}|^<[\w-]+ ?\/>)$/.test(text.slice(-400)))
      verdicts[index] = leftOut('This section is empty.');
    else {
      const message = `Quorate does not read this line (${FORMAT_NAMES[format]}).`;
      const isConfiguration =
        format === 'cib' ? index < statusIndex && CIB_STATEMENT.test(text) : CONFIGURATION.test(format);
      if (isConfiguration && !parents.has(index)) unread.push({ at: lineAt(section, index), message });
      verdicts[index] = leftOut(message);
    }
  }
  return verdicts;
}

/** True for a format whose section is one item, so that a reason for leaving that out holds for all its lines. */
function isNested(format: Format): boolean {
  return /^(?:cib|crmsh|corosync|.*-xml)$/.test(format);
}
