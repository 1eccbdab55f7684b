import { putElements } from '#core/edits/edit.ts';
import { patchViews } from '#core/edits/patchView.ts';
import { filterAppearances, keyNames, ownerOf } from '#core/model/appearance.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementBase, ElementCatalog, ElementId } from '#core/model/element.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { completeGrid, EMPTY_GRID, filterGrid, idsIn, type Grid } from '#core/model/grid.ts';
import { viewName, viewsOf } from '#core/model/views.ts';
import { assignUniqueValues } from './assignUniqueValues.ts';

/** A design before and after elements were cut out of it. */
export interface Cut {
  readonly before: Design;
  readonly after: Design;
}

/**
 * Restores what a cut removed: elements, their waivers, positions and appearance, and references to them. Later edits are kept. Undefined if
 * one of the elements exists again. References are not validated, although their targets may have been deleted since.
 */
export function restoreCut(catalog: ElementCatalog, design: Design, { before, after }: Cut): Design | undefined {
  const taken = Object.values(before.elements).filter(({ id }) => !Object.hasOwn(after.elements, id));
  if (taken.some(({ id }) => Object.hasOwn(design.elements, id))) return undefined;
  const restored = Object.values(design.elements).flatMap((now) => {
    const [was, left] = [before.elements[now.id], after.elements[now.id]];
    return was && left && was !== left ? [withFieldsRestored(now, was, left)] : [];
  });
  // An element added since the cut may have taken a name or address that the cut freed.
  const newer = Object.entries(design.elements).filter(([id, element]) => element !== after.elements[id]);
  const beside = assignUniqueValues(catalog, { ...design, elements: Object.fromEntries(newer) }, taken);
  const back = JSON.stringify(beside) === JSON.stringify(taken) ? taken : assignUniqueValues(catalog, design, taken);
  const waivers = Object.entries(before.waivers).filter(([key]) => !Object.hasOwn(after.waivers, key));
  const isTaken = (id: ElementId): boolean => Object.hasOwn(before.elements, id) && !Object.hasOwn(after.elements, id);
  const ofTaken = <T>(record: Readonly<Record<ElementId, T>> = {}): Record<ElementId, T> =>
    Object.fromEntries(Object.entries(record).filter(([id]) => !Object.hasOwn(after.elements, id)));
  return {
    ...patchViews(putElements(design, [...back, ...restored]), (view) => {
      const was = viewsOf(before).find((one) => viewName(one) === viewName(view));
      return {
        grid: restoredGrid(view.grid, was?.grid, after),
        positions: { ...view.positions, ...ofTaken(was?.positions) },
        memberLayouts: { ...view.memberLayouts, ...ofTaken(was?.memberLayouts) },
        appearance: { ...view.appearance, ...filterAppearances(was?.appearance, (key) => keyNames(key, isTaken)) },
        deleted: Object.fromEntries(Object.entries(view.deleted ?? {}).filter(([id]) => !before.elements[id])),
      };
    }),
    waivers: { ...design.waivers, ...Object.fromEntries(waivers) },
  };
}

/** Restores the fields that have not been edited since the cut. */
function withFieldsRestored(now: ElementBase, was: ElementBase, left: ElementBase): ElementBase {
  const isUntouched = (field: string): boolean =>
    JSON.stringify(fieldValue(now, field)) === JSON.stringify(fieldValue(left, field));
  return { ...now, ...Object.fromEntries(Object.entries(was).filter(([field]) => isUntouched(field))) };
}

/** Gives the cut elements their places again. An arrangement that has been reset since stays so. */
function restoredGrid(now: Grid | undefined, was: Grid | undefined, { elements }: Design): Grid | undefined {
  if (was === undefined) return now;
  const left = filterGrid(was, (id) => Object.hasOwn(elements, ownerOf(id)));
  if (JSON.stringify(left) === JSON.stringify(now ?? EMPTY_GRID)) return was;
  const placed = new Set(idsIn(now));
  return (
    now &&
    completeGrid(
      now,
      filterGrid(was, (id) => placed.has(id) || !Object.hasOwn(elements, ownerOf(id))),
    )
  );
}
