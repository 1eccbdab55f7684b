import type { SourceLine } from '#core/model/imported.ts';
import type { Command } from '#formats/config/command.ts';
import { ConfigError, leaveOut, quoted, type Report } from '#formats/config/source.ts';
import { COMMAND_FORMATS, mayChangeSystem } from './programs.ts';
import { splitCalls, UNEXPANDED, type Call } from './splitCalls.ts';

/** Collects the commands of one text. Each call that may change the system is either kept to be applied, or reported. */
export interface CommandList {
  readonly commands: readonly Command[];
  /** The programs of all calls that were kept or reported. */
  readonly programs: ReadonlySet<string>;
  /** The values of the shell variables so far. */
  readonly variables: Map<string, string>;
  /** Adds a command line. `obstacle` is a reason not to apply it. Returns whether it may change the system. */
  add(text: string, at: SourceLine, obstacle?: string, answer?: SourceLine): boolean;
}

const PLACEHOLDER = /^(?:[\w-]+=)?<[\w-]+(?:>(?::\/.*)?)?$/;

/** With `isFound`, the text comes from a folder or an archive. Only its gluster commands are kept then, as a bundle needs. */
export function createCommandList(report: Report, isFound: boolean): CommandList {
  const commands: Command[] = [];
  const programs = new Set<string>();
  const variables = new Map<string, string>();
  const skip = (at: SourceLine, reason: string): void =>
    leaveOut(report, { at }, reason, isFound ? 'detail' : undefined);
  const addCall = ({ program, words, at, needsShell, answer }: Call, obstacle: string | undefined): void => {
    programs.add(program);
    if (obstacle !== undefined) skip(at, obstacle);
    else if (!COMMAND_FORMATS.has(program))
      skip(
        at,
        `This ${quoted(program)} command may change the system. Only pcs, crm and gluster commands are applied.`,
      );
    else if (isFound && program !== 'gluster') skip(at, SCRIPT_IN_FOLDER);
    else if (words.some((word) => PLACEHOLDER.test(word.slice(0, 400))))
      skip(at, 'This command has a placeholder in angle brackets, so it was not applied.');
    else if (program === 'gluster' ? needsShell || words.some(isUnexpandedBrick) : words.some(isUnexpandedName))
      leaveOut(report, { at }, 'A command that needs a shell to expand it was not imported.');
    else {
      if (needsShell) report(at, 'This command has a shell variable, which was imported as written.');
      commands.push({ program, words, at, answer });
    }
  };
  return {
    commands,
    programs,
    variables,
    add: (text, at, obstacle, answer) => {
      try {
        const calls = splitCalls(text, at, variables).filter((call) => call.writesFile || mayChangeSystem(call));
        for (const call of calls) addCall({ ...call, answer }, obstacle);
        return calls.length > 0;
      } catch (error) {
        if (!(error instanceof ConfigError)) throw error;
        skip(at, `This command was not applied. ${error.message}`);
        return true;
      }
    },
  };
}

function isUnexpandedBrick(word: string): boolean {
  return word.includes('{') && word.includes(':/');
}

/** An unknown value in a setting is imported as written, but one in a name would add an element that does not exist. */
function isUnexpandedName(word: string): boolean {
  return !word.includes('=') && UNEXPANDED.test(word);
}

export const SCRIPT_IN_FOLDER =
  'Commands of pcs and crm are not applied from a folder or an archive. To apply them, give the file separately.';
