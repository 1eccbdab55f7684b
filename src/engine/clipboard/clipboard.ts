import { removeElements, type Edit, type NewId } from '../../core/edits/edit.ts';
import { allow, refuse, type Verdict } from '../../core/edits/verdict.ts';
import type { Design } from '../../core/model/design.ts';
import { indexDesign } from '../../core/model/designIndex.ts';
import type { ElementId } from '../../core/model/element.ts';
import { containersOf } from '../nesting.ts';
import { copyPart } from './copyPart.ts';
import { moveCut, type MoveContext } from './moveCut.ts';
import type { Part } from './part.ts';
import { pastePart } from './pastePart.ts';
import type { Cut } from './restoreCut.ts';

/**
 * Where a copy goes: into an element, or the nearest thing around it that takes it (undefined is the background), or
 * beside what it was copied from, if that is still there.
 */
export type PastePlace = { readonly into: ElementId | undefined } | 'beside';

/** Copies of elements, in the same design or in another. */
export interface Clipboard {
  /** The elements with all that is in them and between them. */
  copy(design: Design, ids: readonly ElementId[]): Part;
  /** Adds a copy of the part; with the `cut` that took it out of this design, the part itself with all its relations. */
  pasteVerdict(design: Design, part: Part, place: PastePlace, cut?: Cut): Verdict;
  /** The same for elements of the design itself, under the name that undo gives it. */
  duplicateVerdict(design: Design, ids: readonly ElementId[], place: PastePlace): Verdict;
}

interface Surroundings extends MoveContext {
  surplus(design: Design, copyIds: ReadonlySet<ElementId>): readonly ElementId[];
}

/** Makes a clipboard for the kinds of a workbench. */
export function createClipboard(surroundings: Surroundings): Clipboard {
  const { catalog, isStorage, nesting, surplus, dropVerdict } = surroundings;
  const copy: Clipboard['copy'] = (design, ids) => copyPart(indexDesign(design, catalog), nesting(design), ids);

  const paste =
    (part: Part, place: PastePlace): Edit =>
    (design, newId) => {
      const chain = around(design, part, place);
      const pasted = pastePart({ catalog, isStorage }, design, { part, chain, newId });
      const copyIds = new Set(Object.keys(pasted.design.elements).filter((id) => !Object.hasOwn(design.elements, id)));
      // What was cut is moved: nothing of it is left behind that could have the data.
      const isCopy = part.roots.some((id) => Object.hasOwn(design.elements, id));
      const fitting = isCopy ? removeElements(catalog, pasted.design, surplus(pasted.design, copyIds)) : pasted.design;
      return pasted.roots.reduce((current, id) => {
        const tree = nesting(current);
        if (!tree.node(id) || tree.containerOf(id) !== undefined) return current;
        const verdicts = chain.map((containerId) => dropVerdict(current, { move: id }, containerId));
        const taken = verdicts.find((verdict) => verdict.ok);
        return taken?.ok === true ? taken.edit(current, newId) : current;
      }, fitting);
    };

  /** What may take the copy, innermost first: not what it was copied from, which would have a rack in a rack. */
  function around(design: Design, part: Part, place: PastePlace): readonly ElementId[] {
    const id = wantedId(design, part, place);
    const all = id === undefined ? [] : containersOf(indexDesign(design, catalog), nesting(design), id);
    return all.filter((outer) => !part.roots.includes(outer));
  }

  const verdictOf = (design: Design, part: Part, { word, place, cut }: Wanted): Verdict => {
    const edit = paste(part, place);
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
    if (move(design, sequentialIds()))
      return allow(`${word} ${what}`, (current, newId) => move(current, newId) ?? edit(current, newId));
    const trial = pastePart({ catalog, isStorage }, design, { part, chain: chainIn(design), newId: sequentialIds() });
    if (trial.roots.length > 0) return allow(`${word} ${what}`, edit);
    return refuse(`${what} requires a parent element. Select the parent and paste again.`);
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

/** Ids for a trial that nobody sees. */
function sequentialIds(): () => ElementId {
  let count = 0;
  return () => `trial-${(count += 1)}`;
}
