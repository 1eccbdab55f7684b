import { readFile } from 'node:fs/promises';
import { Failure } from '../command.ts';
import { reasonOf } from './systemError.ts';

export async function readFont(path: string | undefined): Promise<Uint8Array[]> {
  if (path === undefined) return [];
  const font = await readFile(path).catch((error: unknown) => {
    throw new Failure(`${path}: ${reasonOf(error)}`);
  });
  const isFont = ['\0\x01\0\0', 'true', 'OTTO', 'ttcf', 'wOF2'].includes(font.toString('latin1', 0, 4));
  if (!isFont) throw new Failure(`${path}: this is not a TrueType, OpenType or WOFF2 font.`);
  return [font];
}
