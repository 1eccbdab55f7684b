import { asOwnLook, type LookChoice } from './look.ts';
import { sortKeys } from './printDesign.ts';

export const LOOK_FORMAT = 'quorate-look';

/** A look as a file of its own. Equal looks give identical text. */
export function printLook(look: LookChoice): string {
  return `${JSON.stringify({ format: LOOK_FORMAT, ...(sortKeys(asOwnLook(look)) as object) }, null, 2)}\n`;
}
