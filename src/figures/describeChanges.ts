import { PAGE_WIDTHS, type Design } from '#core/model/design.ts';
import type { EditorEngine } from '#engine/createEngine.ts';
import type { DiffInput } from '#engine/findDifferences.ts';
import { changeFigure, type ChangeEngine } from './changes/changeFigure.ts';
import { comparedDesigns } from './changes/comparedDesigns.ts';
import { summarizeChanges } from './changes/summarizeChanges.ts';
import type { Figure } from './figure.ts';

/** What has changed from one design to another. */
export interface DescribedChanges {
  /** The summary, most important first. */
  readonly sentences: readonly string[];
  /** Both designs in one figure, with the changes marked. Its notes include the legend. */
  readonly figure: Figure;
}

/** Describes the differences that `quorate diff` lists. `pageWidth` is in millimeters. */
export function describeChanges(
  engine: ChangeEngine & Pick<EditorEngine, 'layers'>,
  earlier: Design | DiffInput,
  later: Design | DiffInput,
  { pageWidth = PAGE_WIDTHS.page }: { readonly pageWidth?: number | undefined } = {},
): DescribedChanges {
  const compared = comparedDesigns(engine, asInput(earlier), asInput(later));
  return { sentences: summarizeChanges(compared, engine.layers), figure: changeFigure(engine, compared, pageWidth) };
}

function asInput(given: Design | DiffInput): DiffInput {
  return 'design' in given ? given : { design: given, isConfig: false };
}
