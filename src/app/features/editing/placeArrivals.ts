import { mapEdit, type Verdict } from '#core/edits/verdict.ts';
import { memoize } from '#core/lazy.ts';
import type { Design, Position } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { filterGrid, idsIn, joinGrids, putInSlot, type Slot } from '#core/model/grid.ts';
import { PAGE, type Rect } from '#diagram/layout/layout.ts';
import { siblingsIn, type Siblings } from '#diagram/placement/siblings.ts';
import { markerOf, slotAt } from '#diagram/placement/slots.ts';
import { nodeIdOf } from '#diagram/tiles/boxes.ts';
import type { TiledDrawing } from '#diagram/tiles/tiledDrawing.ts';
import { engine } from '#engine/editorEngine.ts';
import { storeSiblings } from '../../commands/arrangeBoxes.ts';
import { patchShownView, shownView } from '../../state/shownView.ts';
import { hitBoxes } from './hitBoxes.ts';
import type { DropPlan } from './planDrop.ts';

/** The pointer position, with the drawing and the design under it. */
export interface Pointer {
  readonly design: Design;
  readonly drawing: TiledDrawing;
  /** The pointer position, in diagram points. */
  readonly point: Position;
  /** Pixels per point. */
  readonly scale: number;
}

/** The height of a frame's title, in points. A drop there leaves the place to the layout. */
const TITLE_HEIGHT = 24;

/** Extends an edit so that the boxes that it brings into a container are where the pointer is. */
export function withPlacement(pointer: Pointer, verdict: Verdict, targetId: ElementId | undefined): Verdict {
  return mapEdit(verdict, (edit) => (design, newId) => {
    const next = edit(design, newId);
    const [ids, place] = [arrivalsOf(design, next, targetId), placeAt(pointer, targetId)];
    if (ids.length === 0) return next;
    const { grid } = shownView(next);
    if (!place) return patchShownView(next, { grid: grid && filterGrid(grid, (id) => !ids.includes(id)) });
    return storeSiblings(next, {
      ...place.siblings,
      grid: putInSlot(place.siblings.grid, joinGrids('row', ids), place.slot),
    });
  });
}

const knownArrivals = memoize((_design: Design) => new Map<string, boolean>());

/** The marker for such an edit, if it places anything. `key` identifies what is dropped, because trying the edit is too slow for every pointer move. */
export function landingOf(pointer: Pointer, { targetId, verdict }: DropPlan, key: string): Rect | undefined {
  const [{ design }, place, own] = [pointer, placeAt(pointer, targetId), `${key} ${targetId}`];
  if (!place || !verdict.ok) return undefined;
  const known = knownArrivals(design);
  let count = 0;
  if (!known.has(own))
    known.set(
      own,
      arrivalsOf(
        design,
        verdict.edit(design, (type) => `${type}-trial-${(count += 1)}`),
        targetId,
      ).length > 0,
    );
  return known.get(own) ? markerOf(place.siblings.layout, place.slot) : undefined;
}

/** The slot under the pointer, if that is on the background of the target. */
function placeAt(
  { drawing, point }: Pointer,
  targetId: ElementId | undefined,
): { readonly siblings: Siblings; readonly slot: Slot } | undefined {
  const [hit] = targetId === undefined ? [] : hitBoxes(drawing, point);
  if (hit?.id !== targetId || (hit && point.y < hit.y + TITLE_HEIGHT)) return undefined;
  const layout = drawing.layout();
  const siblings = layout && siblingsIn(layout).get(hit ? nodeIdOf(hit) : PAGE);
  return siblings && idsIn(siblings.grid).length > 0
    ? { siblings, slot: slotAt(siblings, [point.x, point.y]) }
    : undefined;
}

/** The new children of a container that are drawn as boxes or frames. Networks and rows follow their servers. */
function arrivalsOf(before: Design, after: Design, targetId: ElementId | undefined): ElementId[] {
  const [was = [], is = []] = [before, after].map((design) => {
    const tree = engine.nesting(design);
    return targetId === undefined ? tree.roots : tree.node(targetId)?.children;
  });
  const known = new Set(was.map(({ id }) => id));
  return is.filter(({ id, form }) => !known.has(id) && form !== 'chip').map(({ id }) => id);
}
