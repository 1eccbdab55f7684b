import { readFileSync } from 'node:fs';
import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';

/** A design file with notes, positions, a member layout and collapsed clients. */
export const ANNOTATED_TEXT = readFileSync(new URL('../fixtures/annotated.quorate.json', import.meta.url), 'utf8');

/** Loads a design file that must be valid. */
export function loadValid(text: string): Design {
  const loaded = engine.load(text);
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.error));
  return loaded.value;
}
