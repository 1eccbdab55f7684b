import type { NewId } from '../../core/edits/edit.ts';
import type { Payload, Verdict } from '../../core/edits/verdict.ts';
import { ancestorsOf } from '../../core/model/ancestorsOf.ts';
import type { Design } from '../../core/model/design.ts';
import { indexDesign } from '../../core/model/designIndex.ts';
import type { ElementId } from '../../core/model/element.ts';
import { checkIntegrity } from '../../core/model/integrity.ts';
import type { Nesting } from '../nesting.ts';
import type { PasteContext } from './pastePart.ts';
import { restoreCut, type Cut } from './restoreCut.ts';

/** What moving needs to know of the kinds. */
export interface MoveContext extends PasteContext {
  nesting(design: Design): Nesting;
  dropVerdict(design: Design, payload: Payload, targetId: ElementId | undefined): Verdict;
}

interface Move {
  readonly cut: Cut;
  /** What was chosen to be cut. */
  readonly roots: readonly ElementId[];
  readonly newId: NewId;
  /** Where it is wanted, innermost first: without one of its members, a cluster may stand in another place. */
  chainIn(whole: Design): readonly ElementId[];
}

/**
 * The design in which what was cut is back, and moved as a drag would move it. Undefined if it does not fit in any more, or if
 * no drag brings it to the parent that it is wanted in.
 */
export function moveCut(context: MoveContext, design: Design, move: Move): Design | undefined {
  const { catalog, isStorage } = context;
  const whole = restoreCut(catalog, design, move.cut);
  if (!whole || checkIntegrity(whole, catalog, isStorage).length > 0) return undefined;
  const chain = move.chainIn(whole);
  const moved = move.roots.reduce((current, id) => moveOne(context, current, id, { chain, newId: move.newId }), whole);
  const index = indexDesign(moved, catalog);
  const isAstray = (id: ElementId): boolean => {
    const element = index.get(id);
    const parent = element && index.parentOf(element);
    const wanted = chain.find((outer) => index.get(outer)?.type === parent?.type);
    return wanted !== undefined && !ancestorsOf(index, id).some((outer) => outer.id === wanted);
  };
  return move.roots.some(isAstray) ? undefined : moved;
}

function moveOne(
  { nesting, dropVerdict }: MoveContext,
  design: Design,
  id: ElementId,
  { chain, newId }: { readonly chain: readonly ElementId[]; readonly newId: NewId },
): Design {
  const home = nesting(design).containerOf(id);
  const isContainer = (one: ElementId): boolean => nesting(design).node(one)?.form === 'container';
  for (const targetId of chain) {
    if (targetId === home) break;
    if (!isContainer(targetId)) continue;
    const verdict = dropVerdict(design, { move: id }, targetId);
    if (!verdict.ok) continue;
    const next = verdict.edit(design, newId);
    // A server may join a second group and stay drawn in the first. Smaller things that stay were linked, not moved.
    if (isContainer(id) || nesting(next).containerOf(id) !== home) return next;
  }
  return design;
}
