import { existsSync } from 'node:fs';
import type { Design } from '#core/model/design.ts';
import { baseOf, LOOK_NAMES, lookChoiceOf, type LookChoice } from '#core/model/look.ts';
import { readLookText } from '#import/look/readLookText.ts';
import { readDot } from '#platform/layout/readDot.ts';
import { printError } from '../command.ts';
import { UsageError } from '../options.ts';
import { decodeText, formatProblem, readFileBytes, unreadableFileError } from './input.ts';

/** The look that `--look` names: a built-in one, a look file, or a DOT file. What is not taken from that is reported. */
export async function readLookOption(given: string | undefined, design: Design): Promise<LookChoice | undefined> {
  const name = LOOK_NAMES.find((one) => one === given?.toLowerCase());
  if (given === undefined || name) return name;
  if (!existsSync(given) && given !== '-')
    throw new UsageError(`--look: "${given}" is neither a file nor one of ${LOOK_NAMES.join(', ')}.`);
  const { text } = decodeText(given, await readFileBytes(given));
  const read = await readLookText(text, baseOf(lookChoiceOf(design)), readDot);
  if (!read.ok) throw unreadableFileError(given, read.error);
  for (const message of read.value.notTaken) printError(formatProblem(given, { place: 'not taken', message }));
  return read.value.look;
}
