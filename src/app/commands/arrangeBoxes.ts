import { patchView } from '../../core/edits/patchView.ts';
import { allow } from '../../core/edits/verdict.ts';
import type { Position } from '../../core/model/design.ts';
import type { Direction } from '../../diagram/canvas/freeSpace.ts';
import { layoutCanvas } from '../../diagram/canvas/layoutCanvas.ts';
import { moveRoots, shiftedBy, toPositions } from '../../diagram/canvas/moveRoots.ts';
import { engine } from '../../engine/editorEngine.ts';
import { selectedElements } from '../state/selection.ts';
import { applyVerdict, commit, currentDesign, notify } from '../state/store.ts';
import { toPastTense } from '../ui/toPastTense.ts';

/** One step is the spacing of the canvas grid. */
const STEPS: Readonly<Record<Direction, Position>> = {
  left: { x: -20, y: 0 },
  right: { x: 20, y: 0 },
  up: { x: 0, y: -20 },
  down: { x: 0, y: 20 },
};

/** Moves the selected top-level boxes one step, or past a box that is in the way. A series of steps is undone as one. */
export function nudgeSelected(direction: Direction): void {
  const design = currentDesign();
  const { boxes } = layoutCanvas(engine.canvas(design));
  const moves = shiftedBy(boxes, selectedElements(), STEPS[direction]);
  const ids = [...moves.keys()];
  const [first] = ids;
  if (first === undefined) {
    notify('Only top-level boxes can be positioned. To reorder other boxes, use Move earlier and Move later.', 'bad');
    return;
  }
  const positions = toPositions(moveRoots(boxes, moves, [direction]));
  const label = `Move ${ids.length === 1 ? design.elements[first]?.name || 'unnamed' : `${ids.length} boxes`}`;
  commit(label, (base) => patchView(base, { positions }), `nudge:${ids.join(' ')}`);
  if (currentDesign() !== design) notify(toPastTense(`${label} ${direction}`));
}

/** Discards all stored positions. */
export function autoArrange(): void {
  if (currentDesign().view.positions === undefined) notify('The canvas is already arranged automatically.');
  else applyVerdict(allow('Auto-arrange', (design) => patchView(design, { positions: undefined })));
}
