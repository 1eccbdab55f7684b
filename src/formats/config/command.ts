import type { Located } from './source.ts';

/** One call of a program, with its arguments as a shell would pass them. */
export interface Command extends Located {
  readonly program: string;
  readonly words: readonly string[];
}

/** The reason for leaving out a command, such as a restart, that a design does not record. */
export const RUNNING_STATE_ONLY = 'This command does not change the configuration, so it was not applied.';
