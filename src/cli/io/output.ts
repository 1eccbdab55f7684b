import { fstatSync, statSync, type BigIntStats } from 'node:fs';
import type { Writable } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { BundleEntry } from '#bundle/files/bundleEntry.ts';
import { Failure } from '../command.ts';
import { writeFileAtomically, writeFolderAtomically } from './atomicWrite.ts';
import { codeOf, reasonOf } from './systemError.ts';
import { progress } from '../progress.ts';
import { streams } from '../streams.ts';

const STANDARD_OUTPUT = new Set(['-', '/dev/stdout', '/dev/fd/1', '/proc/self/fd/1']);
const STANDARD_ERROR = new Set(['/dev/stderr', '/dev/fd/2', '/proc/self/fd/2']);
const INTERRUPTS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * Writes to a file, or to standard output for `-` or no path.
 *
 * @throws Failure that names the path and the cause.
 */
export async function writeOutput(path: string | undefined, content: string | Uint8Array): Promise<void> {
  if (path === undefined || isStandardOutput(path)) return writeStream(streams().stdout, 'standard output', content);
  if (STANDARD_ERROR.has(path)) return writeStream(streams().stderr, 'standard error', content);
  return writeToDisk(path, () => writeFileAtomically(path, content));
}

/**
 * Writes files into a new or empty folder.
 *
 * @throws Failure that names the path and the cause.
 */
export function writeFolder(path: string, entries: readonly BundleEntry[]): Promise<void> {
  return writeToDisk(path, () => writeFolderAtomically(path, entries));
}

export function printJson(value: unknown): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}

export function isStandardOutput(path: string): boolean {
  return STANDARD_OUTPUT.has(path);
}

/** True if the output is the same regular file as the input, under any name. The input `-` is standard input. */
export function isSameFile(input: string, output: string | undefined): boolean {
  if (output === undefined || output === '-') return false;
  const [source, target] = [statOf(input), statOf(output)];
  return source?.isFile() === true && source.dev === target?.dev && source.ino === target.ino;
}

/** @throws Failure if writing the output would replace one of the inputs with something else. */
export function refuseToReplaceInput(inputs: readonly string[], output: string | undefined, content: string): void {
  if (!inputs.some((input) => isSameFile(input, output))) return;
  throw new Failure(`${output}: refusing to replace the input file with ${content}. Specify another file with -o.`);
}

/** @throws Failure if a design file would be written under the name of an image, a graph or an archive. */
export function requireDesignFileName(output: string | undefined): void {
  const extension = /\.(svg|png|pdf|jpe?g|dot|gv|zip)$/i.exec(output ?? '')?.[1];
  if (extension === undefined) return;
  throw new Failure(`${output}: refusing to write a design file (JSON) under a .${extension} name. Use .quorate.json.`);
}

function statOf(path: string): BigIntStats | undefined {
  try {
    if (path !== '-') return statSync(path, { bigint: true });
    const { fd } = streams().stdin;
    return fd === undefined ? undefined : fstatSync(fd, { bigint: true });
  } catch {
    return undefined;
  }
}

/** Runs a write and defers Ctrl+C until it ends, so that no temporary file is left. A write to a pipe can block, so it stays interruptible. */
async function writeToDisk(path: string, write: () => void): Promise<void> {
  progress.clear();
  const existing = statOf(path);
  const deferred = !existing || existing.isFile() || existing.isDirectory() ? INTERRUPTS : [];
  const raiseAgain = (signal: NodeJS.Signals): void => void process.kill(process.pid, signal);
  for (const signal of deferred) process.once(signal, raiseAgain);
  try {
    write();
  } catch (error) {
    if (codeOf(error) !== 'EPIPE') throw new Failure(`${path}: ${reasonOf(error)}`);
  } finally {
    // Wait two event loop turns, because signals are delivered in the poll phase between them.
    await nextTurn();
    await nextTurn();
    for (const signal of deferred) process.off(signal, raiseAgain);
  }
}

function writeStream(stream: Writable, name: string, content: string | Uint8Array): Promise<void> {
  progress.clear();
  return new Promise((resolve, reject) => {
    stream.write(content, (error) => {
      // A reader that has seen enough, such as head, closes the pipe. That is not an error.
      const isClosed = ['EPIPE', 'ERR_STREAM_DESTROYED'].includes(codeOf(error));
      if (error && !isClosed) reject(new Failure(`${name}: ${reasonOf(error)}`));
      else resolve();
    });
  });
}
