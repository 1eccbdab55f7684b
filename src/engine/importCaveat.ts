import type { Design } from '../core/model/design.ts';
import { unknownFields } from '../core/model/unknownFields.ts';

/** What the simulation of an imported design assumes beyond its files. Undefined if it assumes nothing. */
export function importCaveat(design: Design): string | undefined {
  const elements = design.imported ? Object.values(design.elements) : [];
  const sentences = [
    ...(elements.some(({ imported }) => imported?.mistakes)
      ? ['The results assume that the mistakes in the imported files are corrected.']
      : []),
    ...(elements.some((element) => unknownFields(element, design).length > 0)
      ? ['Values that the imported files do not specify are simulated with placeholders.']
      : []),
  ];
  return sentences.length > 0 ? sentences.join(' ') : undefined;
}
