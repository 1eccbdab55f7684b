import { isCallout, ownerOf } from '#core/model/appearance.ts';
import type { Position } from '#core/model/design.ts';
import type { Box } from '#diagram/tiles/boxes.ts';
import { editSelectedText } from '../../commands/editText.ts';
import { closeMenu, startRenaming, useElementUi } from '../../state/elementUi.ts';
import { elementAt, lineAt, selectAt, selectedLine } from '../../state/selectedLine.ts';
import { currentDesign, useEditor } from '../../state/store.ts';
import { activeTool } from '../../state/tool.ts';
import type { Surface } from './createDropZone.ts';
import { draggedBoxes } from './draggedBoxes.ts';
import type { DropZone } from './dropZone.ts';
import { currentGesture, setGesture, type Gesture } from './gesture.ts';
import { distanceFrom, hitBoxes, pointsOfLine } from './hitBoxes.ts';
import { ignoreClick, onEscape } from './onEscape.ts';

export interface PointerSurface extends Surface {
  readonly pane: HTMLElement;
  readonly zone: DropZone;
  /** True while Space is held. */
  isPanning(): boolean;
  /** The box whose link handle is shown. */
  handleBox(): Box | undefined;
  /** Pans toward the edge of the pane that the pointer is near. True if the view moved. */
  panToward(at: Position): boolean;
}

/** A pressed mouse button or finger. Its gesture starts once the pointer moves. */
interface Press {
  readonly pointerId: number;
  readonly from: Position;
  readonly gesture: Gesture;
  /** True for a touch on an unselected box, which pans the view unless the finger is held still first. */
  readonly needsHold: boolean;
  isDrag: boolean;
}

/** Pixels that the pointer moves before a press becomes a drag. */
const THRESHOLD = 4;

/** Turns pointer events on the diagram into gestures. Unhandled events pan and zoom the view. Returns a cleanup function. */
export function attachPointer(surface: PointerSurface): () => void {
  const { pane, zone } = surface;
  let press: Press | undefined;
  let last = { at: { x: 0, y: 0 }, isCopy: false };
  let frame = 0;
  const isEditing = (): boolean => press !== undefined && (press.isDrag || !press.needsHold || isMenuOpen());
  const cancel = (): boolean => {
    const wasActive = currentGesture() !== undefined;
    press = undefined;
    setGesture(undefined);
    return wasActive;
  };
  const follow = (hasPanned = false): void => {
    cancelAnimationFrame(frame);
    const gesture = currentGesture();
    if (!gesture) return;
    if ('box' in gesture && !currentDesign().elements[ownerOf(gesture.box.id)]) cancel();
    else zone.hover(last.at, last.isCopy);
    if (!press?.isDrag) return;
    frame = requestAnimationFrame(() => {
      const isPanning = surface.panToward(last.at);
      // The view is rendered after each pan step, so the last step needs one more frame.
      if (isPanning || hasPanned) follow(isPanning);
    });
  };

  const listening = new AbortController();
  const options = { capture: true, passive: false, signal: listening.signal };
  pane.addEventListener(
    'pointerdown',
    (event) => {
      // `defaultPrevented` means that a divider beside the pane has handled the event.
      if (!event.isPrimary || event.button !== 0 || event.defaultPrevented || currentGesture()) return;
      if (!isControl(event.target)) press = pressOf(event, surface);
    },
    options,
  );
  // A second finger starts a pinch zoom, so cancel the press.
  addEventListener('pointerdown', (event) => press && !event.isPrimary && cancel(), options);
  addEventListener('pointercancel', (event) => event.pointerId === press?.pointerId && cancel(), options);
  addEventListener(
    'pointermove',
    (event) => {
      if (!event.isPrimary || currentGesture()?.kind === 'add') return;
      last = { at: positionOf(event), isCopy: event.altKey };
      if (press && !press.isDrag && Math.hypot(last.at.x - press.from.x, last.at.y - press.from.y) > THRESHOLD) {
        if (isEditing()) {
          press.isDrag = true;
          closeMenu();
          setGesture(press.gesture);
        } else press = undefined;
      }
      follow();
    },
    options,
  );
  addEventListener(
    'pointerup',
    (event) => {
      if (event.pointerId !== press?.pointerId) return;
      const { isDrag, gesture } = press;
      press = undefined;
      if (!isDrag && isMenuOpen()) return;
      if (isDrag) zone.drop(positionOf(event), event.altKey);
      // A click on the handle starts a link that the next click ends.
      else if (gesture.kind === 'link') setGesture(gesture);
      if (isDrag || gesture.kind === 'link') ignoreClick();
    },
    options,
  );
  pane.addEventListener(
    'click',
    (event) => {
      if (currentGesture()?.kind !== 'link') return;
      event.stopPropagation();
      if ((elementAt(event.target) ?? lineAt(event.target)) === undefined) cancel();
      else zone.drop(positionOf(event), event.altKey);
    },
    options,
  );
  pane.addEventListener(
    'dblclick',
    (event) => {
      if (isAdding(event) || isControl(event.target)) return;
      if (selectAt(event.target)) editSelectedText(undefined, event.target);
      else addBoxAt(positionOf(event), surface);
    },
    options,
  );
  for (const type of ['mousedown', 'touchstart', 'touchmove', 'contextmenu'] as const) {
    pane.addEventListener(
      type,
      (event) => {
        const isDragging = press?.isDrag === true || currentGesture()?.kind === 'add';
        if (!isDragging && (type === 'contextmenu' || !(isEditing() || isControl(event.target)))) return;
        // Keeps d3-zoom from panning, the menu from opening, and the browser from starting a scroll gesture.
        event.stopPropagation();
        if ((type === 'contextmenu' || type === 'touchmove') && event.cancelable) event.preventDefault();
      },
      options,
    );
  }
  for (const type of ['keydown', 'keyup'] as const) {
    addEventListener(
      type,
      (event) => {
        if (event.key !== 'Alt' || !press?.isDrag) return;
        last = { ...last, isCopy: type === 'keydown' };
        follow();
      },
      options,
    );
  }
  const endEscape = onEscape(() => currentGesture()?.kind !== 'add' && cancel());
  return () => {
    listening.abort();
    endEscape();
    cancelAnimationFrame(frame);
    cancel();
  };
}

/** Adds a plain box and lets the user type its name. */
function addBoxAt(at: Position, { zone }: PointerSurface): void {
  const before = currentDesign();
  setGesture({ kind: 'add', payload: { new: 'box-none' } });
  zone.drop(at);
  const [id] = useEditor.getState().selection;
  if (id !== undefined && !before.elements[id]) startRenaming(id, 'diagram');
}

/** The press that a pointer event starts. Undefined if dragging from here pans the view. */
function pressOf(event: PointerEvent, surface: PointerSurface): Press | undefined {
  const from = positionOf(event);
  const pointer = surface.pointerAt(from);
  if (!pointer || activeTool() === 'hand' || surface.isPanning()) return undefined;
  const press = { pointerId: event.pointerId, from, needsHold: false, isDrag: false };
  const [line, end] = [
    selectedLine(),
    event.target instanceof Element && event.target.closest('[data-line-end]')?.getAttribute('data-line-end'),
  ];
  if (line && end) {
    const start = pointsOfLine(pointer.drawing, line).at(end === '0' ? -1 : 0) ?? pointer.point;
    return { ...press, gesture: { kind: 'reconnect', line, end: end === '0' ? 0 : 1, start } };
  }
  const source = event.target instanceof Element && event.target.closest('[data-handle]') && surface.handleBox();
  if (source) return { ...press, gesture: { kind: 'link', box: source } };

  const { selection } = useEditor.getState();
  const isFinger = event.pointerType === 'touch';
  const [box] = hitBoxes(pointer.drawing, pointer.point);
  const pressed = box && isCallout(box.id) ? undefined : lineAt(event.target);
  const isOnNotes = pointer.drawing.tiles.some(
    (tile) => tile.id === 'notes' && !distanceFrom(tile.bounds, pointer.point),
  );
  if (pressed || (isOnNotes && !isFinger)) {
    const gesture: Gesture = { kind: 'slide', line: pressed, isLabel: event.target instanceof SVGTextElement };
    return { ...press, gesture, needsHold: isFinger && line?.key !== pressed?.key };
  }
  if (box) {
    const gesture: Gesture = { kind: 'move', ...draggedBoxes(pointer.drawing, box, selection), start: pointer.point };
    return { ...press, gesture, needsHold: isFinger && !selection.includes(box.id) };
  }
  if (isFinger && activeTool() !== 'several') return undefined;
  return { ...press, gesture: { kind: 'marquee', start: pointer.point, kept: isAdding(event) ? selection : [] } };
}

function isAdding({ shiftKey, ctrlKey, metaKey }: MouseEvent): boolean {
  return shiftKey || ctrlKey || metaKey || activeTool() === 'several';
}

function isMenuOpen(): boolean {
  return useElementUi.getState().menu !== undefined;
}

function isControl(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest('input, button') !== null;
}

function positionOf({ clientX, clientY }: MouseEvent): Position {
  return { x: clientX, y: clientY };
}
