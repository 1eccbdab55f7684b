import { patchView } from '../../../../core/edits/patchView.ts';
import { allow, type Payload } from '../../../../core/edits/verdict.ts';
import type { Design } from '../../../../core/model/design.ts';
import type { ElementBase, ElementId } from '../../../../core/model/element.ts';
import type { PlacedBox } from '../../../../diagram/canvas/layoutCanvas.ts';
import { moveRoots, shiftedBy, toPositions } from '../../../../diagram/canvas/moveRoots.ts';
import { moveTogether } from '../../../commands/moveTogether.ts';
import { deletedBy, nameDeletions } from '../../../commands/nameDeletions.ts';
import type { Rectangle } from '../routeLink.ts';
import { hitBoxes, landingLine, siblingBehind, type Point } from './hitBoxes.ts';
import { centeredAt, placeOnCanvas } from './placeOnCanvas.ts';
import { planDrop, type DropPlan } from './planDrop.ts';

/** A drag at one moment, in canvas pixels. */
export interface Drag {
  readonly payload: Payload;
  /** The other boxes that are dragged with it. */
  readonly along: readonly ElementId[];
  readonly point: Point;
  /** How far the pointer has moved since it went down. */
  readonly distance: Point;
  readonly zoom: number;
}

/** What a drop would do, and how that is shown beforehand. */
export interface GesturePlan extends DropPlan {
  /** Empty if there is nothing to report. */
  readonly hint: string;
  /** The insertion line among siblings, or the outline of a top-level box that cannot stay where it is held. */
  readonly landing?: Rectangle | undefined;
}

/** How far the pointer can overshoot a frame before the box leaves it. Zoomed out, it is at least `onScreen` screen pixels. */
const OVERSHOOT = { usual: 96, onScreen: 48, most: 160 };
/** The same where the pointer is over a neighbor that would accept the box, and the move deletes something or regroups a server. */
const OVERSHOOT_ONTO_NEIGHBOR = 48;

/** Decides what dropping at a point of the canvas does. The hover feedback and the drop both use this plan. */
export function planGesture(design: Design, boxes: readonly PlacedBox[], drag: Drag): GesturePlan {
  const { payload, point, distance } = drag;
  const moved = 'move' in payload ? boxes.find(({ id }) => id === payload.move) : undefined;
  const plan = planOver(design, boxes, drag, hitBoxes(boxes, point, moved?.id));
  const { targetId } = plan;
  if (!plan.verdict.ok) return { ...plan, hint: plan.verdict.why };
  if (!moved) {
    const cornerOf = targetId === undefined ? centeredAt(point) : undefined;
    return { targetId, verdict: placeOnCanvas(plan.verdict, { boxes, cornerOf }), hint: plan.verdict.label };
  }
  const home = boxes.find(({ id }) => id === moved.parentId);
  if (plan.reorder) return home ? withLandingLine(plan, boxes, moved.id) : planPosition(design, boxes, moved, drag);

  const together = moveTogether(design, plan.verdict, drag.along, targetId);
  const deleted = cached(design, [moved.id, targetId, ...drag.along].join(' '), () => deletedBy(design, together));
  if (
    home &&
    isOvershoot(
      drag,
      home,
      boxes.find(({ id }) => id === targetId),
      deleted.length > 0 || moved.form === 'container',
    )
  ) {
    const stay = withLandingLine(planOver(design, boxes, drag, [home.id]), boxes, moved.id);
    const hint = `${nameOf(design, moved.id)} stays in ${nameOf(design, home.id)}. Drag farther to move it out.`;
    return { ...stay, hint: stay.hint || hint };
  }
  const cornerOf = (box: PlacedBox): Point => {
    const { left, top } = boxes.find(({ id }) => id === box.id) ?? moved;
    return { x: left + distance.x, y: top + distance.y };
  };
  const verdict = placeOnCanvas(nameDeletions(together, deleted), {
    boxes,
    cornerOf: targetId === undefined ? cornerOf : undefined,
  });
  return { targetId, verdict, hint: verdict.ok ? verdict.label : verdict.why };
}

function planOver(
  design: Design,
  boxes: readonly PlacedBox[],
  { payload, along, point }: Drag,
  chain: readonly ElementId[],
): DropPlan {
  const except = 'move' in payload ? { exceptId: payload.move } : {};
  const isPutBack = 'move' in payload && hitBoxes(boxes, point).includes(payload.move);
  return planDrop(design, {
    payload,
    along: isPutBack ? [] : along,
    chain,
    // Top-level boxes have positions. Their order affects the generated files, so a drop leaves it alone.
    beforeIn: (parentId) => (parentId === undefined ? undefined : siblingBehind(boxes, point, { parentId, ...except })),
  });
}

function withLandingLine(plan: DropPlan, boxes: readonly PlacedBox[], exceptId: ElementId): GesturePlan {
  const { targetId: parentId, verdict, reorder } = plan;
  if (parentId === undefined || !verdict.ok || reorder?.isChange !== true) return { ...plan, hint: '' };
  return { ...plan, hint: verdict.label, landing: landingLine(boxes, { parentId, exceptId }, reorder.beforeId) };
}

/** Moves top-level boxes. All positions are stored, so that no other box moves. */
function planPosition(
  design: Design,
  boxes: readonly PlacedBox[],
  moved: PlacedBox,
  { along, distance }: Drag,
): GesturePlan {
  const moves = shiftedBy(boxes, [moved.id, ...along], distance);
  const places = moveRoots(boxes, moves);
  const isChange = boxes.some(({ id, left, top }) => moves.has(id) && !isAt(places.get(id), { x: left, y: top }));
  const label = `Move ${nameOf(design, moved.id)}${moves.size > 1 ? ` (and ${moves.size - 1} more)` : ''}`;
  const place = places.get(moved.id);
  return {
    targetId: undefined,
    verdict: allow(label, (current) => (isChange ? patchView(current, { positions: toPositions(places) }) : current)),
    hint: isChange ? label : '',
    landing: isAt(place, moves.get(moved.id)) ? undefined : place,
  };
}

function isAt(place: Rectangle | undefined, point: Point | undefined): boolean {
  return (
    place !== undefined &&
    point !== undefined &&
    place.left === Math.round(point.x) &&
    place.top === Math.round(point.y)
  );
}

/** Whether the pointer is so little outside the box's container that leaving it is probably not meant. */
function isOvershoot(
  { point, zoom }: Drag,
  home: PlacedBox,
  target: PlacedBox | undefined,
  isDisruptive: boolean,
): boolean {
  const outside = distanceFrom(home, point);
  if (outside === 0) return false;
  const isAround = !target || distanceFrom(target, { x: home.left, y: home.top }) === 0;
  if (!isAround) return isDisruptive && target.form === 'container' && outside <= OVERSHOOT_ONTO_NEIGHBOR;
  return outside <= Math.min(OVERSHOOT.most, Math.max(OVERSHOOT.usual, OVERSHOOT.onScreen / zoom));
}

function distanceFrom({ left, top, width, height }: Rectangle, { x, y }: Point): number {
  return Math.max(0, left - x, x - left - width, top - y, y - top - height);
}

function nameOf(design: Design, id: ElementId): string {
  return design.elements[id]?.name || 'unnamed';
}

const deletions = new WeakMap<Design, Map<string, readonly ElementBase[]>>();

/** Trying an edit is too slow to repeat on every pointer move in a large design. */
function cached(design: Design, key: string, find: () => readonly ElementBase[]): readonly ElementBase[] {
  const known = deletions.get(design) ?? new Map<string, readonly ElementBase[]>();
  const deleted = known.get(key) ?? find();
  deletions.set(design, known.set(key, deleted));
  return deleted;
}
