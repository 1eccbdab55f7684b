import { inSequence, type Edit, type NewId } from '#core/edits/edit.ts';
import { renameElement } from '#core/edits/rename.ts';
import { markEntered } from '#core/edits/valueOrigins.ts';
import { mapEdit, refuse, withSubject, type Verdict } from '#core/edits/verdict.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementCatalog, ElementId } from '#core/model/element.ts';
import type { Nesting } from '#core/model/nesting.ts';
import { drawArrow } from '#kinds/common/index.ts';
import type { EditContext, Kind } from '#kinds/contract/kind.ts';
import type { Line, LineRef } from '#kinds/contract/line.ts';
import type { DesignEditor } from '#templates/builder.ts';
import type { Analysis } from './analysis.ts';
import { fieldVerdict } from './fieldVerdict.ts';
import { linkVerdict, linkVerdictWithAdvice } from './linkVerdict.ts';
import { removeVerdict } from './removeVerdict.ts';
import { resolveLine } from './resolveLine.ts';
import { withFollowUpEdits } from './withFollowUpEdits.ts';

/** The reason given when no element kind handles a drop. A kind that refuses a drop gives its own reason. */
export const DROP_NOT_SUPPORTED = 'This element cannot be placed here.';

/** What a user's gestures do to a design. Each edit includes the follow-up changes of the kinds. */
export interface Gestures extends DesignEditor {
  /** Deletes elements. Mounts and services outlive a server if they have a standby. */
  removeVerdict(design: Design, ids: readonly ElementId[], verb?: 'Delete' | 'Cut'): Verdict;
  /** Moves elements into containers, each as far as a drop allows it, and makes the follow-up changes once for all. */
  moveAll(moves: readonly Move[]): Edit;
  /** Draws a plain arrow, whatever else a link between the elements would mean. */
  arrowVerdict(design: Design, fromId: ElementId, toId: ElementId): Verdict;
  /** Undefined for a line that only follows from other settings. */
  line(design: Design, ref: LineRef): Line | undefined;
  /** Adds the follow-up changes of the kinds to an edit. */
  settle(edit: Edit): Edit;
  /** Fits pasted copies to their originals. */
  fitCopies(copyIds: ReadonlySet<ElementId>): Edit;
}

interface Move {
  readonly id: ElementId;
  readonly containerId: ElementId;
  /** For the elements that this move adds. */
  readonly newId: NewId;
}

interface Parts {
  readonly kinds: readonly Kind[];
  readonly catalog: ElementCatalog;
  isStorage(type: string): boolean;
  analyze(design: Design): Analysis;
  nesting(design: Design): Nesting;
}

export function createGestures({ kinds, catalog, isStorage, analyze, nesting }: Parts): Gestures {
  const at = (design: Design): EditContext => {
    const { index } = analyze(design);
    const context: EditContext = {
      index,
      get paths() {
        return analyze(design).paths;
      },
      get managers() {
        return analyze(design).managers;
      },
      containerOf: (id) => nesting(design).containerOf(id),
      isStorage: ({ type }) => isStorage(type),
      representedBy: (element) => kinds.flatMap((kind) => kind.edits.represents?.(element, index) ?? []),
      drop: (payload, targetId) => firstAnswer(kinds.map((kind) => kind.edits.drop?.(payload, targetId, context))),
      link: (fromId, toId) => linkVerdict(kinds, context, [fromId, toId]),
      at,
    };
    return context;
  };
  const settling = withFollowUpEdits(kinds, analyze);
  return {
    catalog,
    settle: settling.edit,
    line: (design, ref) => resolveLine(kinds, at(design), ref, settling.edit),
    dropVerdict: (design, payload, targetId) => settling.verdict(at(design).drop(payload, targetId)),
    moveAll: (moves) =>
      settling.edit((design) =>
        moves.reduce((current, { id, containerId, newId }) => {
          const verdict = at(current).drop({ move: id }, containerId);
          return verdict.ok ? verdict.edit(current, newId) : current;
        }, design),
      ),
    connectVerdict: (design, fromId, toId) =>
      settling.verdict(linkVerdictWithAdvice(kinds, at(design), [fromId, toId])),
    arrowVerdict: (design, fromId, toId) => {
      const [from, to] = [design.elements[fromId], design.elements[toId]];
      return from && to ? drawArrow(from, to, analyze(design).index) : refuse('The element no longer exists.');
    },
    removeVerdict: (design, ids, verb = 'Delete') =>
      removeVerdict(kinds, at(design), { ids, verb, settle: settling.edit }),
    rename: (id, name) => {
      const hasDefaultHostName = (design: Design): boolean =>
        kinds
          .flatMap((kind) => kind.edits.hostCells?.(analyze(design).groupOf(id).index) ?? [])
          .some(({ elementId, field, isDefault }) => elementId === id && field === 'hostName' && isDefault);
      return settling.edit(renameElement(catalog, id, name, hasDefaultHostName), 'typed');
    },
    fieldVerdict: (design, elementId, field, value) => {
      // A cleared field falls back to its default, which nobody has chosen.
      const typed = value === undefined ? [] : [{ elementId, field }];
      const change = fieldVerdict(at(design), elementId, { field, value });
      const verdict = withSubject(settling.verdict(change), { ids: [elementId], field });
      return mapEdit(verdict, (edit) => (current, newId) => markEntered(catalog, edit(current, newId), typed));
    },
    actions: (design, elementId) => {
      const element = design.elements[elementId];
      const actions = element ? kinds.flatMap((kind) => kind.edits.actions?.(element, at(design)) ?? []) : [];
      return actions.map((action) => ({ ...action, edit: settling.edit(action.edit) }));
    },
    fitCopies: (copyIds) =>
      inSequence(
        kinds.map((kind) => (design, newId) => kind.edits.fitCopies?.(copyIds, at(design))(design, newId) ?? design),
      ),
  };
}

/** Returns the first verdict that allows the drop, or else the first refusal. */
function firstAnswer(verdicts: readonly (Verdict | undefined)[]): Verdict {
  return (
    verdicts.find((verdict) => verdict?.ok) ??
    verdicts.find((verdict) => verdict !== undefined) ??
    refuse(DROP_NOT_SUPPORTED)
  );
}
