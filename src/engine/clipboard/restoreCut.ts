import { putElements } from '../../core/edits/edit.ts';
import { patchView } from '../../core/edits/patchView.ts';
import type { Design } from '../../core/model/design.ts';
import type { ElementBase, ElementCatalog, ElementId } from '../../core/model/element.ts';
import { fieldValue } from '../../core/model/fieldValue.ts';
import { assignUniqueValues } from './assignUniqueValues.ts';

/** A design before and after elements were cut out of it. */
export interface Cut {
  readonly before: Design;
  readonly after: Design;
}

/**
 * Gives a design back all that a cut took: elements, their waivers and positions, and what others said of them. Edits since then stay.
 * Undefined if something of it is there again. References are not checked: their targets may have gone meanwhile.
 */
export function restoreCut(catalog: ElementCatalog, design: Design, { before, after }: Cut): Design | undefined {
  const taken = Object.values(before.elements).filter(({ id }) => !Object.hasOwn(after.elements, id));
  if (taken.some(({ id }) => Object.hasOwn(design.elements, id))) return undefined;
  const mended = Object.values(design.elements).flatMap((now) => {
    const [was, left] = [before.elements[now.id], after.elements[now.id]];
    return was && left && was !== left ? [withFieldsBack(now, was, left)] : [];
  });
  // What has come meanwhile may have got a name or an address that the cut has set free.
  const newer = Object.entries(design.elements).filter(([id, element]) => element !== after.elements[id]);
  const beside = assignUniqueValues(catalog, { ...design, elements: Object.fromEntries(newer) }, taken);
  const back = JSON.stringify(beside) === JSON.stringify(taken) ? taken : assignUniqueValues(catalog, design, taken);
  const waivers = Object.entries(before.waivers).filter(([key]) => !Object.hasOwn(after.waivers, key));
  const ofTaken = <T>(record: Readonly<Record<ElementId, T>> = {}): Record<ElementId, T> =>
    Object.fromEntries(Object.entries(record).filter(([id]) => !Object.hasOwn(after.elements, id)));
  return {
    ...patchView(putElements(design, [...back, ...mended]), {
      positions: { ...design.view.positions, ...ofTaken(before.view.positions) },
      memberLayouts: { ...design.view.memberLayouts, ...ofTaken(before.view.memberLayouts) },
    }),
    waivers: { ...design.waivers, ...Object.fromEntries(waivers) },
  };
}

/** Fields that are still as the cut has left them become what they were. */
function withFieldsBack(now: ElementBase, was: ElementBase, left: ElementBase): ElementBase {
  const isUntouched = (field: string): boolean =>
    JSON.stringify(fieldValue(now, field)) === JSON.stringify(fieldValue(left, field));
  return { ...now, ...Object.fromEntries(Object.entries(was).filter(([field]) => isUntouched(field))) };
}
