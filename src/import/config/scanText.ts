import type { Command } from '#formats/config/command.ts';
import { leaveOut, lineAt, reportTo, type Remark, type Section } from '#formats/config/source.ts';
import { createCommandList } from './commandList.ts';
import { findMentions } from './findMentions.ts';
import { findRewrites, type Rewrite } from './findRewrites.ts';
import { formatOfPath } from './formats.ts';
import type { UnquotedText } from './removeQuoting.ts';
import { splitSections, type DetectedSection } from './splitSections.ts';
import { takeCommands } from './takeCommands.ts';

/** A text, divided into sections, commands and other text. */
export interface ScannedText {
  readonly whole: Section;
  readonly sections: readonly DetectedSection[];
  /** The sections whose file a later command writes. */
  readonly rewrites: ReadonlyMap<DetectedSection, Rewrite>;
  /** The commands to apply, by line. */
  readonly commands: readonly Command[];
  /** The programs of all commands that may change the system, also of those that are only listed. */
  readonly programs: ReadonlySet<string>;
  /** For the index of each line that belongs to an earlier command, the index of that command. */
  readonly continued: ReadonlyMap<number, number>;
  /** The indexes of the prompts, headers and variables that sections and commands use. */
  readonly used: ReadonlySet<number>;
  /** The lines that are in no section and are no command, comment or heading. All others are blank. */
  readonly otherText: readonly string[];
  readonly remarks: readonly Remark[];
}

/** Divides a text. `isFound` says that it comes from a folder or an archive. */
export function scanText(file: string, { text, depths }: UnquotedText, isFound: boolean): ScannedText {
  const whole = { file, path: file, host: undefined, firstLine: 1, lines: text.split('\n') };
  const remarks: Remark[] = [];
  const report = reportTo(remarks);
  const list = createCommandList(report, isFound);
  const taken = takeCommands(whole, list, formatOfPath(file) !== undefined);
  const isScript = text.startsWith('#!');
  // A script holds configuration only in here-documents, and one with variables needs a shell.
  const sections = splitSections(file, taken, depths).filter(
    ({ headingIndex = -1, lines }) =>
      !isScript || (!isFound && taken.headings.get(headingIndex)?.isEdit && !lines.some((line) => /[$`]/.test(line))),
  );
  const otherText = taken.rest.map((line) => (/^\s*(?:#|$)/.test(line) ? '' : line));
  for (const { firstLine, lines } of sections)
    for (const [offset, line] of lines.entries()) if (line !== '') otherText[firstLine - 1 + offset] = '';

  const used = new Set(
    sections.flatMap(({ headingIndex = -1 }) =>
      whole.lines[headingIndex]?.includes('```') === false ? headingIndex : [],
    ),
  );
  for (const [index, { isEdit }] of taken.headings) {
    if (!isEdit || used.has(index)) continue;
    const reason = 'This command writes a file whose content is not given, needs a shell or is in no known format.';
    leaveOut(report, { at: lineAt(whole, index) }, reason, isFound ? 'detail' : undefined);
  }
  const references = new Set(taken.assignments.size > 0 ? text.match(/(?<=\$\{?)\w+/g) : []);
  for (const [index, name] of list.commands.length > 0 ? taken.assignments : []) {
    if (!references.has(name) || !list.variables.has(name)) continue;
    used.add(index);
    otherText[index] = '';
  }

  let names: ReadonlySet<string> | undefined;
  const namesOutsideProse = (): ReadonlySet<string> =>
    (names ??= new Set(whole.lines.flatMap((line, index) => (otherText[index] ? [] : (line.match(/\w+/g) ?? [])))));
  const mentions = findMentions({ ...whole, lines: isScript || isFound ? [] : otherText }, list, namesOutsideProse);
  for (const index of [...mentions.indexes, ...mentions.continued.keys()]) otherText[index] = '';
  return {
    whole,
    sections,
    rewrites: findRewrites(sections, taken.run),
    commands: list.commands.toSorted((a, b) => a.at.line - b.at.line),
    programs: list.programs,
    continued: new Map([...taken.continued, ...mentions.continued]),
    used,
    otherText,
    remarks,
  };
}
