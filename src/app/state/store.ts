import type { Edit } from '#core/edits/edit.ts';
import { designBeforeEdit, pushHistory, redo, startHistory, undo, type History } from '#core/edits/history.ts';
import type { Verdict } from '#core/edits/verdict.ts';
import { changedElements } from '#core/model/changedElements.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { NO_EVENTS, type ScenarioEvent } from '#core/model/simulationState.ts';
import { stripBidiControls } from '#core/model/stripBidiControls.ts';
import { viewsOf } from '#core/model/views.ts';
import type { LineRef } from '#kinds/contract/line.ts';
import { newId } from '#platform/newId.ts';
import { createStore } from '../ui/createStore.ts';
import { toPastTense } from '../ui/toPastTense.ts';
import { blankAppDesign } from './appDefaults.ts';
import { rememberFile } from './fileOnDisk.ts';
import { firstView, followViews, goToView } from './followViews.ts';
import { rememberSave } from './lastSave.ts';
import { sessionAfterEdit, sessionAfterUndo, pruneSession, type Session } from './sessionHistory.ts';

/** The document with its undo history, plus the selection and the scenario. Edits are defined elsewhere. */
export interface EditorState {
  readonly history: History;
  readonly selection: readonly ElementId[];
  /** The line that was selected last. `selectedLine` says whether it still is. */
  readonly line: SelectedLine | undefined;
  /** The simulated failure scenario. It is not part of the document or the undo history. */
  readonly events: readonly ScenarioEvent[];
  /** The position of the view on the screen among the design's views. */
  readonly viewPosition: number;
  /** The id under which the design is saved in this browser. */
  readonly designId: string;
  /** Why the design is read-only: another tab is editing it, or this page is the viewer of a link. */
  readonly readOnly: false | 'other tab' | 'viewer';
  /** The latest notice. Screen readers announce it too. */
  readonly notice: Notice | undefined;
}

export interface SelectedLine extends LineRef {
  /** It was just drawn. It then has no handles, which would cover the one that draws the next line. */
  readonly isNew?: true;
}

export interface Notice {
  readonly text: string;
  readonly mood: 'good' | 'bad';
  /** A button that the notice offers. */
  readonly action?: { readonly label: string; readonly run: () => void } | undefined;
  /** Numbers the notices, starting at 1. */
  readonly serial: number;
}

const NOTHING: readonly ElementId[] = [];

/** The id under which each design in the history is saved, because undo can return to a replaced design. */
const savedUnder = new WeakMap<Design, string>();

export const useEditor = createStore<EditorState>(() => ({
  history: startHistory(blankAppDesign()),
  designId: newId('design'),
  readOnly: false,
  selection: NOTHING,
  line: undefined,
  events: NO_EVENTS,
  viewPosition: 0,
  notice: undefined,
}));

const get = useEditor.getState;
const set = useEditor.setState;

export function currentDesign(): Design {
  return get().history.present;
}

/** Applies an edit as one undo step named `label`. Consecutive edits with the same key replace each other. */
export function commit(label: string, edit: Edit, coalesceKey?: string): void {
  if (refuseIfReadOnly()) return;
  advance(label, edit(designBeforeEdit(get().history, coalesceKey), newId), get().designId, coalesceKey);
}

const REFUSALS = {
  'other tab': 'This design is being edited in another tab. Select “Edit in this tab” to change it here.',
  viewer: 'This page is read-only. Open the design in Quorate to edit it.',
} as const;

/** Why the design cannot be edited here; undefined if it can. */
export function whyReadOnly(): string | undefined {
  const { readOnly } = get();
  return readOnly ? REFUSALS[readOnly] : undefined;
}

/** True if the design is read-only, in which case the reason is shown. */
export function refuseIfReadOnly(): boolean {
  const why = whyReadOnly();
  if (why !== undefined) notify(why, 'bad');
  return why !== undefined;
}

function advance(label: string, design: Design, designId: string, coalesceKey?: string): void {
  const { history, ...state } = get();
  if (design === history.present) return;
  savedUnder.set(history.present, state.designId);
  savedUnder.set(design, designId);
  const next = pushHistory(history, stripBidiControls(label), design, coalesceKey);
  const readOnly = designId === state.designId && state.readOnly;
  const session = sessionAfterEdit(history.present, design, state);
  set({ history: next, designId, readOnly, ...withShownView(design, designId, session) });
}

/** Completes the session of the next design with the view to show. */
function withShownView(next: Design, designId: string, session: Session): Session & Pick<EditorState, 'viewPosition'> {
  const { viewPosition, events } = followViews(currentDesign(), next, { ...get(), events: session.events });
  // Another design starts with its first view, if it has a choice.
  const isOther = designId !== get().designId && next.views !== currentDesign().views;
  return { selection: session.selection, ...(isOther ? firstView(next) : { viewPosition, events }) };
}

/** Shows the view at a position, with its scenario. A position without a view is ignored. */
export function showView(position: number): void {
  if (viewsOf(currentDesign())[position]) set(goToView(currentDesign(), currentDesign(), get(), position));
}

/** The position of the view on the screen, to which diagram settings and arrangements apply. */
export function shownPosition(): number {
  return get().viewPosition;
}

/** Applies the edit of a verdict, or shows why it was refused. `describe` adds a sentence to the notice. Returns true if it was allowed. */
export function applyVerdict(
  verdict: Verdict,
  describe?: (before: Design, after: Design) => string | undefined,
): boolean {
  if (!verdict.ok) {
    notify(verdict.why, 'bad');
    return false;
  }
  if (refuseIfReadOnly()) return false;
  const before = currentDesign();
  commit(verdict.label, verdict.edit);
  // A drop that changes nothing needs no notice.
  if (currentDesign() === before) return true;
  const added = changedElements(before.elements, currentDesign().elements).added.find(({ id }) => !before.elements[id]);
  if (added) select([added.id]);
  notify([toPastTense(verdict.label), verdict.note, describe?.(before, currentDesign())].filter(Boolean).join(' '));
  return true;
}

/** Ends the run of edits that are merged into one undo step; called when a field is left. */
export function endCoalescing(): void {
  const { coalesceKey, ...history } = get().history;
  if (coalesceKey !== undefined) set({ history });
}

/** Discards the merged edits made since `history` if they had no net effect. Returns true if any were discarded. */
export function resetCoalescing(history: History): boolean {
  const now = get().history;
  if (now.coalesceKey === undefined || now.past.at(-1)?.design !== history.present) return false;
  set({ history });
  return true;
}

/** Opens a design saved in this browser, with an empty history. */
export function openDesign(design: Design, designId: string): void {
  set({
    history: startHistory(design),
    designId,
    readOnly: false,
    selection: NOTHING,
    line: undefined,
    ...firstView(design),
  });
}

/** Shows the design as another tab saved it, and keeps the selection. */
export function followDesign(design: Design): void {
  set({ history: startHistory(design), ...withShownView(design, get().designId, pruneSession(design, get())) });
}

/** Shows a read-only design that is not saved anywhere. */
export function viewDesign(design: Design): void {
  openDesign(design, newId('design'));
  setReadOnly('viewer');
}

/** Makes the open design read-only or editable. */
export function setReadOnly(readOnly: EditorState['readOnly']): void {
  if (get().readOnly !== readOnly) set({ readOnly });
}

/**
 * Replaces the open design with a template, import or new design as one undo step, and resets the baseline for changes. The previous design stays
 * saved unless empty.
 */
export function replaceDesign(label: string, design: Design): void {
  const { readOnly, designId } = get();
  const isFree = !readOnly && Object.keys(currentDesign().elements).length === 0;
  // The new design reuses the id of the empty design, but must not be saved to the empty design's file.
  if (isFree) rememberFile(designId, undefined);
  advance(label, design, isFree ? designId : newId('design'));
  rememberSave(design, `“${label}”`);
  set({ selection: NOTHING, line: undefined, ...firstView(design) });
}

/** Continues under a new id, so that the design saved under the current id stays unchanged. */
export function continueUnderNewId(label: string, design: Design): void {
  advance(label, design, newId('design'));
}

export function undoStep(): void {
  step(undo, 'Undone', (history) => history.past.at(-1)?.label, sessionAfterUndo);
}

export function redoStep(): void {
  step(redo, 'Redone', (history) => history.future[0]?.label, sessionAfterEdit);
}

/** Selects exactly these elements. */
export function select(ids: readonly ElementId[], line?: SelectedLine): void {
  set({ selection: ids.length === 0 ? NOTHING : ids, line });
}

/** Sets the simulated scenario. An empty list means no failures. */
export function setScenario(events: readonly ScenarioEvent[]): void {
  set({ events: events.length === 0 ? NO_EVENTS : events });
}

/** Shows a temporary notice, which screen readers also announce. */
export function notify(text: string, mood: 'good' | 'bad' = 'good', action?: Notice['action']): void {
  set(({ notice }) => ({ notice: { text: stripBidiControls(text), mood, action, serial: (notice?.serial ?? 0) + 1 } }));
}

function step(
  move: (history: History) => History,
  word: string,
  label: (history: History) => string | undefined,
  sessionAfter: typeof sessionAfterEdit,
): void {
  const { history, designId, ...state } = get();
  const what = label(history);
  if (what === undefined || refuseIfReadOnly()) return;
  const next = move(history);
  const nextId = savedUnder.get(next.present) ?? designId;
  const session = sessionAfter(history.present, next.present, state);
  set({ history: next, designId: nextId, ...withShownView(next.present, nextId, session) });
  notify(`${word}: ${what}.`);
}
