import type { SourceLine } from '#core/model/imported.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { ConfigError } from '#formats/config/source.ts';
import { splitCalls, type Call } from './splitCalls.ts';
import type { DetectedSection } from './splitSections.ts';
import type { TypedCommand } from './takeCommands.ts';

/** A later command that writes the file of a section. */
export interface Rewrite {
  readonly at: SourceLine;
  /** True if the section is obsolete as a whole: the command replaces the file, or the file is printed again. */
  readonly isReplaced: boolean;
}

/** Finds the sections that no longer show the content of their file at the end of the text. */
export function findRewrites(
  sections: readonly DetectedSection[],
  commands: readonly TypedCommand[],
): ReadonlyMap<DetectedSection, Rewrite> {
  const byPath = groupBy(
    sections.filter(({ path, file }) => path !== file),
    ({ path }) => path,
  );
  const rewrites = new Map<DetectedSection, Rewrite>();
  if (byPath.size === 0) return rewrites;
  const writes = commands.flatMap((command) => writesOf(command).map((write) => ({ ...command, ...write })));
  const editLines = new Set(writes.map(({ at }) => at.line));
  for (const [path, all] of groupBy(writes, (one) => one.path)) {
    const copies = byPath.get(path)?.slice(-MAX_PER_FILE) ?? [];
    for (const section of copies) {
      const isHere = ({ host }: Pick<TypedCommand, 'host'>): boolean => !host || !section.host || host === section.host;
      const later = all.slice(-MAX_PER_FILE).filter((one) => one.at.line > section.firstLine && isHere(one));
      const headings = copies.filter(isHere).map(({ headingIndex = 0 }) => headingIndex + 1);
      const printed = Math.max(0, ...headings.filter((line) => !editLines.has(line)));
      const replacing = later.find(({ at, isReplaced }) => isReplaced || at.line < printed);
      // What an editor or a here-document adds is a section of its own.
      const write = replacing ?? later.find(({ at }) => !headings.includes(at.line));
      if (write) rewrites.set(section, { at: write.at, isReplaced: write === replacing });
    }
  }
  return rewrites;
}

/** The most copies and changes of one file that are compared. */
const MAX_PER_FILE = 100;

type Write = { readonly path: string; readonly isReplaced: boolean };

function writesOf({ text, at }: TypedCommand): readonly Write[] {
  // The file of the same name on another host.
  if (/^(?:sudo )?ssh /.test(text)) return [];
  const code = text.replace(/"[^"]*"|'[^']*'/g, (string) => (/[\s>]/.test(string) ? '' : string.slice(1, -1)));
  const redirected = Array.from(code.matchAll(/(>>?) ?([^\s<>;&|]+)/g), ([, sign, path = '']) => ({
    path,
    isReplaced: sign === '>',
  }));
  try {
    return [...redirected, ...splitCalls(text, at, new Map()).flatMap(writtenBy)];
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return [];
  }
}

function writtenBy({ program, words }: Call): readonly Write[] {
  const paths = words.filter((word) => !word.startsWith('-'));
  const has = (option: RegExp): boolean => words.some((word) => option.test(word));
  if (/^(?:cp|mv|scp|rsync|install)$/.test(program)) return paths.slice(-1).map((path) => ({ path, isReplaced: true }));
  const isEdit =
    /^(?:vim?|nano|emacs|mcedit|rm|tee)$/.test(program) ||
    (/^(?:sed|perl)$/.test(program) && has(/^(?:-[a-zA-Z]*i|--in-place)/));
  return isEdit ? paths.map((path) => ({ path, isReplaced: program === 'tee' && !has(/^(?:-a|--append)$/) })) : [];
}
