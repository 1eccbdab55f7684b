import { shownTitle, titleWithSuffix, type Design } from '#core/model/design.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { newId } from '#platform/newId.ts';
import { isStorageFull } from '#platform/persistence/isStorageFull.ts';
import { lastOpenId, rememberOpen, lastView, rememberView } from '#platform/persistence/lastOpen.ts';
import { dropParked, park } from '#platform/persistence/parked.ts';
import type { SavedDesign, Stamp } from '#platform/persistence/savedDesign.ts';
import { readBase, readSaved, saveBase, writeSaved, type SavedRecord } from '#platform/persistence/savedStore.ts';
import { dropOrphans } from '#platform/persistence/versions.ts';
import { createStore, onReset } from '../ui/createStore.ts';
import { afterEdit } from './afterEdit.ts';
import { blankDesign } from '#engine/blankDesign.ts';
import { elementCount } from './elementCount.ts';
import { isBlank } from './isBlank.ts';
import { rememberSave, useLastSave } from './lastSave.ts';
import { loadEngine } from './loadEngine.ts';
import { hasUnsavedChanges, pendingWrites } from './pendingWrites.ts';
import { broadcastSaved, lockDesign, startTabCoordination } from './sharing.ts';
import {
  continueUnderNewId,
  currentDesign,
  followDesign,
  notify,
  openDesign,
  useEditor,
  showView,
  type EditorState,
} from './store.ts';
import { copyLastingVersions, OPENED, saveStoredAsVersion, saveVersion, VERSION_GAP_MS } from './versions.ts';

/** The state of the autosave. It is `restoring` until the design of the last visit has been looked up. */
export type SavePhase = 'restoring' | 'saved' | 'pending' | 'failed';

interface SavingState {
  readonly phase: SavePhase;
  /** When the design was last saved, in milliseconds since 1970. */
  readonly at?: number | undefined;
  /** Why saving failed: the storage is full or unavailable. */
  readonly failure?: 'full' | 'refused' | undefined;
}

/** What this page knows of the saved copy of a design. */
interface Copy extends SavedRecord {
  /** The saved text as it is in the undo history. */
  readonly shown: Design;
  /** The edit that produced it, if this page has written it. */
  readonly label?: string;
}

/** A state of a design that is to be written. */
interface Snapshot {
  readonly design: Design;
  readonly at: number;
  readonly label: string;
  readonly stamp: Stamp;
}

const PAUSE_MS = 300;
/** Designs with more elements get their synchronous backup ("parked" copy) only when the page closes, because the write is noticeably slow. */
const MAX_PARKED = 4_000;
/** For designs with more elements, the synchronous backup waits until the edit has been painted. */
const MAX_PARKED_AT_ONCE = 300;

const PAGE = newId('page');
let serial = 0;
/** The saved copy of each design that this page has opened. */
const copies = new Map<string, Copy>();
/** The newest snapshot of each design, from the request for its write until that has ended. */
const queued = new Map<string, Snapshot>();
let timer: ReturnType<typeof setTimeout> | undefined;
let cancelParking = (): void => {};
let queue: Promise<void> = Promise.resolve();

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
  for (const [id, design] of pendingWrites) if (id !== designId && !queued.has(id)) void keep(id, design);
  return readOnly ? queue : keep(designId, history.present);
}

/** Writes the design on the screen at once, and makes it a version. */
export function saveAsVersion(): Promise<void> {
  void saveNow();
  return keepVersion(useEditor.getState().designId);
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
  if (found.state === 'none' || (found.state === 'kept' && isTrashed(found))) return false;
  const { engine } = await loadEngine();
  const loaded = found.state === 'kept' ? engine.load(found.design.text) : undefined;
  if (found.state === 'broken' || !loaded?.ok) {
    onBroken(found.state === 'kept' ? found.design.text : found.text, id);
    return false;
  }
  if (!isWanted()) return false;
  const { at } = found.design;
  copies.set(id, { ...found, shown: loaded.value });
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
    if (!before.readOnly) {
      parkUnlessKept(before.designId, before.history.present);
      void keep(before.designId, before.history.present, before);
      void keepVersion(before.designId);
    }
    lockDesign(designId);
    if (copies.has(designId)) {
      void restoreBaseline(designId, history.present).catch(() => undefined);
      // Another tab may have changed the design since it was loaded.
      void catchUp();
    }
  }
  if (history.present === before.history.present || readOnly) return;
  if (isKept(designId, history.present)) {
    // An older backup ("parked") copy or failed write would otherwise look newer than the saved copy.
    discardUnwritten(designId);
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

/** Closes a design that was deleted, if it is open, without writing it again. */
export function closeDeleted(id: string): void {
  discardUnwritten(id);
  if (useEditor.getState().designId === id) {
    abandon(id, currentDesign());
    openDesign(blankDesign(), newId('design'));
  }
  describeOpenDesign();
}

/** Sets the autosave state. A failed write takes precedence over `phase`. */
function describePhase(phase: 'saved' | 'pending'): void {
  if (pendingWrites.size === 0) useSaving.setState({ phase, failure: undefined });
}

/** Sets the autosave state after the saved copy has changed, and schedules a save if the open design differs from it. */
function describeOpenDesign(): void {
  const { designId, history, readOnly } = useEditor.getState();
  const isSaved = readOnly !== false || isKept(designId, history.present);
  if (!isSaved) saveSoon();
  // The same state may have been parked after its write began.
  else if (!readOnly) dropParked({ id: designId, stamp: nextStamp() });
  describePhase(isSaved ? 'saved' : 'pending');
}

/** Runs a task after the earlier ones, so that each knows the revision that the one before has produced or read. */
function enqueue(task: () => Promise<void>): Promise<void> {
  queue = queue.then(task);
  return queue;
}

function keepVersion(id: string): Promise<void> {
  return enqueue(() => saveStoredAsVersion(id, copies.get(id)?.label));
}

function nextStamp(): Stamp {
  serial += 1;
  return { page: PAGE, serial };
}

/** Queues a write of the design. It replaces an earlier one that has not begun. */
function keep(id: string, design: Design, { history }: EditorState = useEditor.getState()): Promise<void> {
  if (isKept(id, design) && !pendingWrites.has(id)) return queue;
  const label = (history.present === design ? history.past.at(-1)?.label : undefined) ?? OPENED;
  queued.set(id, { design, at: Date.now(), label, stamp: nextStamp() });
  return enqueue(async () => {
    const snapshot = queued.get(id);
    if (!snapshot) return;
    const isDone = await write(id, snapshot);
    if (queued.get(id) === snapshot) queued.delete(id);
    if (isDone) describeOpenDesign();
  });
}

/** Returns false if the browser refuses the write. */
async function write(id: string, { design, at, label, stamp }: Snapshot): Promise<boolean> {
  try {
    if (isStored(id, design)) dropParked({ id, stamp });
    else await replaceCopy({ id, title: shownTitle(design), text: printDesign(design), at, stamp }, design, label);
    pendingWrites.delete(id);
    return true;
  } catch (error) {
    pendingWrites.set(id, design);
    useSaving.setState({ phase: 'failed', failure: isStorageFull(error) ? 'full' : 'refused' });
    return false;
  }
}

async function replaceCopy(record: Omit<SavedDesign, 'revision'>, shown: Design, label: string): Promise<void> {
  const { id, text, at } = record;
  const old = copies.get(id);
  // The user had stopped at the state that is replaced: it is from another page, or has lasted for a while.
  if (old && ((old.label ?? OPENED) === OPENED || at - old.design.at >= VERSION_GAP_MS))
    await saveStoredAsVersion(id, old.label);
  const written = await writeSaved(record, old?.design.revision ?? 0);
  if (!written) return saveAsConflictCopy(id, queued.get(id)?.design ?? shown);
  if (old?.isParked) dropParked(old.design);
  copies.set(id, { state: 'kept', design: written, isParked: false, shown, label });
  broadcastSaved(id);
  if (useEditor.getState().designId !== id) return;
  rememberOpen(id);
  useSaving.setState({ at });
  void saveVersion(id, { text, at, label }, 'each minute');
}

/** Resolves a write conflict with another tab by saving this version as a separate design, whether it is open or not. */
function saveAsConflictCopy(id: string, design: Design): void {
  const { designId, history } = useEditor.getState();
  const newest = designId === id ? history.present : design;
  const title = titleWithSuffix(newest, ' (this tab)');
  const aside = { ...newest, title };
  abandon(id, newest);
  if (designId === id) {
    continueUnderNewId('Save as a separate design', aside);
    void copyLastingVersions(id, useEditor.getState().designId);
    notify(`The design was changed in another tab. Your changes in this tab continue as “${title}”.`, 'bad');
  } else {
    const asideId = newId('design');
    parkUnlessKept(asideId, aside);
    void keep(asideId, aside);
    void copyLastingVersions(id, asideId);
    notify(
      `“${shownTitle(design)}” was changed in another tab. Your changes in this tab were saved as “${title}”.`,
      'bad',
    );
  }
}

/** Treats a state as saved, so that it is not written under this id. If Undo returns to it, it gives way to what is stored. */
function abandon(id: string, shown: Design): void {
  const revision = copies.get(id)?.design.revision ?? 0;
  const design = { id, title: shownTitle(shown), text: printDesign(shown), revision, at: 0 };
  copies.set(id, { state: 'kept', design, isParked: false, shown });
  discardUnwritten(id);
}

/** Shows the open design as it is saved now. If storage is refused, it stays as it is. */
export function catchUp(): Promise<void> {
  const { designId } = useEditor.getState();
  return enqueue(() => followSaved(designId).catch(() => undefined));
}

async function followSaved(id: string): Promise<void> {
  const [found, { engine }] = await Promise.all([readSaved(id), loadEngine()]);
  const { designId, readOnly, history } = useEditor.getState();
  if (designId !== id || found.state === 'broken') return;
  if (found.state === 'none') {
    copies.delete(id);
    return describeOpenDesign();
  }
  if (found.isParked && found.design.stamp?.page === PAGE) return;
  const known = copies.get(id);
  const { text, at } = found.design;
  if (text === known?.design.text) copies.set(id, { ...known, ...found });
  else if (text === printDesign(history.present)) {
    copies.set(id, { ...found, shown: history.present });
    discardUnwritten(id);
  } else if (history.present !== known?.shown) return saveAsConflictCopy(id, history.present);
  else {
    const loaded = engine.load(text);
    if (!loaded.ok) return;
    copies.set(id, { ...found, shown: loaded.value });
    discardUnwritten(id);
    followDesign(loaded.value);
  }
  useSaving.setState({ at });
  // A design that Undo has brought back is written again instead, which takes it out of the trash.
  if (readOnly && isTrashed(found) && currentDesign() === copies.get(id)?.shown) {
    closeDeleted(id);
    notify(`“${found.design.title}” was moved to the trash in another tab.`);
  } else describeOpenDesign();
}

/** Whether the database has this exact design, and no write is about to replace it. */
function isKept(id: string, design: Design): boolean {
  return !queued.has(id) && isStored(id, design);
}

/** A backup ("parked") copy alone does not count, and a blank new design needs no copy. */
function isStored(id: string, design: Design): boolean {
  const known = copies.get(id);
  return known ? known.shown === design && !known.isParked && !isTrashed(known) : isBlank(design);
}

function isTrashed({ design }: SavedRecord): boolean {
  return design.deletedAt !== undefined;
}

/** Forgets this page's backup ("parked") copy of a design, and its queued or failed write. */
function discardUnwritten(id: string): void {
  queued.delete(id);
  dropParked({ id, stamp: nextStamp() });
  pendingWrites.delete(id);
}

function parkShown(): void {
  const { designId, readOnly, history } = useEditor.getState();
  if (readOnly || isKept(designId, history.present)) return;
  rememberOpen(designId);
  parkUnlessKept(designId, history.present);
}

function parkUnlessKept(id: string, design: Design): void {
  if (isKept(id, design)) return;
  const old = copies.get(id);
  const revision = (old?.design.revision ?? 0) + 1;
  const copy = {
    id,
    title: shownTitle(design),
    text: printDesign(design),
    revision,
    at: Date.now(),
    stamp: nextStamp(),
  };
  // This edit continues the one that another page has parked.
  if (park(copy) && old?.isParked) dropParked(old.design);
}
