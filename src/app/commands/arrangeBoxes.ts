import { allow } from '#core/edits/verdict.ts';
import { ownerOf } from '#core/model/appearance.ts';
import type { Design } from '#core/model/design.ts';
import { filterGrid, idsIn } from '#core/model/grid.ts';
import { styleFields } from '#core/model/views.ts';
import { gridToStore, siblingsOf, type Siblings } from '#diagram/placement/siblings.ts';
import { moveToSlot, slotsToward } from '#diagram/placement/slots.ts';
import { offerArrangedStyle, useDiagramStyle } from '../state/diagramStyle.ts';
import { appearanceTarget } from '../state/appearance.ts';
import { selectedElements } from '../state/selection.ts';
import { shownDrawing } from '../state/shownDrawing.ts';
import { patchShownView, shownView } from '../state/shownView.ts';
import { applyVerdict, currentDesign, notify } from '../state/store.ts';

export type Direction = 'left' | 'right' | 'up' | 'down';

const SIDES = { left: 'left', right: 'right', up: 'above', down: 'below' } as const;

/** Stores the new arrangement of one container in the shown view. */
export function storeSiblings(design: Design, siblings: Siblings): Design {
  const grid = gridToStore(siblings, shownView(design).grid);
  return patchShownView(design, { grid: filterGrid(grid, (id) => Object.hasOwn(design.elements, ownerOf(id))) });
}

/** Moves the selected boxes by one place among their siblings. */
export function nudgeSelected(direction: Direction): void {
  const [design, layout] = [currentDesign(), shownDrawing()?.layout()];
  const selected = selectedElements().length > 0 ? selectedElements() : appearanceTarget().keys;
  if (useDiagramStyle.getState().style === 'docs') return offerArrangedStyle();
  const siblings = layout && selected.map((id) => siblingsOf(layout, id)).find(Boolean);
  const ids = idsIn(siblings?.grid).filter((id) => selected.includes(id));
  const [first] = ids;
  if (!siblings || first === undefined) {
    notify(
      'Only boxes, servers and frames can be placed. To reorder what is inside a server, use Move earlier and Move later.',
      'bad',
    );
    return;
  }
  const name = ids.length === 1 ? (design.elements[first]?.name ?? 'the note') || 'unnamed' : `${ids.length} boxes`;
  const moved = slotsToward(siblings, first, SIDES[direction])
    .map((slot) => moveToSlot(siblings, ids, slot))
    .find(Boolean);
  if (moved) applyVerdict(allow(`Move ${name} ${direction}`, (current) => storeSiblings(current, moved)));
  else notify(`${name} cannot move farther ${direction}.`, 'bad');
}

/** Discards what the author has placed in the shown view. */
export function autoArrange(): void {
  if (useDiagramStyle.getState().style === 'docs') return offerArrangedStyle();
  const { grid, positions, style } = shownView(currentDesign());
  if (grid === undefined && positions === undefined) notify('The diagram is already arranged automatically.');
  else {
    // A view can be in Workbench only because of its arrangement.
    const patch = { grid: undefined, positions: undefined, ...(style !== 'workbench' && styleFields('workbench')) };
    applyVerdict(allow('Auto-arrange', (design) => patchShownView(design, patch)));
  }
}
