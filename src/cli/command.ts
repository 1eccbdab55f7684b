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

/** A subcommand of the CLI. */
export interface Command {
  /** An earlier name that scripts may still use. */
  readonly alias?: string;
  readonly usage: string;
  readonly summary: string;
  /** Runs the command with the arguments after its name, and returns the exit code. Messages go to standard error. */
  run(args: readonly string[]): Promise<number>;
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
