import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import type { Design } from '#core/model/design.ts';
import type { LoadProblem } from '#core/model/integrity.ts';
import { engine } from '#engine/engine.ts';
import { FILE_TOO_LARGE, MAX_FILE_BYTES } from '#import/limits.ts';
import { readDesignInput } from '#import/readInput.ts';
import { decodeFile, type DecodedFile } from '#platform/decodeFile.ts';
import { Failure } from '../command.ts';
import { reasonOf } from './systemError.ts';
import { streams } from '../streams.ts';
import { markRepaired } from '#core/edits/markRepaired.ts';

/** A design and the file that it was read from. */
export interface DesignFile {
  readonly design: Design;
  readonly format: 'json' | 'svg' | 'png';
  readonly file: DecodedFile;
}

/**
 * Reads a file, or standard input for `-`.
 *
 * @throws Failure that names the file and the cause.
 */
export function readFileBytes(path: string): Promise<Uint8Array> {
  return readBytes(path).catch((error: unknown) => {
    throw unreadableFileError(path, [{ place: '', message: reasonOf(error) }]);
  });
}

/**
 * The text of a file that was read.
 *
 * @throws Failure that names the file and the cause.
 */
export function decodeText(path: string, bytes: Uint8Array): DecodedFile {
  const decoded = decodeFile(bytes);
  if (!decoded.ok) throw unreadableFileError(path, [{ place: '', message: decoded.error }]);
  return decoded.value;
}

/**
 * Reads a design from a design file or an exported image.
 *
 * @throws Failure that names the file, and the place and cause of each problem.
 */
export async function readDesignFile(path: string): Promise<DesignFile> {
  return parseDesignFile(path, await readFileBytes(path));
}

/** The design in a file. With `--repaired`, it lacks the faults that an imported status shows. @throws Failure */
export async function readSimulatedDesign(path: string, isRepaired = false): Promise<Design> {
  const { design } = await readDesignFile(path);
  return isRepaired ? markRepaired(design, engine.catalog) : design;
}

/** Like `readDesignFile`, for a file that has already been read. @throws Failure */
export function parseDesignFile(path: string, bytes: Uint8Array): DesignFile {
  const file = decodeText(path, bytes);
  const input = readDesignInput(file.text, engine.load, 'Convert it with "quorate import".');
  if (!input.ok) throw unreadableFileError(path, input.error);
  return { design: input.value.design, format: file.encoding === 'png' ? 'png' : input.value.format, file };
}

export function unreadableFileError(path: string, problems: readonly LoadProblem[]): Failure {
  return new Failure(...problems.map((problem) => formatProblem(path, problem)));
}

/** Formats a problem as `file: place: message`. */
export function formatProblem(path: string, { place, message }: LoadProblem): string {
  return [path === '-' ? 'standard input' : path, place, message].filter((part) => part !== '').join(': ');
}

/** Reads a file or standard input up to the size limit. Pipes and devices have no size that could be checked beforehand. */
async function readBytes(path: string): Promise<Uint8Array> {
  const isStandardInput = path === '-' || path === '/dev/stdin';
  if (!isStandardInput && (await stat(path)).size > MAX_FILE_BYTES) throw new Error(FILE_TOO_LARGE);
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of isStandardInput ? streams().stdin : createReadStream(path, { highWaterMark: 1 << 20 })) {
    const bytes = chunk as Buffer;
    length += bytes.length;
    if (length > MAX_FILE_BYTES) throw new Error(FILE_TOO_LARGE);
    chunks.push(bytes);
  }
  return Buffer.concat(chunks);
}
