import type { Difference } from '#compare/compareDesigns.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import type { Analysis, EditorEngine } from '#engine/createEngine.ts';
import { compareInputs, isComparedAsConfig, type DiffInput } from '#engine/findDifferences.ts';

/** One of the two designs of a change. */
export interface ChangeSide {
  readonly analysis: Analysis;
  /** True if it stands for configuration files, so that what it lacks may be unknown rather than absent. */
  readonly isConfig: boolean;
  /** The ids of the counterparts of its elements. */
  readonly partners: ReadonlyMap<ElementId, ElementId>;
}

/** A difference with the element that it is about, and the design that this element is taken from. */
export interface Change extends Difference {
  readonly side: ChangeSide;
  readonly element: ElementBase | undefined;
}

export interface ComparedDesigns {
  readonly before: ChangeSide;
  readonly after: ChangeSide;
  readonly changes: readonly Change[];
}

export const CONFIG_LIMIT = 'Only what the configuration files specify is compared.';

/** Compares two inputs as `quorate diff` does. */
export function comparedDesigns(
  engine: Pick<EditorEngine, 'analyze'>,
  earlier: DiffInput,
  later: DiffInput,
): ComparedDesigns {
  const { differences, elementIds, partners } = compareInputs(earlier, later);
  const before: ChangeSide = {
    analysis: engine.analyze(earlier.design),
    isConfig: isComparedAsConfig(earlier, later),
    partners: new Map([...partners].map(([laterId, earlierId]) => [earlierId, laterId])),
  };
  const after: ChangeSide = {
    analysis: engine.analyze(later.design),
    isConfig: isComparedAsConfig(later, earlier),
    partners,
  };
  const changes = differences.map((difference): Change => {
    const side = difference.change === 'added' ? after : before;
    return { ...difference, side, element: side.analysis.index.get(elementIds.get(difference)) };
  });
  return { before, after, changes };
}
