import { allow, refuse, type Payload, type Verdict } from '#core/edits/verdict.ts';
import { memoize } from '#core/lazy.ts';
import { isCallout } from '#core/model/appearance.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { idsIn } from '#core/model/grid.ts';
import type { Rect } from '#diagram/layout/layout.ts';
import { siblingsOf } from '#diagram/placement/siblings.ts';
import { markerOf, moveToSlot, slotAt } from '#diagram/placement/slots.ts';
import { boxesAround, boxesOf, findBox, nodeIdOf, type Box } from '#diagram/tiles/boxes.ts';
import { DROP_NOT_SUPPORTED } from '#engine/createGestures.ts';
import { engine } from '#engine/editorEngine.ts';
import type { LineRef } from '#kinds/contract/line.ts';
import { newId } from '#platform/newId.ts';
import { storeSiblings } from '../../commands/arrangeBoxes.ts';
import { moveTogether } from '../../commands/moveTogether.ts';
import { GRAPHVIZ_PLACES } from '../../state/diagramStyle.ts';
import { distanceFrom, hitArrow, hitBoxes, insertionAt } from './hitBoxes.ts';
import { landingOf, withPlacement, type Pointer } from './placeArrivals.ts';
import { planDrop, planLink, type DropPlan } from './planDrop.ts';

/** What a drop would do. The hover feedback and the drop use the same plan. */
export interface GesturePlan extends DropPlan {
  /** The hint shown during the drag. Empty if there is nothing to report. */
  readonly hint: string;
  /** The line that shows where the dragged element would be inserted. */
  readonly landing?: Rect | undefined;
}

/** Pixels by which the pointer can overshoot a container before the dragged element leaves it. */
const OVERSHOOT = 40;
/** Plans the drop of a palette item. */
export function planAddition(pointer: Pointer, payload: Payload): GesturePlan {
  const plan = planDrop(pointer.design, { payload, chain: targetsAt(pointer), beforeIn: () => undefined });
  return withLanding(pointer, plan, JSON.stringify(payload));
}

/** Plans the link to the box or line under the pointer, and never to a box around it. Undefined over the background. */
export function planLinkEnd({ design, drawing, point }: Pointer, fromId: ElementId): GesturePlan | undefined {
  const boxes = hitBoxes(drawing, point);
  const boxId = boxes.find(({ id }) => design.elements[id])?.id;
  const isFrame = boxId === undefined || engine.nesting(design).node(boxId)?.form === 'container';
  const onBox = boxId === undefined || boxId === fromId ? undefined : planLink(design, fromId, boxId);
  // A line that is all there is of its element, such as a DRBD resource, comes before the frame that it lies in. Other lines do not.
  const hitId = isFrame ? hitArrow(drawing, point) : undefined;
  const lineId = onBox?.verdict.ok === true && engine.nesting(design).node(hitId) ? undefined : hitId;
  const onLine = lineId === undefined || !design.elements[lineId] ? undefined : planLink(design, fromId, lineId);
  const plan = onLine?.verdict.ok === true ? onLine : (onBox ?? onLine);
  return plan && withHint(plan);
}

/** Plans the drop of the end of a line on the box under the pointer. */
export function planLineEnd(
  { design, drawing, point }: Pointer,
  { line, end }: { readonly line: LineRef; readonly end: 0 | 1 },
): GesturePlan {
  const moveEnd = engine.line(design, line)?.moveEnd;
  const [target] = hitBoxes(drawing, point).flatMap(({ id }) => design.elements[id] ?? []);
  return target && moveEnd
    ? withHint({ targetId: target.id, verdict: moveEnd(end, target) })
    : refusal('Drop the end of the line on an element.');
}

/** The container that a copy of a box would go into. */
export function copyTarget(pointer: Pointer, { id }: Box): ElementId | undefined {
  return planDrop(pointer.design, { payload: { move: id }, chain: targetsAt(pointer, id), beforeIn: () => undefined })
    .targetId;
}

/** Plans the drop of a dragged box and the other selected elements. */
export function planMove(pointer: Pointer, box: Box, along: readonly ElementId[]): GesturePlan {
  const { design, drawing, point, scale } = pointer;
  if (isCallout(box.id)) return planArrangement(pointer, box, []);
  const homeId = engine.nesting(design).containerOf(box.id);
  const { parent } = box;
  const stay: GesturePlan = { targetId: parent?.id, verdict: allow('', (same) => same), hint: '' };
  // Addresses, fence devices and standby rows are drawn on a card that is not their container.
  const isGuest = parent !== undefined && parent.id !== homeId;
  const layout = drawing.layout();
  const isPlaceable = !layout || siblingsOf(layout, nodeIdOf(box)) !== undefined;
  const isGuestRow = isGuest && !isPlaceable;
  if (distanceFrom(box, point) === 0 || (isGuestRow && distanceFrom(parent, point) === 0)) return stay;

  if (box.isStandby)
    return refusal(`This is a standby. To move ${nameOf(design, box.id)}, drag it from where it runs.`);
  // What moves along is no target.
  const isOverSelection = hitBoxes(drawing, point).some(({ id }) => along.includes(id));
  const onLine = along.length === 0 ? planOnLine(pointer, box) : undefined;
  if (onLine && (onLine.verdict.ok || !isAmongSiblings(pointer, box))) return onLine;
  if (isPlaceable && (isOverSelection || isAmongSiblings(pointer, box))) return planArrangement(pointer, box, along);

  // If a selected box is already at the level of the drop, the selection is being arranged, and no part of it leaves its frame.
  const [under] = hitBoxes(drawing, point);
  const frame = boxesAround(parent).find((one) => one.parent === under);
  const isBesideOther = along.some((id) => findBox(drawing, id)?.parent === under);
  if (frame && isBesideOther) return planArrangement(pointer, frame, along);

  const current = new Set(boxesAround(parent).map(({ id }) => id));
  const chain = [
    ...targetsAt(pointer, box.id).filter((id) => !(isGuest && id !== homeId && current.has(id))),
    // Keep the element in its hidden containers: the user cannot see them, so does not intend to leave them.
    ...hiddenContainers(pointer, box.id),
  ];
  const plan = planAmong(pointer, box, along, chain);
  if (!plan.verdict.ok) return withHint(plan);
  const home = boxesAround(parent).find(({ id }) => id === homeId) ?? parent;
  const outside = home ? distanceFrom(home, point) * scale : 0;
  const isRegrouping = engine.nesting(design).node(box.id)?.form === 'container';
  const isOvershoot = outside > 0 && outside <= OVERSHOOT;
  if (plan.targetId === undefined && !(isRegrouping && isOvershoot)) {
    // The pointer is over a box that does not take the drop, so try to link to that box instead.
    const others = chain.filter((id) => !current.has(id));
    // Over one of its peers, a box is being arranged, even if the pointer is on something inside that peer.
    const [otherId] = others.some((id) => design.elements[id]?.type === design.elements[box.id]?.type) ? [] : others;
    // A link would apply to only one box of a selection.
    const link = otherId === undefined || along.length > 0 ? undefined : planLink(design, box.id, otherId);
    if (link && (link.verdict.ok ? !link.verdict.isLine : !(link.verdict.isUnrelated || plan.reorder)))
      return withHint(link);
    if (!plan.reorder && chain.some((id) => !current.has(id))) {
      return refusal(
        `${nameOf(design, box.id)} cannot be dropped here. To move it to the top level, drop it on the background.`,
      );
    }
  }
  if (plan.reorder) return isPlaceable ? planArrangement(pointer, box, along) : plan;

  const { targetId } = plan;
  const together = moveTogether(design, plan.verdict, [box.id, ...along], targetId);
  const isOutward = targetId === undefined || current.has(targetId);
  if (home && isOvershoot && (isOutward || isRegrouping)) {
    const inside = isPlaceable
      ? planArrangement(pointer, box, along)
      : home.id === homeId
        ? planAmong(pointer, box, along, [home.id])
        : stay;
    const hint = `${nameOf(design, box.id)} stays in ${nameOf(design, home.id)}. Drag farther to move it out.`;
    return {
      ...inside,
      hint: inside.landing ? `${inside.hint} within ${nameOf(design, home.id)}. Drag farther to move it out.` : hint,
    };
  }
  const key = [box.id, ...along].join(' ');
  const landed = withLanding(pointer, { targetId, verdict: together }, key);
  const warning = cachedWarning(design, `${targetId} ${key}`, together);
  return warning === '' ? landed : { ...landed, hint: `${landed.hint}. ${warning}` };
}

/** Plans the drop of a disk on a line that is all there is of its element, such as a DRBD resource. A box at the end of the line comes first. */
function planOnLine({ design, drawing, point }: Pointer, { id }: Box): GesturePlan | undefined {
  if (design.elements[id]?.type !== 'disk') return undefined;
  const [tree, targetId] = [engine.nesting(design), hitArrow(drawing, point)];
  const isOnLeaf = tree.node(hitBoxes(drawing, point, id)[0]?.id)?.form === 'leaf';
  if (targetId === undefined || tree.node(targetId) || isOnLeaf) return undefined;
  const verdict = engine.dropVerdict(design, { move: id }, targetId);
  return verdict.ok || verdict.why !== DROP_NOT_SUPPORTED ? withHint({ targetId, verdict }) : undefined;
}

/**
 * True if the pointer is on the background of the container that a box is drawn in. A box that is not drawn in its own container, such as a site in a
 * cluster, cannot leave, so the background around that counts too.
 */
function isAmongSiblings({ design, drawing, point }: Pointer, box: Box): boolean {
  const [hit] = hitBoxes(drawing, point, box.id);
  const around = boxesAround(box.parent);
  const homeId = engine.nesting(design).containerOf(box.id);
  const holdsMembers = (): boolean =>
    boxesOf(drawing).some(
      (one) => one.parent === box && around.some(({ id }) => id === engine.nesting(design).containerOf(one.id)),
    );
  if (hit === box.parent) return true;
  if (box.parent?.id === homeId) return false;
  return (!hit || boxesAround(hit).some((one) => one === box.parent)) && holdsMembers();
}

/** Adds the placement to the plan of a drop that brings boxes into a container. `key` identifies what is dropped. */
function withLanding(pointer: Pointer, { targetId, verdict }: DropPlan, key: string): GesturePlan {
  const plan = withHint({ targetId, verdict: withPlacement(pointer, verdict, targetId) });
  return { ...plan, landing: landingOf(pointer, { targetId, verdict }, key) };
}

/** The elements under the pointer, innermost first, each followed by its containers in hidden layers. */
function targetsAt(pointer: Pointer, exceptId?: ElementId): ElementId[] {
  const { drawing, point, design } = pointer;
  const arrowId = exceptId === undefined ? hitArrow(drawing, point) : undefined;
  const boxes = hitBoxes(drawing, point, exceptId)
    // When an element is moved, the target is the card and not a standby row on it.
    .filter(({ isStandby }) => !isStandby || exceptId === undefined)
    .flatMap(({ id }) => [id, ...hiddenContainers(pointer, id)]);
  return [...new Set([...(arrowId === undefined ? [] : [arrowId]), ...boxes])].filter((id) => design.elements[id]);
}

function hiddenContainers(pointer: Pointer, id: ElementId): ElementId[] {
  const parentId = engine.nesting(pointer.design).containerOf(id);
  if (parentId === undefined || findBox(pointer.drawing, parentId)) return [];
  return [parentId, ...hiddenContainers(pointer, parentId)];
}

function planAmong(pointer: Pointer, box: Box, along: readonly ElementId[], chain: readonly ElementId[]): GesturePlan {
  const { design, drawing, point } = pointer;
  const tree = engine.nesting(design);
  const insertion = (parentId: ElementId | undefined): ReturnType<typeof insertionAt> => {
    const siblings = (tree.node(parentId)?.children ?? [])
      .filter(({ id }) => id !== box.id && design.elements[id]?.type === design.elements[box.id]?.type)
      .flatMap(({ id }) => findBox(drawing, id) ?? []);
    const isHome = parentId === tree.containerOf(box.id);
    const [first, second] = isHome ? [box, ...siblings] : siblings;
    const isRow = first && second ? Math.abs(first.x - second.x) > Math.abs(first.y - second.y) : false;
    // An element entering a container is placed last, unless it is dropped among its new siblings.
    const isAmong = isHome || siblings.some((sibling) => distanceFrom(sibling, point) === 0);
    return insertionAt(isAmong ? siblings : [], point, isRow);
  };
  const plan = planDrop(design, { payload: { move: box.id }, along, chain, beforeIn: (id) => insertion(id).beforeId });
  if (!plan.reorder) return withHint(plan);
  const landing = plan.reorder.isChange ? insertion(plan.targetId).line : undefined;
  return landing ? { ...withHint(plan), landing } : { ...plan, verdict: allow('', (same) => same), hint: '' };
}

/** Moves boxes to the slot under the pointer. A box that is alone in its frame takes the frame along, once the pointer has left it. */
function planArrangement(pointer: Pointer, box: Box, along: readonly ElementId[]): GesturePlan {
  const { design, drawing, point } = pointer;
  const [{ parent }, layout] = [box, drawing.layout()];
  if (!layout) return refusal(GRAPHVIZ_PLACES);
  const siblings = siblingsOf(layout, nodeIdOf(box));
  const isGuest = parent?.id !== engine.nesting(design).containerOf(box.id);
  if (parent && isGuest && typeof siblings?.grid === 'string' && distanceFrom(parent, point) > 0)
    return planArrangement(pointer, parent, []);
  // A selected box in another frame takes that frame along.
  const moving = new Set([box, ...along.flatMap((id) => boxesAround(findBox(drawing, id)))].map(nodeIdOf));
  const ids = idsIn(siblings?.grid).filter((id) => moving.has(id) || along.includes(id));
  const slot = siblings && slotAt(siblings, [point.x, point.y]);
  const moved = slot && moveToSlot(siblings, ids, slot);
  const name = nameOf(design, box.id);
  if (!moved)
    return {
      targetId: parent?.id,
      verdict: allow('', (same) => same),
      hint: `${name} stays here. Drop it beside, above or below another box.`,
    };
  const label = `Move ${name}${ids.length > 1 ? ` (and ${ids.length - 1} more)` : ''}`;
  return {
    targetId: parent?.id,
    verdict: allow(label, (current) => storeSiblings(current, moved)),
    hint: label,
    landing: markerOf(moved.layout, slot),
  };
}

export function refusal(why: string): GesturePlan {
  return { targetId: undefined, verdict: refuse(why), hint: why };
}

function withHint(plan: DropPlan): GesturePlan {
  const { verdict } = plan;
  if (!verdict.ok) return { ...plan, hint: verdict.why };
  const others = (verdict.choices?.length ?? 1) - 1;
  return { ...plan, hint: others > 0 ? `${verdict.label}, or choose from ${others} more` : verdict.label };
}

function nameOf(design: Design, id: ElementId): string {
  return isCallout(id) ? 'the note' : design.elements[id]?.name || 'unnamed';
}

const knownWarnings = memoize((_design: Design) => new Map<string, string>());

/** What an edit would delete or replace. Cached, because in a large design trying the edit is too slow for every pointer move. */
function cachedWarning(design: Design, key: string, verdict: Verdict): string {
  if (!verdict.ok) return '';
  const known = knownWarnings(design);
  const warning = known.get(key) ?? engine.describeEdit(design, verdict.edit(design, newId), verdict).warning;
  known.set(key, warning);
  return warning;
}
