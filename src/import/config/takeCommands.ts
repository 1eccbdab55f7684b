import type { SourceLine } from '#core/model/imported.ts';
import { lineAt, quoted, type Section } from '#formats/config/source.ts';
import type { CommandList } from './commandList.ts';
import { isSentence } from './isProse.ts';
import { APPLIED_CALL, SHOWS_CONFIGURATION, WRAPPER } from './programs.ts';
import { readPrompt, type PromptedLine } from './readPrompt.ts';

/** A line that ends the text before it and may introduce the next: a command, a header or a code fence. */
export interface Heading {
  readonly host: string | undefined;
  /** The file that the following text is from. */
  readonly path: string | undefined;
  /** True for an editor or a here-document, which writes the following text. */
  readonly isEdit: boolean;
}

/** A command line of a terminal session, and the host in its prompt. */
export interface TypedCommand {
  readonly text: string;
  readonly at: SourceLine;
  readonly host: string | undefined;
}

export interface TakenCommands {
  /** The lines of the text, with blanks in place of the commands and the headings. */
  readonly rest: readonly string[];
  /** The headings by line index. */
  readonly headings: ReadonlyMap<number, Heading>;
  /** For the index of each line that belongs to an earlier command, the index of that command. */
  readonly continued: ReadonlyMap<number, number>;
  /** The indexes of the lines that set a variable which a command may use. */
  readonly assignments: ReadonlyMap<number, string>;
  /** The commands that were run, of any program. */
  readonly run: readonly TypedCommand[];
}

/** The header that `head`, `tail` and the collection script print: `==> host:/path <==`. */
const HEADER = /^==> (?:([\w.-]+):(?=\S))?(.+) <==$/;
const ASSIGNMENT = /^(\s*)(?:export |readonly |local )?(\w+)=(?:("[^"$`]*"|'[^']*'|[^\s"'$`(;]*)\s*(?:#.*)?$)?/;
const HERE_DOCUMENT = /<<-? ?\\?["']?(\w+)/;
const EDITOR = /^(?:sudo )?(?:vim?|nano|emacs|mcedit) (\S+)$/;
const IS_APPLIED = new RegExp(`^${WRAPPER}(?:${APPLIED_CALL})`);
const WARNING = /^\s*(?:(?:deprecation )?warning: |info: |$)/i;
const FAILURE =
  /^\s*(?:error: |usage: |(?:volume|peer) [\w -]+: (?:\S+: )?failed|\S+ \S+ command not found|wrong brick type)/i;
/** The output that belongs to a command: the confirmation of gluster, and the warning of pcs about an agent. */
const ANSWER = /^\s*(?:(?:volume|peer) [\w -]+: (?:\S+: )?success|Warning: Agent '\S+' is not installed)/;
const MAX_WARNINGS = 10;

/** Takes the commands on lines of their own out of a text with prompts, output and prose, and adds them to the list. */
export function takeCommands(text: Section, list: CommandList, isConfigFile: boolean): TakenCommands {
  const { lines } = text;
  const isScript = lines[0]?.startsWith('#!') === true;
  // Tutorials use the hash sign as the prompt. In files, and among commands without any prompt, it starts a comment.
  const hasComments = isScript || isConfigFile || lines.some((line) => line.startsWith('==> ') || isBareCommand(line));
  const rest = [...lines];
  const [headings, continued] = [new Map<number, Heading>(), new Map<number, number>()];
  const assignments = new Map<number, string>();
  const run: TypedCommand[] = [];
  let terminator: { readonly word: string; readonly index: number } | undefined;
  for (let index = 0; index < lines.length; index += 1) {
    const line = lines[index] ?? '';
    const start = line.slice(0, 400).trim();
    if (start === '') continue;
    const [header, host, path] = HEADER.exec(start) ?? [];
    if (header || start.startsWith('```') || start === terminator?.word) {
      if (start === terminator?.word) continued.set(index, terminator.index);
      headings.set(index, { host, path, isEdit: false });
      rest[index] = '';
      terminator = undefined;
      continue;
    }
    if (!isConfigFile && assign(line.slice(0, 400), list)) {
      assignments.set(index, ASSIGNMENT.exec(line)?.[2] ?? '');
      continue;
    }
    const typed = readPrompt(line, isScript && !terminator);
    if (!typed || (!isScript && typed.prompt !== 'shell' && readsAsProse(typed.text))) continue;
    const isOutput = SHOWS_CONFIGURATION.test(typed.text.slice(0, 400));
    if (isConfigFile && typed.prompt !== 'shell' && !isOutput) continue;
    const { command, end } = joinLines(lines, index, typed, isScript);
    const at = lineAt(text, index, command);
    const brief = command.slice(0, 400);
    const word = HERE_DOCUMENT.exec(brief)?.[1];
    const isEdit = word !== undefined || EDITOR.test(brief);
    if (typed.prompt === 'hash' && hasComments && !isOutput) {
      if (IS_APPLIED.test(brief)) list.add(command, at, 'This command is in a comment, so it was not applied.');
      continue;
    }
    if (word !== undefined) terminator = { word, index };
    const answer = ANSWER.test(lines[end]?.slice(0, 400) ?? '') ? lineAt(text, end) : undefined;
    const failure = failureAfter(lines, end);
    if (!isEdit && !assign(brief, list)) list.add(command, at, failure, answer);
    if (failure === undefined) run.push({ text: brief, at, host: typed.host });
    if (typed.prompt !== 'hash' || isOutput || isEdit)
      headings.set(index, { host: typed.host, path: pathIn(brief), isEdit });
    const last = answer ? end + 1 : end;
    for (let next = index + 1; next < last; next += 1) continued.set(next, index);
    rest.fill('', index, last);
    index = last - 1;
  }
  return { rest, headings, continued, assignments, run };
}

function isBareCommand(line: string): boolean {
  const text = line.slice(0, 400).trim();
  return IS_APPLIED.test(text) && !SHOWS_CONFIGURATION.test(text) && !readsAsProse(text);
}

/** True for a sentence that starts with the name of a command, such as "pcs node standby fails". */
function readsAsProse(text: string): boolean {
  const bare = text.slice(0, 400).replace(/"[^"]*"?|\s#.*/g, '');
  return (
    isSentence(text) ||
    /\s(?:works|fails|failed|gives|returns|shows|says|hangs|output|commands?)[.,:]?(?:\s|$)/.test(bare)
  );
}

/** Records `NAME=value`. A value that needs a shell, or that is indented as in a condition, makes the variable unknown. */
function assign(line: string, { variables }: CommandList): boolean {
  const [, indent, name, value] = ASSIGNMENT.exec(line) ?? [];
  const loop = /^\s*(?:for|read(?: -r)?) (\w+)/.exec(line)?.[1];
  if (loop !== undefined) variables.delete(loop);
  if (name === undefined) return false;
  if (value === undefined || indent !== '') variables.delete(name);
  else variables.set(name, value.replace(/^(["'])(.*)\1$/, '$2'));
  return true;
}

/** A command with the lines that continue it, and the index of the line after them. */
function joinLines(
  lines: readonly string[],
  index: number,
  { text }: PromptedLine,
  isScript: boolean,
): { readonly command: string; readonly end: number } {
  const start = text.slice(0, 400);
  // Mail and wikis lose the backslashes that continue a line.
  const wrapped = /\bgluster (?:-|v)/.test(start)
    ? /^\s*(?:[\w.{},-]+:\/\S*(?:\s+|$))+(?:force|\\)?\s*$|^\s*force\s*$/
    : isScript || !/ (?:create|primitive|ms|clone|update) /.test(start)
      ? /^\s*(?:(?:params|meta|op \w+) [\w-]+=|\s[\w-]+=)/
      : /^\s*(?:(?:params|meta|op \w+|promotable|clone(?= [\w-]+=)) [\w-]+=|\s[\w-]+=|[a-z][\w-]*=\S|--[a-z]+ )/;
  const parts = [text];
  let end = index + 1;
  for (; end < lines.length; end += 1) {
    const [last, next] = [parts.at(-1) ?? '', lines[end] ?? ''];
    const isContinued = last.endsWith('\\');
    if (!isContinued && !(IS_APPLIED.test(start) && wrapped.test(next.slice(0, 400)))) break;
    if (isContinued) parts[parts.length - 1] = last.slice(0, -1);
    parts.push(next.trim());
  }
  return { command: parts.join(' ').replace(/\\$/, '').trim(), end };
}

/** The reason not to apply a command, if its output starts with an error. */
function failureAfter(lines: readonly string[], end: number): string | undefined {
  const following = lines.slice(end, end + MAX_WARNINGS).map((line) => line.slice(0, 400));
  const answer = following.find((line, offset) => !WARNING.test(line) || (offset === 0 && line.trim() === ''));
  return FAILURE.test(answer ?? '')
    ? `This command was not applied, because it failed: ${quoted(answer?.trim() ?? '')}.`
    : undefined;
}

/** The file that a command prints or writes. */
function pathIn(command: string): string | undefined {
  const written = HERE_DOCUMENT.test(command) ? /(?:>>? ?|\btee (?:-a )?)([^\s<>]+)/.exec(command) : undefined;
  return (written ?? EDITOR.exec(command) ?? /\bcat (\S+)$/.exec(command))?.[1];
}
