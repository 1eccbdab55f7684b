import type { Design } from '../../src/core/model/design.ts';

/** A property of every design. It returns a sentence for each violation. */
export type Law = (design: Design) => readonly string[];

/** The laws by file name. Each file lists its exceptions, with their reasons. */
export const laws = Object.entries(import.meta.glob<Law>('./*.law.ts', { eager: true, import: 'law' }));

export function violationsOf(design: Design): readonly string[] {
  return laws.flatMap(([file, law]) => law(design).map((violation) => `${file}: ${violation}`));
}
