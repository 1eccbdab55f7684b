import { type Edit, type NewId } from '#core/edits/edit.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { allow, refuse, type Verdict } from '#core/edits/verdict.ts';
import { memoize } from '#core/lazy.ts';
import type { Design } from '#core/model/design.ts';
import { indexDesign } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { containersOf } from '#core/model/nesting.ts';
import { copyPart } from './copyPart.ts';
import { describeLeftBehind } from './describeLeftBehind.ts';
import { moveCut, type MoveContext } from './moveCut.ts';
import type { Part } from './part.ts';
import { pastePart, type Pasted } from './pastePart.ts';
import type { Cut } from './restoreCut.ts';

/** Where to paste: into an element or its nearest accepting container (undefined: top level), or beside the original if it still exists. */
export type PastePlace = { readonly into: ElementId | undefined } | 'beside';

/** Copies and pastes elements, within a design or between designs. */
export interface Clipboard {
  /** Copies the elements with their children and the relations between them. */
  copy(design: Design, ids: readonly ElementId[]): Part;
  /** Pastes the copied elements. If `cut` is the cut that removed them from this design, restores the originals with all their relations. */
  pasteVerdict(design: Design, part: Part, place: PastePlace, cut?: Cut): Verdict;
  /** Duplicates elements within the design. The undo step has its own label. */
  duplicateVerdict(design: Design, ids: readonly ElementId[], place: PastePlace): Verdict;
}

interface Surroundings extends MoveContext {
  fitCopies(copyIds: ReadonlySet<ElementId>): Edit;
  /** Adds the follow-up changes of the kinds to an edit. */
  settle(edit: Edit): Edit;
}

export function createClipboard(surroundings: Surroundings): Clipboard {
  const { catalog, isStorage, nesting, fitCopies, settle, dropVerdict } = surroundings;
  const copy: Clipboard['copy'] = (design, ids) =>
    copyPart({ index: indexDesign(design, catalog), tree: nesting(design), isStorage }, ids);

  const paste = (design: Design, part: Part, place: PastePlace, newId: NewId): Pasted => {
    // Beside the originals, each copy goes where its own original is.
    const isBeside = part.roots.includes(wantedId(design, part, place) ?? '');
    const chainOf = (id: ElementId): readonly ElementId[] =>
      around(design, part, isBeside && Object.hasOwn(design.elements, id) ? { into: id } : place);
    const pasted = pastePart({ catalog, isStorage }, design, { part, chainOf, newId });
    const copyIds = new Set(Object.keys(pasted.design.elements).filter((id) => !Object.hasOwn(design.elements, id)));
    // Pasting after a cut is a move, so no original remains that could own the data. A whole group shares no data in any design.
    const isCopy =
      part.roots.some((id) => Object.hasOwn(design.elements, id)) ||
      Object.values(part.elements).some(({ type }) => catalog.get(type)?.namedAfter !== undefined);
    const fitting = isCopy ? fitCopies(copyIds)(pasted.design, newId) : pasted.design;
    const placed = part.roots.reduce((current, rootId) => {
      const [tree, id = ''] = [nesting(current), pasted.ids.get(rootId)];
      if (!tree.node(id) || tree.containerOf(id) !== undefined) return current;
      const verdicts = chainOf(rootId).map((containerId) => dropVerdict(current, { move: id }, containerId));
      const taken = verdicts.find((verdict) => verdict.ok);
      return taken?.ok === true ? taken.edit(current, newId) : current;
    }, fitting);
    return { ...pasted, design: placed };
  };

  /** The candidate parents, innermost first. The originals are excluded, or a copied rack would end up inside itself. */
  function around(design: Design, part: Part, place: PastePlace): readonly ElementId[] {
    const id = wantedId(design, part, place);
    const all = id === undefined ? [] : containersOf(indexDesign(design, catalog), nesting(design), id);
    return all.filter((outer) => !rootsOf(part).has(outer));
  }

  const verdictOf = (design: Design, part: Part, { word, place, cut }: Wanted): Verdict => {
    const edit = settle((current, newId) => paste(current, part, place, newId).design);
    const [first, ...more] = part.roots.map((id) => part.elements[id]?.name ?? id);
    const what = more.length > 0 ? `${part.roots.length} elements` : (first ?? 'nothing');
    if (first === undefined) return refuse('There is nothing to copy.');
    const ties = part.roots.filter((id) => catalog.get(part.elements[id]?.type ?? '')?.namedAfter !== undefined);
    if (ties.length === part.roots.length && ties.every((id) => Object.hasOwn(design.elements, id))) {
      return refuse(`${what} would be a duplicate membership. Duplicate the server instead.`);
    }
    const chainIn = (current: Design): readonly ElementId[] => around(current, part, place);
    const move = (current: Design, newId: NewId): Design | undefined =>
      cut && moveCut(surroundings, current, { cut, roots: part.roots, chainIn, newId });
    if (move(design, sequentialIds(design.elements)))
      return allow(`${word} ${what}`, (current, newId) => move(current, newId) ?? edit(current, newId));
    const trial = paste(design, part, place, sequentialIds(design.elements));
    if (trial.roots.length === 0)
      return refuse(`${what} requires a parent element. Select the parent and paste again.`);
    const note = describeLeftBehind(catalog, part, trial);
    return { ...allow(`${word} ${what}`, edit), ...(note !== undefined && { note }) };
  };
  return {
    copy,
    pasteVerdict: (design, part, place, cut) => verdictOf(design, part, { word: 'Paste', place, cut }),
    duplicateVerdict: (design, ids, place) => verdictOf(design, copy(design, ids), { word: 'Duplicate', place }),
  };
}

interface Wanted {
  readonly word: string;
  readonly place: PastePlace;
  readonly cut?: Cut | undefined;
}

function wantedId(design: Design, part: Part, place: PastePlace): ElementId | undefined {
  if (place !== 'beside') return place.into;
  return part.roots.find((id) => Object.hasOwn(design.elements, id));
}

const rootsOf = memoize((part: Part): ReadonlySet<ElementId> => new Set(part.roots));
