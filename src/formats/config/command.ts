import type { SourceLine } from '#core/model/imported.ts';
import type { Located } from './source.ts';

/** One call of a program, with its arguments as a shell would pass them. */
export interface Command extends Located {
  readonly program: string;
  readonly words: readonly string[];
  /** The line that it printed, if that is one that the import reads. */
  readonly answer?: SourceLine | undefined;
}

/** The reason for leaving out a command, such as a restart, that a design does not record. */
export const RUNNING_STATE_ONLY = 'This command does not change the configuration, so it was not applied.';
