import type { Verdict } from '#core/edits/verdict.ts';
import { memoize } from '#core/lazy.ts';
import { isCallout } from '#core/model/appearance.ts';
import type { Design, Position } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { findBox, type Box } from '#diagram/tiles/boxes.ts';
import { engine } from '#engine/editorEngine.ts';
import { addedLine } from '#kinds/common/index.ts';
import { applyAddition, applyLink } from '../../commands/applyAddition.ts';
import { duplicate } from '../../commands/copyElements.ts';
import { findTargets } from '../../commands/findTargets.ts';
import { focusDropped } from '../../commands/focusNewElement.ts';
import { GRAPHVIZ_PLACES, offerArrangedStyle } from '../../state/diagramStyle.ts';
import { openTargets, setChoiceMenu } from '../../state/elementUi.ts';
import { selectLine } from '../../state/selectedLine.ts';
import { applyVerdict, currentDesign, notify, select, whyReadOnly } from '../../state/store.ts';
import { labelKeys } from '../../ui/keyLabels.ts';
import type { DropZone } from './dropZone.ts';
import { currentGesture, setGesture, useGesture, type Gesture, type DropPreview } from './gesture.ts';
import { boxesWithin, distanceFrom, hitBoxes, rectBetween } from './hitBoxes.ts';
import { withPlacement, type Pointer } from './placeArrivals.ts';
import { planSlide } from './planSlide.ts';
import { copyTarget, planAddition, planLinkEnd, planMove, planLineEnd, type GesturePlan } from './planGesture.ts';

export interface Surface {
  /** Converts a window position in pixels to a pointer in the diagram. Undefined until there is a drawing. */
  pointerAt(at: Position): Pointer | undefined;
  contains(at: Position): boolean;
  /** Called after an edit to keep the box at its screen position. `box` is undefined for a drop on the background. */
  keepInPlace(box: Box | undefined, pointer: Pointer): void;
}

/** A link released on the background within this many pixels of its source is canceled. */
const LINK_DISTANCE = 30;
/** A drag of at most this many pixels was meant as a click. */
const SLIP = 12;

const NOTHING_MOVED = 'Nothing moved. Positions follow from the order, so drop it beside, above or below another box.';

/** Shows what the current gesture would do, and carries it out. */
export function createDropZone({ pointerAt, contains, keepInPlace }: Surface): DropZone {
  // A marquee may end outside the diagram.
  const locate = (at: Position, gesture: Gesture): Pointer | undefined =>
    contains(at) || gesture.kind === 'marquee' ? pointerAt(at) : undefined;
  return {
    hover: (at, isCopy = false) => {
      const gesture = currentGesture();
      if (!gesture) return;
      const pointer = locate(at, gesture);
      useGesture.setState({ point: pointer?.point, over: pointer && dropPreviewOf(gesture, pointer, isCopy) });
    },
    drop: (at, isCopy = false) => {
      const gesture = currentGesture();
      setGesture(undefined);
      const pointer = gesture && locate(at, gesture);
      if (!gesture || !pointer) return false;
      const targetId = dropPreviewOf(gesture, pointer, isCopy)?.targetId;
      carryOut(gesture, pointer, { at, isCopy });
      if (currentDesign() !== pointer.design) keepInPlace(anchorOf(pointer, targetId), pointer);
      return true;
    },
  };
}

function dropPreviewOf(gesture: Gesture, pointer: Pointer, isCopy: boolean): DropPreview | undefined {
  const why = gesture.kind === 'marquee' ? undefined : whyReadOnly();
  if (why !== undefined) return { targetId: undefined, ok: false, text: why };
  if (gesture.kind === 'move' && isCopy && !isCallout(gesture.box.id)) {
    const targetId = copyTarget(pointer, gesture.box);
    const verdict = copyVerdict(pointer.design, gesture.box.id, targetId);
    return { targetId, ok: verdict.ok, text: verdict.ok ? verdict.label : verdict.why };
  }
  const plan = planOf(gesture, pointer, isCopy);
  return plan && { targetId: plan.targetId, ok: plan.verdict.ok, text: plan.hint, landing: plan.landing };
}

function planOf(gesture: Gesture, pointer: Pointer, hasAltKey: boolean): GesturePlan | undefined {
  switch (gesture.kind) {
    case 'add':
      return planAddition(pointer, gesture.payload);
    case 'move':
      return planMove(pointer, gesture.box, gesture.along);
    case 'link':
      return planLine(pointer, gesture.box.id, hasAltKey);
    case 'reconnect':
      return planLineEnd(pointer, gesture);
    case 'slide':
      return planSlide(pointer, gesture);
    case 'marquee':
      return undefined;
  }
}

/** With the Alt key, a link is a plain arrow, whatever else it would mean. */
function planLine(pointer: Pointer, fromId: ElementId, isPlain: boolean): GesturePlan | undefined {
  const plan = planLinkEnd(pointer, fromId);
  if (plan?.targetId === undefined) return plan;
  const arrow = engine.arrowVerdict(pointer.design, fromId, plan.targetId);
  if (isPlain) return { ...plan, verdict: arrow, hint: arrow.ok ? arrow.label : arrow.why };
  return plan.verdict.ok || !arrow.ok
    ? plan
    : { ...plan, hint: `${plan.hint} Hold ${labelKeys('Alt')} for a plain arrow.` };
}

interface Release {
  /** The window position in pixels. */
  readonly at: Position;
  readonly isCopy: boolean;
}

function carryOut(gesture: Gesture, pointer: Pointer, { at, isCopy }: Release): void {
  if (gesture.kind === 'marquee') {
    const covered = boxesWithin(pointer.drawing, rectBetween(gesture.start, pointer.point));
    select([...new Set([...gesture.kept, ...covered.map(({ id }) => id)])]);
    return;
  }
  if (gesture.kind === 'add') {
    const item = 'new' in gesture.payload ? gesture.payload.new : undefined;
    return applyOrAsk(
      planAddition(pointer, gesture.payload).verdict,
      at,
      (verdict) => applyAddition(verdict, item) && focusDropped(),
    );
  }
  if (gesture.kind === 'reconnect') {
    return applyOrAsk(
      planLineEnd(pointer, gesture).verdict,
      at,
      (verdict) => applyVerdict(verdict) && selectLine(addedLine(pointer.design, currentDesign()) ?? gesture.line),
    );
  }
  if (gesture.kind === 'slide') {
    const { verdict } = planSlide(pointer, gesture);
    return !verdict.ok && verdict.why === GRAPHVIZ_PLACES ? offerArrangedStyle() : void applyVerdict(verdict);
  }
  const ids = [gesture.box.id, ...(gesture.kind === 'move' ? gesture.along : [])];
  if (gesture.kind === 'move' && isCopy && !isCallout(gesture.box.id)) {
    const into = copyTarget(pointer, gesture.box);
    duplicate(ids, { into }, (verdict) => withPlacement(pointer, verdict, into));
    return;
  }
  const plan = planOf(gesture, pointer, isCopy);
  if (!plan) return offerAdditions(gesture.box, pointer);
  if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
  if (!plan.verdict.ok && plan.verdict.why === GRAPHVIZ_PLACES) return offerArrangedStyle();
  applyOrAsk(plan.verdict, at, (verdict) => {
    if (gesture.kind === 'link') applyLink(verdict, gesture.box.id);
    else if (applyVerdict(verdict)) {
      if (!isCallout(gesture.box.id)) select(ids.filter((id) => currentDesign().elements[id]));
      const dragged = Math.hypot(pointer.point.x - gesture.start.x, pointer.point.y - gesture.start.y) * pointer.scale;
      if (currentDesign() === pointer.design && dragged > SLIP) notify(NOTHING_MOVED, 'bad');
    }
  });
}

/** Applies a verdict, or first lets the user choose among its meanings. */
function applyOrAsk(verdict: Verdict, at: Position, apply: (verdict: Verdict) => unknown): void {
  const choices = verdict.ok && whyReadOnly() === undefined ? verdict.choices : undefined;
  // Wait one frame: a menu opened during the button release would treat it as an outside click and close.
  if (choices) requestAnimationFrame(() => setChoiceMenu({ ...at, choices, choose: apply }));
  else apply(verdict);
}

/** When a link drag ends on the background, offers the elements that can be added to its source. */
function offerAdditions(box: Box, { design, point, scale }: Pointer): void {
  if (distanceFrom(box, point) * scale <= LINK_DISTANCE) return;
  if (!findTargets(design, box.id, 'add').some(({ verdict }) => verdict.ok)) return;
  // Wait one frame: a dialog opened during the button release would treat it as an outside click and close.
  requestAnimationFrame(() => openTargets(box.id, 'add'));
}

/** The box of the drop target. A container in a hidden layer has no box, so the box under the pointer is used. */
function anchorOf({ drawing, point }: Pointer, targetId: ElementId | undefined): Box | undefined {
  if (targetId === undefined) return undefined;
  const hits = hitBoxes(drawing, point).filter(({ isStandby }) => !isStandby);
  return hits.find(({ id }) => id === targetId) ?? findBox(drawing, targetId) ?? hits[0];
}

const knownCopies = memoize((_design: Design) => new Map<string, Verdict>());

/** The result of copying into a target. Cached per target, because in a large design it is too slow for every pointer move. */
function copyVerdict(design: Design, id: ElementId, into: ElementId | undefined): Verdict {
  const [known, key] = [knownCopies(design), `${id} ${into}`];
  const verdict = known.get(key) ?? engine.duplicateVerdict(design, [id], { into });
  known.set(key, verdict);
  return verdict;
}
