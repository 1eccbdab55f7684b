import type { Options, Values } from './options.ts';
import { progress } from './progress.ts';
import { streams } from './streams.ts';

/** Exit codes of all commands. */
export const EXIT = {
  fine: 0,
  /** The design has errors, `diff` found a difference, or a figure is not current. */
  errors: 1,
  /** Something could not be read, or the command was misused. */
  usageError: 2,
} as const;

type Words = readonly string[];

/** Refuses each given option whose condition is false. @throws UsageError */
export type RefuseUnless<Only extends string = string> = (facts: Readonly<Record<Only, boolean>>) => void;

/** A subcommand of the CLI. */
export interface Command<O extends Options = Options, Names extends Words = Words, Only extends string = string> {
  /** The names of its arguments. `…` marks one that can be repeated, and brackets one that can be left out. */
  readonly operands: Names;
  readonly summary: string;
  /** What the help of this command adds to the summary. */
  readonly details?: string;
  readonly options: O;
  /** The options that apply only in some cases, by the words that complete "applies only". */
  readonly only?: Readonly<Record<Only, readonly (keyof O & string)[]>>;
  /** Returns the exit code. Messages go to standard error. */
  run(
    values: Values<O>,
    operands: readonly [...{ [At in keyof Names]: string }, ...string[]],
    refuseUnless: RefuseUnless<Only>,
  ): Promise<number>;
}

/** Gives the parameters of `run` the types of the declared options and operands. */
export function defineCommand<O extends Options, const Names extends Words, Only extends string>(
  command: Command<O, Names, Only>,
): Command {
  return command;
}

/** The command cannot do its job, for example because a file is unreadable. Each line is reported on standard error, and the exit code is 2. */
export class Failure extends Error {
  readonly lines: readonly string[];

  constructor(...lines: readonly string[]) {
    super(lines.join('\n'));
    this.lines = lines;
  }
}

/** Reports one line on standard error. Names in it may come from a file, so control characters are removed. */
export function printError(message: string): void {
  progress.clear();
  streams().stderr.write(`quorate: ${message.replace(/\p{Cc}+/gu, ' ')}\n`);
}
