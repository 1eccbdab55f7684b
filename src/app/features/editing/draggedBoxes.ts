import type { ElementId } from '#core/model/element.ts';
import { boxesAround, findBox, type Box } from '#diagram/tiles/boxes.ts';
import type { TiledDrawing } from '#diagram/tiles/tiledDrawing.ts';

/**
 * What a drag moves. A selection moves as a whole: whatever is drawn in a selected frame or card stays in it. So `box` is the outermost selected box
 * around the pressed one, and `along` has the other outermost ones.
 */
export function draggedBoxes(
  drawing: TiledDrawing,
  pressed: Box,
  selection: readonly ElementId[],
): { readonly box: Box; readonly along: readonly ElementId[] } {
  const selected = new Set(selection);
  // A selection rectangle leaves out standby rows, but they are part of their card.
  const isPart = selected.has(pressed.id) || (pressed.isStandby && selected.has(pressed.parent?.id ?? ''));
  if (!isPart) return { box: pressed, along: [] };
  const outermost = (inner: Box): Box => {
    const outer = boxesAround(inner.parent).find(({ id }) => selected.has(id));
    return outer ? outermost(outer) : inner;
  };
  const box = outermost(pressed);
  const along = selection.filter((id) => {
    const other = findBox(drawing, id);
    return other && id !== box.id && outermost(other) === other;
  });
  return { box, along };
}
