import type { Edit } from '#core/edits/edit.ts';
import { designBeforeEdit, pushHistory, redo, startHistory, undo, type History } from '#core/edits/history.ts';
import type { Allowed, Subject, Verdict } from '#core/edits/verdict.ts';
import { changedElements } from '#core/model/changedElements.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { NO_EVENTS, type ScenarioEvent } from '#core/model/simulationState.ts';
import { stripBidiControls } from '#core/model/stripBidiControls.ts';
import { viewsOf } from '#core/model/views.ts';
import type { EditorEngine } from '#engine/createEngine.ts';
import type { EditPlace } from '#engine/revealEdit.ts';
import type { LineRef } from '#kinds/contract/line.ts';
import { newId } from '#platform/newId.ts';
import { createStore } from '../ui/createStore.ts';
import { toPastTense } from '../ui/toPastTense.ts';
import { blankDesign } from '#engine/blankDesign.ts';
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
  /** The full list of what the text summarizes. */
  readonly details?: readonly string[] | undefined;
  /** Numbers the notices, starting at 1. */
  readonly serial: number;
}

const NOTHING: readonly ElementId[] = [];

/** The id under which each design in the history is saved, because undo can return to a replaced design. */
const savedUnder = new WeakMap<Design, string>();

export const useEditor = createStore<EditorState>(() => ({
  history: startHistory(blankDesign()),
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

interface EditHooks {
  readonly describe: EditorEngine['describeEdit'];
  /** Shows what an edit has added or connected. */
  readonly reveal: (before: Design, after: Design, origin: EditOrigin) => Design;
}

type EditOrigin = Pick<EditPlace, 'item' | 'isCopy'>;

let hooks: EditHooks | undefined;

/** The editor registers these, because the start page uses this store before the engine has loaded. */
export function setEditHooks(given: EditHooks): void {
  hooks = given;
}

/** The pause in milliseconds after which typing counts as finished. */
const TYPING = 800;

/**
 * Applies an edit as one undo step named `label`. Consecutive edits with the same key replace each other. A notice appears only if the edit does
 * more than was asked for, and not before typing pauses.
 */
export function commit(label: string, edit: Edit, coalesceKey?: string, subject?: Subject): void {
  const before = applyEdit(label, edit, coalesceKey);
  if (!before) return;
  const show = (): void => report(before, { label, subject }, 'effects');
  if (coalesceKey === undefined) show();
  else afterPause(show);
}

/** Shows a notice when typing pauses, unless there is another edit or notice by then. */
export function afterPause(show: () => void): void {
  const { history, notice } = get();
  setTimeout(() => currentDesign() === history.present && get().notice === notice && show(), TYPING);
}

/** Like `commit`, but always with a notice. */
export function commitAndNotify(label: string, edit: Edit): void {
  const before = applyEdit(label, edit);
  if (before) report(before, { label }, 'always');
}

/** Returns to another version of the open design, with its views as they were, as one undo step. */
export function restoreDesign(label: string, design: Design): void {
  if (!refuseIfReadOnly()) advance(label, design, get().designId);
}

/** Returns the design that the edit was applied to, or undefined if nothing has changed. */
function applyEdit(label: string, edit: Edit, coalesceKey?: string, origin: EditOrigin = {}): Design | undefined {
  if (refuseIfReadOnly()) return undefined;
  const { history, designId } = get();
  const before = designBeforeEdit(history, coalesceKey);
  const after = edit(before, newId);
  advance(label, hooks?.reveal(before, after, origin) ?? after, designId, coalesceKey);
  return currentDesign() === history.present ? undefined : before;
}

/** Shows the notice of the last edit: its label, and what else it has added, deleted and replaced. */
function report(
  before: Design,
  request: Pick<Allowed, 'label' | 'note' | 'subject'>,
  when: 'always' | 'effects',
): void {
  const effects = hooks?.describe(before, currentDesign(), request);
  if (when === 'effects' && !effects?.text) return;
  const text = [toPastTense(request.label), request.note, effects?.text].filter(Boolean).join(' ');
  showNotice({ text, mood: 'good', details: effects?.details.map(stripBidiControls) });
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

/** Applies the edit of a verdict with a notice, or shows why it was refused. Returns true if it was allowed. */
export function applyVerdict(verdict: Verdict, item?: string): boolean {
  if (!verdict.ok) {
    notify(verdict.why, 'bad');
    return false;
  }
  if (refuseIfReadOnly()) return false;
  const isCopy = verdict.subject?.copiedTypes !== undefined;
  const before = applyEdit(verdict.label, verdict.edit, undefined, { item, isCopy });
  // A drop that changes nothing needs no notice.
  if (!before) return true;
  const added = changedElements(before.elements, currentDesign().elements).added.find(({ id }) => !before.elements[id]);
  if (added) select([added.id]);
  report(before, verdict, 'always');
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
 * saved under its own id.
 */
export function replaceDesign(label: string, design: Design): void {
  continueUnderNewId(label, design);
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
  showNotice({ text, mood, action });
}

function showNotice({ text, ...rest }: Omit<Notice, 'serial'>): void {
  set(({ notice }) => ({ notice: { text: stripBidiControls(text), ...rest, serial: (notice?.serial ?? 0) + 1 } }));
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
