import { shownTitle, titleWithSuffix, type Design } from '#core/model/design.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { newId } from '#platform/newId.ts';
import { lastOpenId, rememberOpen, lastView, rememberView } from '#platform/persistence/lastOpen.ts';
import { dropParked, park } from '#platform/persistence/parked.ts';
import type { SavedDesign } from '#platform/persistence/savedDesign.ts';
import { readBase, readSaved, saveBase, writeSaved, type SavedRecord } from '#platform/persistence/savedStore.ts';
import { dropOrphans } from '#platform/persistence/versions.ts';
import { createStore, onReset } from '../ui/createStore.ts';
import { afterEdit } from './afterEdit.ts';
import { elementCount } from './elementCount.ts';
import { rememberSave, useLastSave } from './lastSave.ts';
import { loadEngine } from './loadEngine.ts';
import { hasUnsavedChanges, pendingWrites } from './pendingWrites.ts';
import { broadcastSaved, lockDesign, startTabCoordination } from './sharing.ts';
import {
  continueUnderNewId,
  followDesign,
  notify,
  openDesign,
  useEditor,
  showView,
  type EditorState,
} from './store.ts';
import { saveVersion } from './versions.ts';

/** The state of the autosave. It is `restoring` until the design of the last visit has been looked up. */
export type SavePhase = 'restoring' | 'saved' | 'pending' | 'failed';

interface SavingState {
  readonly phase: SavePhase;
  /** When the design was last saved, in milliseconds since 1970. */
  readonly at?: number | undefined;
  /** Why saving failed: the storage is full or unavailable. */
  readonly failure?: 'full' | 'refused' | undefined;
}

const PAUSE_MS = 300;
/** The label of the version that holds a design as it was when opened. */
const OPENED = 'When opened';
/** Designs with more elements get their synchronous backup ("parked" copy) only when the page closes, because the write is noticeably slow. */
const MAX_PARKED = 4_000;
/** For designs with more elements, the synchronous backup waits until the edit has been painted. */
const MAX_PARKED_AT_ONCE = 300;

/** The state of the saved copy of each design that this page has opened. */
const copies = new Map<string, { readonly revision: number; readonly design: Design | undefined }>();
let timer: ReturnType<typeof setTimeout> | undefined;
let cancelParking = (): void => {};
let writing: Promise<void> = Promise.resolve();
/** The write that has begun, but whose revision is not yet in `copies`. */
let inFlight: { readonly id: string; readonly design: Design } | undefined;

export const useSaving = createStore<SavingState>(() => ({ phase: 'restoring' }));

/**
 * Restores the design of the last visit and starts the autosave. If the saved text cannot be opened, `onBroken` receives it and
 * it stays in storage.
 */
export async function startAutosave(onBroken: (text: string, id: string) => void): Promise<void> {
  const id = lastOpenId();
  const atFirst = useEditor.getState().history.present;
  const begin = (): void => {
    useSaving.setState({ phase: 'saved' });
    watch();
  };
  // With nothing to restore, the start page need not wait for the storage.
  if (id === undefined) begin();
  try {
    await dropOrphans();
    if (id !== undefined) {
      // If the user has started another design meanwhile, that design stays open and the last visit's design stays saved.
      const isOpen = await reopen(id, onBroken, () => useEditor.getState().history.present === atFirst);
      if (isOpen) await restoreBaseline(id, useEditor.getState().history.present);
      begin();
    }
  } catch {
    if (id !== undefined) watch();
    useSaving.setState({ phase: 'failed', failure: 'refused' });
  }
}

/** Saves the open design after every change from now on. */
function watch(): void {
  useEditor.subscribe(follow);
  useEditor.subscribe(({ designId, viewPosition }, before) => {
    if (viewPosition !== before.viewPosition) rememberView(designId, viewPosition);
  });
  onReset(() => useSaving.setState({ phase: 'saved' }));
  useLastSave.subscribe(({ save }) => {
    // If the browser refuses this write, the baseline is lost on reload. The autosave already reports such failures.
    if (save)
      saveBase(useEditor.getState().designId, { text: printDesign(save.design), since: save.since }).catch(
        () => undefined,
      );
  });
  document.addEventListener('visibilitychange', () => {
    if (document.visibilityState === 'hidden') void saveNow();
  });
  addEventListener('pagehide', parkShown);
  addEventListener('beforeunload', (event) => {
    if (hasUnsavedChanges()) event.preventDefault();
  });
  startTabCoordination({ flush: saveNow, catchUp });
}

/** Writes the design on the screen at once. */
export function saveNow(): Promise<void> {
  clearTimeout(timer);
  timer = undefined;
  const { designId, readOnly, history } = useEditor.getState();
  for (const [id, design] of pendingWrites) if (id !== designId) void keep(id, design);
  return readOnly ? writing : keep(designId, history.present);
}

/**
 * Opens a saved design, unless it is no longer wanted once it has loaded. If it cannot be opened, calls `onBroken` and returns
 * false. Throws if the browser denies storage access.
 */
export async function reopen(
  id: string,
  onBroken: (text: string, id: string) => void,
  isWanted: () => boolean = () => true,
): Promise<boolean> {
  const newer = pendingWrites.get(id);
  if (newer) {
    openDesign(newer, id);
    return true;
  }
  const found = await readSaved(id);
  if (found.state === 'none') return false;
  const { engine } = await loadEngine();
  const loaded = found.state === 'kept' ? engine.load(found.design.text) : undefined;
  if (found.state === 'broken' || !loaded?.ok) {
    onBroken(found.state === 'kept' ? found.design.text : found.text, id);
    return false;
  }
  if (!isWanted()) return false;
  const { at } = found.design;
  noteCopy(id, found, loaded.value);
  const position = lastView(id);
  openDesign(loaded.value, id);
  showView(position);
  void saveVersion(id, { text: found.design.text, at, label: OPENED }, 'at once');
  useSaving.setState({ at });
  return true;
}

/** Restores, from the last visit, the baseline design that the bundle's changes are compared with. */
async function restoreBaseline(id: string, design: Design): Promise<void> {
  const base = await readBase(id);
  const loaded = base && (await loadEngine()).engine.load(base.text);
  if (useEditor.getState().designId !== id) return;
  if (base && loaded?.ok) rememberSave(loaded.value, base.since);
  else if (!pendingWrites.has(id)) rememberSave(design, 'the page was opened');
}

function follow(now: EditorState, before: EditorState): void {
  const { designId, readOnly, history } = now;
  if (designId !== before.designId) {
    if (!before.readOnly) void keep(before.designId, before.history.present);
    lockDesign(designId);
    if (copies.has(designId)) {
      void restoreBaseline(designId, history.present).catch(() => undefined);
      // Another tab may have changed the design since it was loaded.
      void catchUp().catch(() => undefined);
    }
  }
  if (history.present === before.history.present || readOnly) return;
  if (isKept(designId, history.present)) {
    // An older backup ("parked") copy or failed write would otherwise look newer than the saved copy.
    dropParked(designId);
    pendingWrites.delete(designId);
    if (copies.has(designId)) rememberOpen(designId);
    describePhase('saved');
    return;
  }
  parkSoon(elementCount(history.present));
  saveSoon();
  if (useSaving.getState().phase !== 'pending') describePhase('pending');
}

function parkSoon(size: number): void {
  cancelParking();
  if (size <= MAX_PARKED_AT_ONCE) parkShown();
  else if (size <= MAX_PARKED) cancelParking = afterEdit(parkShown);
}

/** Schedules a save. Further edits do not postpone it, so continuous editing is still saved regularly. */
function saveSoon(): void {
  timer ??= setTimeout(() => void saveNow(), PAUSE_MS);
}

/** Records the current saved copy of a design. A backup ("parked") copy alone does not count as saved. */
function noteCopy(id: string, { design: { revision }, isParked }: SavedRecord, design: Design): void {
  copies.set(id, isParked ? { revision: revision - 1, design: undefined } : { revision, design });
}

/** Records a copy that other code in this page wrote, so that the next save is not taken for a conflict. */
export function trackSavedCopy({ id, revision }: SavedDesign): void {
  copies.set(id, { revision, design: undefined });
}

/** Forgets the saved state of a deleted design, so that it is written again if it is restored. */
export function untrackSavedCopy(id: string): void {
  copies.delete(id);
  pendingWrites.delete(id);
}

/** Sets the autosave state. A failed write takes precedence over `phase`. */
function describePhase(phase: 'saved' | 'pending'): void {
  if (pendingWrites.size === 0) useSaving.setState({ phase, failure: undefined });
}

/** Queues a write of the design. Writes run in sequence, so that each knows the revision that the previous write produced. */
function keep(id: string, design: Design): Promise<void> {
  const at = Date.now();
  const { present, past } = useEditor.getState().history;
  const label = (present === design ? past.at(-1)?.label : undefined) ?? OPENED;
  writing = writing.then(() => write(id, design, at, label));
  return writing;
}

async function write(id: string, design: Design, at: number, label: string): Promise<void> {
  if (isKept(id, design)) {
    if (pendingWrites.delete(id)) describePhase('saved');
    return;
  }
  try {
    const copy = { id, title: shownTitle(design), text: printDesign(design), at };
    inFlight = { id, design };
    const written = await writeSaved(copy, copies.get(id)?.revision ?? 0).finally(() => (inFlight = undefined));
    pendingWrites.delete(id);
    if (!written) return saveAsConflictCopy(id, design);
    copies.set(id, { revision: written.revision, design });
    const { designId, history, readOnly } = useEditor.getState();
    const isSaved = isKept(designId, history.present);
    if (!isSaved && !readOnly) {
      // The design has changed during the write. A backup from before it began has the revision that was just written, and would be ignored.
      parkSoon(elementCount(history.present));
      saveSoon();
    }
    describePhase(isSaved ? 'saved' : 'pending');
    if (designId !== id) return;
    rememberOpen(id);
    useSaving.setState({ at: written.at });
    broadcastSaved(id);
    void saveVersion(id, { text: copy.text, at, label }, 'each minute');
  } catch (error) {
    pendingWrites.set(id, design);
    const isFull = error instanceof DOMException && /quota/i.test(error.name);
    useSaving.setState({ phase: 'failed', failure: isFull ? 'full' : 'refused' });
  }
}

/** Resolves a write conflict with another tab by saving this version as a separate design, whether it is open or not. */
function saveAsConflictCopy(id: string, design: Design): void {
  const { designId, history } = useEditor.getState();
  const newest = designId === id ? history.present : design;
  const title = titleWithSuffix(newest, ' (this tab)');
  const aside = { ...newest, title };
  // Mark the design as saved, so that switching to the new id does not write it under the old id again.
  copies.set(id, { revision: copies.get(id)?.revision ?? 0, design: newest });
  if (designId === id) {
    continueUnderNewId('Save as a separate design', aside);
    notify(`The design was changed in another tab. Your changes in this tab continue as “${title}”.`, 'bad');
  } else {
    void keep(newId('design'), aside);
    notify(
      `“${shownTitle(design)}” was changed in another tab. Your changes in this tab were saved as “${title}”.`,
      'bad',
    );
  }
  dropParked(id);
}

async function catchUp(): Promise<void> {
  const { designId } = useEditor.getState();
  await writing;
  const found = await readSaved(designId);
  if (found.state !== 'kept' || found.design.revision <= (copies.get(designId)?.revision ?? 0)) return;
  // Ignore a backup ("parked") copy that this tab wrote itself because the storage was full.
  if (found.isParked && pendingWrites.has(designId)) return;
  const loaded = (await loadEngine()).engine.load(found.design.text);
  if (!loaded.ok || useEditor.getState().designId !== designId) return;
  const own = pendingWrites.get(designId);
  pendingWrites.delete(designId);
  if (own && printDesign(own) !== found.design.text) return saveAsConflictCopy(designId, own);
  noteCopy(designId, found, loaded.value);
  followDesign(loaded.value);
  useSaving.setState({ at: found.design.at });
  describePhase('saved');
}

/** Whether the browser's copy is this exact design. An empty new design needs no copy. */
function isKept(id: string, design: Design): boolean {
  const known = copies.get(id);
  return known ? known.design === design : isBlank(design);
}

function isBlank(design: Design): boolean {
  return elementCount(design) === 0 && shownTitle(design) === 'Untitled design';
}

function parkShown(): void {
  const { designId, readOnly, history } = useEditor.getState();
  const design = history.present;
  if (readOnly || isKept(designId, design)) return;
  rememberOpen(designId);
  const followsWrite = inFlight?.id === designId && inFlight.design !== design;
  park({
    id: designId,
    title: shownTitle(design),
    text: printDesign(design),
    revision: (copies.get(designId)?.revision ?? 0) + (followsWrite ? 2 : 1),
    at: Date.now(),
  });
}
