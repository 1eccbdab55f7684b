import type { Readable, Writable } from 'node:stream';

/** The standard streams of a command. */
export interface Streams {
  /** `fd` is its file descriptor, if it has one. */
  readonly stdin: Readable & { readonly fd?: number };
  readonly stdout: Writable;
  readonly stderr: Writable & { readonly isTTY?: boolean; readonly columns?: number };
}

let current: Streams | undefined;

/** The streams of the running command. */
export function streams(): Streams {
  if (!current) throw new Error('No command is running.');
  return current;
}

/** Runs a command on these streams. Commands run one at a time, because they also share the working directory. */
export async function withStreams(given: Streams, command: () => Promise<number>): Promise<number> {
  if (current) throw new Error('Another command is still running.');
  current = given;
  try {
    return await command();
  } finally {
    current = undefined;
  }
}
