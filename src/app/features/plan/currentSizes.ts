import { patchElement } from '#core/edits/edit.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { engine } from '#engine/editorEngine.ts';
import { compareInputs, type DiffInput } from '#engine/findDifferences.ts';

/** A disk or LUN of the current state that has a size only in the target. A plan cannot tell whether it is to grow. */
export interface UnknownSize {
  readonly id: ElementId;
  readonly name: string;
}

export function findUnknownSizes(current: Design, target: Design): readonly UnknownSize[] {
  const { index } = engine.analyze(current);
  const { partners } = compareInputs({ design: current, isConfig: false }, { design: target, isConfig: false });
  return [...partners].flatMap(([targetId, id]) => {
    const [before, after] = [current.elements[id], target.elements[targetId]];
    if (!before || !after || !/^(?:disk|lun)$/.test(before.type)) return [];
    const isEntered = fieldValue(before, 'size') === undefined && fieldValue(after, 'size') !== undefined;
    return isEntered ? { id, name: formatQualifiedName(before, index) } : [];
  });
}

/** The current state with the sizes that the user has entered, in bytes. */
export function withSizes(current: DiffInput, sizes: ReadonlyMap<ElementId, number>): DiffInput {
  return {
    ...current,
    design: [...sizes].reduce((design, [id, size]) => patchElement(design, id, { size }), current.design),
  };
}
