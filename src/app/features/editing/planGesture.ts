import { allow, mapEdit, refuse, type Payload, type Verdict } from '#core/edits/verdict.ts';
import { memoize } from '#core/lazy.ts';
import type { Design, Position } from '#core/model/design.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import type { Rect } from '#diagram/layout/scene.ts';
import { boxesAround, boxesOf, findBox, type Box } from '#diagram/tiles/boxes.ts';
import type { TiledDrawing } from '#diagram/tiles/tiledDrawing.ts';
import { engine } from '#engine/editorEngine.ts';
import {
  gridOf,
  isVisibleChange,
  moveToSlot,
  rootOf,
  rowsOf,
  slotAt,
  storeGrid,
  type BoxRow,
} from '../../commands/boxRows.ts';
import { isLinkedIn, moveToTier, tierSlotAt, tiersFor, withoutTiers } from '../../commands/boxTiers.ts';
import { moveTogether } from '../../commands/moveTogether.ts';
import { deletedBy, addDeletionsToLabel } from '../../commands/addDeletionsToLabel.ts';
import { peersOf } from '../../state/peersOf.ts';
import { shownView } from '../../state/shownView.ts';
import { distanceFrom, edgeOf, hitArrow, hitBoxes, insertionAt } from './hitBoxes.ts';
import { planDrop, planLink, type DropPlan } from './planDrop.ts';

/** The pointer position, with the drawing and the design under it. */
export interface Pointer {
  readonly design: Design;
  readonly drawing: TiledDrawing;
  /** The pointer position, in diagram points. */
  readonly point: Position;
  /** Pixels per point. */
  readonly scale: number;
}

/** What a drop would do. The hover feedback and the drop use the same plan. */
export interface GesturePlan extends DropPlan {
  /** The hint shown during the drag. Empty if there is nothing to report. */
  readonly hint: string;
  /** The line that shows where the dragged element would be inserted. */
  readonly landing?: Rect | undefined;
}

/** Pixels by which the pointer can overshoot a container before the dragged element leaves it. */
const OVERSHOOT = 40;
/** In points: a linked box that is dropped farther than this from its row takes its whole part to a new row. */
const NEW_TIER_REACH = 100;

/** Plans the drop of a palette item. The new element is placed last in its container. */
export function planAddition(pointer: Pointer, payload: Payload): GesturePlan {
  const plan = planDrop(pointer.design, { payload, chain: targetsAt(pointer), beforeIn: () => undefined });
  return withHint({ ...plan, verdict: withPlacement(pointer, plan.verdict, plan.targetId) });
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

/** The container that a copy of a box would go into. */
export function copyTarget(pointer: Pointer, { id }: Box): ElementId | undefined {
  return planDrop(pointer.design, { payload: { move: id }, chain: targetsAt(pointer, id), beforeIn: () => undefined })
    .targetId;
}

/** Plans the drop of a dragged box and the other selected elements. */
export function planMove(pointer: Pointer, box: Box, along: readonly ElementId[]): GesturePlan {
  const { design, point, scale } = pointer;
  const homeId = engine.nesting(design).containerOf(box.id);
  const { parent } = box;
  const stay: GesturePlan = { targetId: parent?.id, verdict: allow('', (same) => same), hint: '' };
  // Addresses, fence devices and standby rows are drawn on a card that is not their container.
  const isGuest = parent !== undefined && parent.id !== homeId;
  const isGuestRow = isGuest && engine.nesting(design).node(box.id)?.form !== 'container';
  if (distanceFrom(box, point) === 0 || (isGuestRow && distanceFrom(parent, point) === 0)) return stay;

  if (box.isStandby)
    return refusal(`This is a standby. To move ${nameOf(design, box.id)}, drag it from where it runs.`);
  if (isGuest && !isGuestRow) {
    const reordered = planMemberFrame(pointer, box, parent);
    if (reordered) return reordered;
  }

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
    const link = otherId === undefined ? undefined : planLink(design, box.id, otherId);
    if (link && (link.verdict.ok ? !link.verdict.isLine : !(link.verdict.isUnrelated || plan.reorder)))
      return withHint(link);
    if (!plan.reorder && chain.some((id) => !current.has(id))) {
      return refusal(
        `${nameOf(design, box.id)} cannot be dropped here. To move it to the top level, drop it on the background.`,
      );
    }
  }
  if (plan.reorder) return isTopLevel(pointer, box) ? planArrangement(pointer, box, along) : plan;

  const { targetId } = plan;
  const together = moveTogether(design, plan.verdict, along, targetId);
  const isOutward = targetId === undefined || current.has(targetId);
  if (home && isOvershoot && (isOutward || isRegrouping)) {
    const inside = home.id === homeId ? planAmong(pointer, box, along, [home.id]) : stay;
    const hint = `${nameOf(design, box.id)} stays in ${nameOf(design, home.id)}. Drag farther to move it out.`;
    return { ...inside, hint: inside.hint || hint };
  }
  const deleted = cachedDeletions(design, [box.id, targetId, ...along].join(' '), together);
  return withHint({ targetId, verdict: withPlacement(pointer, addDeletionsToLabel(together, deleted), targetId) });
}

/** A site or rack in a cluster's frame is positioned by its servers, so dragging it reorders those servers. Undefined for other boxes. */
function planMemberFrame(pointer: Pointer, box: Box, parent: Box): GesturePlan | undefined {
  const tree = engine.nesting(pointer.design);
  const around = boxesAround(parent).map(({ id }) => id);
  const [first, ...others] = boxesOf(pointer.drawing).filter(
    (one) =>
      one !== box &&
      boxesAround(one).includes(box) &&
      around.includes(tree.containerOf(one.id) ?? '') &&
      tree.node(one.id)?.form === 'container',
  );
  const homeId = first && tree.containerOf(first.id);
  const isOverOther = hitBoxes(pointer.drawing, pointer.point).some(
    (hit) => !boxesAround(hit).some(({ id }) => id === homeId),
  );
  if (!first || homeId === undefined || isOverOther) return undefined;
  return planAmong(
    pointer,
    first,
    others.map(({ id }) => id),
    [homeId],
  );
}

/** Extends an edit so that new top-level boxes are placed under the pointer and stored positions stay valid. */
export function withPlacement(pointer: Pointer, verdict: Verdict, targetId: ElementId | undefined): Verdict {
  return mapEdit(verdict, (edit) => (design, newId) => {
    const next = edit(design, newId);
    if (next === design || (targetId !== undefined && shownView(design).positions === undefined)) return next;
    const before = new Set(engine.nesting(design).roots.map(({ id }) => id));
    const { roots } = engine.nesting(next);
    const added = roots.filter(({ id }) => !before.has(id));
    if (added.length === 0 && roots.length === before.size) return next;
    const rows = rowsFor(pointer);
    if (targetId !== undefined) return storeGrid(next, gridOf(rows));
    // Networks that are added along with a new cluster do not count as dropped.
    const dropped = added.some(({ form }) => form !== 'chip') ? added.filter(({ form }) => form !== 'chip') : added;
    const ids = dropped.map(({ id }) => id);
    const slot = slotAt(rows, pointer.point);
    const row = slot.column === 'new row' ? undefined : rows[slot.row];
    const tiers = row && moveToTier(row, ids, tierSlotAt(row, ids, pointer.point.y));
    return rows.length === 0 ? next : storeGrid(next, moveToSlot(rows, ids, slot), tiers);
  });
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

/** True if a box has no visible container and no siblings in a hidden container. */
function isTopLevel({ design }: Pointer, { id, parent }: Box): boolean {
  const tree = engine.nesting(design);
  return !parent && (tree.containerOf(id) === undefined || peersOf(tree, id).length === 1);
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

/** Moves top-level boxes to another place in their row, to another tier or to another row. */
function planArrangement(pointer: Pointer, box: Box, along: readonly ElementId[]): GesturePlan {
  const { design, drawing, point } = pointer;
  const rows = rowsFor(pointer);
  const dragged = new Set([rootOf(design, box.id), ...along]);
  const ids = gridOf(rows)
    .flat()
    .filter((id) => dragged.has(id));
  if (ids.length === 0) return refusal('A network is drawn between the servers that it connects.');
  const slot = slotAt(rows, point);
  const grid = moveToSlot(rows, ids, slot);
  const label = `Move ${nameOf(design, box.id)}${ids.length > 1 ? ` (and ${ids.length - 1} more)` : ''}`;
  const inTier = planTier(pointer, ids, label);
  if (inTier) return inTier;
  if (!isVisibleChange(rows, grid)) {
    const all = rows.flatMap(({ boxes }) => boxes);
    const own = all.find(({ id }) => id === ids[0]);
    const isLinked = all.some((other) => other !== own && other.group === own?.group);
    return isLinked && own?.tiers.length === 0 && (point.y < box.y || point.y > box.y + box.height)
      ? refusal(
          `The links of ${nameOf(design, box.id)} decide what is above and below it. Rows can be chosen in the workbench style.`,
        )
      : { targetId: undefined, verdict: allow('', (same) => same), hint: '' };
  }
  const row = rows[slot.row] ?? rows.at(-1);
  const band = row && { ...drawing.view, y: row.top - 8, height: row.bottom - row.top + 16 };
  const landing =
    slot.column === 'new row'
      ? band && edgeOf(band, false, slot.row === rows.length)
      : insertionAt(row?.boxes ?? [], point, true).line;
  const staysInRow = slot.column !== 'new row' && row?.boxes.some(({ id }) => ids.includes(id));
  const choices = staysInRow ? undefined : withoutTiers(rows, ids);
  return {
    targetId: undefined,
    verdict: allow(label, (current) => storeGrid(current, grid, choices)),
    hint: label,
    landing,
  };
}

/** Moves boxes to the tier under the pointer. Undefined if their tier stays, or if a linked box takes its whole part elsewhere. */
function planTier(pointer: Pointer, ids: readonly ElementId[], label: string): GesturePlan | undefined {
  const { drawing, point } = pointer;
  const rows = rowsFor(pointer);
  const slot = slotAt(rows, point);
  const home = rows.find((one) => isLinkedIn(one, ids));
  const row = home ?? (slot.column === 'new row' ? undefined : rows[slot.row]);
  if (!row) return undefined;
  const grid = moveToSlot(rows, ids, slot);
  if (home) {
    const isInOther = slot.column !== 'new row' && rows[slot.row] !== home;
    const isFar = Math.max(home.top - point.y, point.y - home.bottom) > NEW_TIER_REACH;
    const group = home.boxes.find(({ id }) => ids.includes(id))?.group;
    const passesOther =
      slot.column !== 'new row' && home.boxes.some((one, at) => one.group !== group && grid[slot.row]?.[at] !== one.id);
    if (isInOther || passesOther || (isFar && isVisibleChange(rows, grid))) return undefined;
  }
  const tierSlot = tierSlotAt(row, ids, point.y);
  const choices = moveToTier(row, ids, tierSlot);
  const tiers = tiersFor(row, ids);
  const tier = tiers[tierSlot.tier] ?? tiers.at(-1);
  if (!choices || !tier || (!home && tiers.length < 2)) return undefined;
  const beside = row.boxes.filter(({ id, y, height }) => !ids.includes(id) && y < tier.bottom && tier.top < y + height);
  const band = { ...drawing.view, y: tier.top - 8, height: tier.bottom - tier.top + 16 };
  const landing = tierSlot.isNew
    ? edgeOf(band, false, tierSlot.tier === tiers.length)
    : insertionAt(beside, point, true).line;
  const stored = slot.column === 'new row' ? gridOf(rows) : grid;
  return {
    targetId: undefined,
    verdict: allow(label, (current) => storeGrid(current, stored, choices)),
    hint: label,
    landing,
  };
}

function refusal(why: string): GesturePlan {
  return { targetId: undefined, verdict: refuse(why), hint: why };
}

function withHint(plan: DropPlan): GesturePlan {
  const { verdict } = plan;
  if (!verdict.ok) return { ...plan, hint: verdict.why };
  const others = (verdict.choices?.length ?? 1) - 1;
  return { ...plan, hint: others > 0 ? `${verdict.label}, or choose from ${others} more` : verdict.label };
}

function nameOf(design: Design, id: ElementId): string {
  return design.elements[id]?.name || 'unnamed';
}

const knownRows = memoize((design: Design) => memoize((drawing: TiledDrawing) => rowsOf(design, drawing)));

function rowsFor({ design, drawing }: Pointer): readonly BoxRow[] {
  return knownRows(design)(drawing);
}

const knownDeletions = memoize((_design: Design) => new Map<string, readonly ElementBase[]>());

/** The elements that an edit would delete. Cached, because in a large design trying the edit is too slow for every pointer move. */
function cachedDeletions(design: Design, key: string, verdict: Verdict): readonly ElementBase[] {
  const known = knownDeletions(design);
  const deleted = known.get(key) ?? deletedBy(design, verdict);
  known.set(key, deleted);
  return deleted;
}
