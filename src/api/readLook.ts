import { baseOf, LOOK_NAMES, lookChoiceOf, type LookChoice } from '#core/model/look.ts';
import { loadLook } from '#core/model/loadLook.ts';
import type { Design } from '#core/model/design.ts';
import { readLookText, type ReadLook } from '#import/look/readLookText.ts';
import { readDot } from '#platform/layout/readDot.ts';
import { QuorateError } from './errors.ts';
import { textOf } from './loadInput.ts';
import { invalidOption, oneOf } from './options.ts';

/** Reads a look file, or takes a look from a DOT graph as changes to the built-in look of `design`. */
export async function readLook(content: string | Uint8Array, design: Pick<Design, 'look'>): Promise<ReadLook> {
  const read = await readLookText(textOf(content), baseOf(lookChoiceOf(design)), readDot);
  if (!read.ok) throw new QuorateError('invalid-input', read.error);
  return read.value;
}

/** The design in the look that the caller has chosen, if any: a name, or the settings of a look file. */
export function withLook(design: Design, { look }: { readonly look?: unknown }): Design {
  return look === undefined ? design : { ...design, look: checkLook(look) };
}

function checkLook(look: unknown): LookChoice {
  if (typeof look !== 'object') return oneOf('look', look as string, LOOK_NAMES);
  const read = loadLook(JSON.stringify(look));
  if (!read.ok) throw invalidOption('look', read.error.map(({ message }) => message).join(' '));
  return read.value;
}
