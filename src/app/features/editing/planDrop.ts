import { orderSiblings, putBefore } from '#core/edits/reorder.ts';
import { allow, mapEdit, refuse, type Payload, type Verdict } from '#core/edits/verdict.ts';
import { memoize, memoizeText } from '#core/lazy.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { containersOf, type Nesting } from '#core/model/nesting.ts';
import { formatName, formatTypedName } from '#core/rules/formatNames.ts';
import { DROP_NOT_SUPPORTED } from '#engine/createGestures.ts';
import { engine } from '#engine/editorEngine.ts';
import { leavesContainer } from '../../state/leavesContainer.ts';
import { peersOf } from '../../state/peersOf.ts';

/** The target of a drop and the edit that it would make. */
export interface DropPlan {
  /** The box that accepts or refuses the drop. Undefined for the top level. */
  readonly targetId: ElementId | undefined;
  readonly verdict: Verdict;
  /** Set if the element stays in its container: the sibling to insert it before (undefined: last), and whether the order changes. */
  readonly reorder?: { readonly beforeId: ElementId | undefined; readonly isChange: boolean };
}

/** Describes a drop: the dragged item, the boxes under it (innermost first), and the sibling to insert it before. */
export interface DropRequest {
  readonly payload: Payload;
  readonly chain: readonly ElementId[];
  /** The other dragged elements. Elements from the same row stay adjacent and keep their order. */
  readonly along?: readonly ElementId[];
  beforeIn(containerId: ElementId | undefined): ElementId | undefined;
}

/** Finds the innermost box that accepts or refuses the drop. An element that stays in its container is reordered; element kinds decide other drops. */
export function planDrop(design: Design, at: DropRequest): DropPlan {
  const tree = engine.nesting(design);
  const movedId = 'move' in at.payload ? at.payload.move : undefined;
  const home = movedId === undefined ? undefined : tree.containerOf(movedId);
  const isHome = (targetId: ElementId | undefined): boolean => movedId !== undefined && targetId === home;
  const around = home === undefined ? [] : containersOf(engine.analyze(design).index, tree, home).slice(1);
  const canStay = at.chain.some(isHome) || isHome(undefined);
  let firstRefusal: DropPlan | undefined;
  for (const targetId of [...at.chain, undefined]) {
    if (movedId !== undefined && isHome(targetId)) return reorderPlan(design, movedId, at);
    const verdict = engine.dropVerdict(design, at.payload, targetId);
    // A disk that is dropped on a filer does not mean a new server beside it.
    const missed =
      targetId === undefined
        ? at.chain.map((id) => tree.node(id)).find((node) => node && node.form !== 'chip')
        : undefined;
    if (missed && verdict.ok && verdict.addsMissing)
      return {
        targetId: missed.id,
        verdict: refuse(`${missed.element.name} cannot take this. Drop it onto a server or the background.`),
      };
    const isAround = movedId !== undefined && targetId !== undefined && around.includes(targetId);
    if (verdict.ok && isAround && !leavesContainer(design, movedId, verdict)) continue;
    if (verdict.ok) return { targetId, verdict: inOrder(verdict, movedId, at.beforeIn(targetId)) };
    const isSibling = targetId !== undefined && canStay && tree.containerOf(targetId) === home;
    if (verdict.why !== DROP_NOT_SUPPORTED && !isSibling) return { targetId, verdict };
    firstRefusal ??= { targetId, verdict };
  }
  if (firstRefusal?.verdict.ok === false && firstRefusal.verdict.why !== DROP_NOT_SUPPORTED) return firstRefusal;
  const why = movedId === undefined ? DROP_NOT_SUPPORTED : advisePlaces(design)(movedId);
  return { targetId: firstRefusal?.targetId, verdict: refuse(why) };
}

/** Names the boxes of its group that take an element, for a drop that means nothing. Cached, because each pointer move asks. */
const advisePlaces = memoize((design: Design) =>
  memoizeText((id) => {
    const [tree, { index }] = [engine.nesting(design), engine.analyze(design).groupOf(id)];
    const [name, home] = [formatName(index, id), tree.containerOf(id)];
    const takes = ({ id: other }: ElementBase): boolean =>
      other !== id &&
      other !== home &&
      tree.node(other) !== undefined &&
      engine.dropVerdict(design, { move: id }, other).ok;
    const names = [...new Set(index.elements.filter(takes).map((one) => formatTypedName(one, index)))].slice(0, 2);
    if (names.length > 0) return `${name} cannot be placed here. Drop it onto ${names.join(' or ')}.`;
    return home === undefined
      ? `${name} cannot be placed in another element.`
      : `${name} stays in ${formatName(index, home)}.`;
  }),
);

function reorderPlan(design: Design, movedId: ElementId, at: DropRequest): DropPlan {
  const tree = engine.nesting(design);
  const home = tree.containerOf(movedId);
  const present = peersOf(tree, movedId).map((node) => node.id);
  const beforeId = peerFrom(tree, movedId, at.beforeIn(home));
  const together = present.filter((id) => id === movedId || at.along?.includes(id));
  const wanted = putBefore(present, movedId, beforeId)
    .filter((id) => id === movedId || !together.includes(id))
    .flatMap((id) => (id === movedId ? together : [id]));
  const label = `Reorder ${design.elements[movedId]?.name ?? ''}`.trim();
  return {
    targetId: home,
    verdict: allow(together.length > 1 ? `${label} (and ${together.length - 1} more)` : label, orderSiblings(wanted)),
    reorder: { beforeId, isChange: wanted.some((id, nth) => id !== present[nth]) },
  };
}

/** The first peer of the element at or after this sibling. Siblings that are not peers are in another row. */
function peerFrom(tree: Nesting, id: ElementId, siblingId: ElementId | undefined): ElementId | undefined {
  const home = tree.containerOf(id);
  const siblings = home === undefined ? tree.roots : (tree.node(home)?.children ?? []);
  const from = siblings.findIndex((node) => node.id === siblingId);
  const peers = peersOf(tree, id);
  return from === -1 ? undefined : siblings.slice(from).find((node) => peers.includes(node))?.id;
}

/** Extends an edit to order the element where it was dropped, before `beforeId`. */
function inOrder(
  verdict: Verdict & { readonly ok: true },
  movedId: ElementId | undefined,
  beforeId: ElementId | undefined,
): Verdict {
  if (beforeId === undefined) return verdict;
  return mapEdit(verdict, (edit) => (design, newId) => {
    const next = edit(design, newId);
    const tree = engine.nesting(next);
    const id = movedId ?? Object.keys(next.elements).find((key) => !design.elements[key] && tree.node(key));
    if (id === undefined) return next;
    if (tree.containerOf(id) !== tree.containerOf(beforeId)) return next;
    const peers = peersOf(tree, id).map((node) => node.id);
    return orderSiblings(putBefore(peers, id, peerFrom(tree, id, beforeId)))(next, newId);
  });
}

/** The result of linking to an element. */
export function planLink(design: Design, fromId: ElementId, targetId: ElementId): DropPlan {
  return { targetId, verdict: engine.connectVerdict(design, fromId, targetId) };
}
