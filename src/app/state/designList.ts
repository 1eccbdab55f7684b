import { titleWithSuffix, type Design } from '#core/model/design.ts';
import { MAX_NAME_LENGTH } from '#core/model/nameLength.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { engine } from '#engine/editorEngine.ts';
import { newId } from '#platform/newId.ts';
import { isStorageFull } from '#platform/persistence/isStorageFull.ts';
import { dropParked } from '#platform/persistence/parked.ts';
import type { SavedDesign } from '#platform/persistence/savedDesign.ts';
import { changeSaved, listOvertaken, listSaved, writeSaved } from '#platform/persistence/savedStore.ts';
import { erase, eraseExpired, moveToTrash, takeFromTrash } from '#platform/persistence/trash.ts';
import { useHasSavedDesigns } from './hasSavedDesigns.ts';
import { pendingWrites } from './pendingWrites.ts';
import { catchUp, closeDeleted, reopen, saveNow } from './saving.ts';
import { isEditedElsewhere } from './sharing.ts';
import { openDialog } from './shellState.ts';
import { leaveStart } from './startPage.ts';
import { commit, notify, useEditor } from './store.ts';
import { copyLastingVersions, saveStoredAsVersion } from './versions.ts';
import { createStore } from '../ui/createStore.ts';

/** A saved design as the start page lists it. The design is undefined if the saved text cannot be opened. */
export interface ListedDesign extends SavedDesign {
  readonly design: Design | undefined;
}

/** A listed design may be outdated, so an action takes only its id and reads the rest. */
type Chosen = Pick<SavedDesign, 'id'>;

interface DesignList {
  readonly state: 'loading' | 'failed' | 'ready';
  readonly listed: readonly ListedDesign[];
  /** The designs in the trash, the last deleted first. */
  readonly trashed: readonly SavedDesign[];
}

/** The designs saved in this browser, newest first. */
export const useDesignList = createStore<DesignList>(() => ({ state: 'loading', listed: [], trashed: [] }));

/** Saves the open design, and reads all designs outside the trash. Throws if the browser refuses storage. */
export async function readDesigns(): Promise<SavedDesign[]> {
  return (await readAll()).filter(({ deletedAt }) => deletedAt === undefined);
}

async function readAll(): Promise<SavedDesign[]> {
  await saveNow();
  // A page that closed before it noticed a conflict could not save its edit as a separate design.
  for (const parked of await listOvertaken()) {
    const design = load(parked);
    // If storage is full, the edit stays parked.
    if (design)
      await saveCopy(parked.id, design, ' (recovered)').then(
        () => dropParked(parked),
        () => undefined,
      );
  }
  return eraseExpired(await listSaved());
}

/** Saves the open design, then reloads the list. */
export async function refreshDesignList(): Promise<void> {
  try {
    const all = await readAll();
    useDesignList.setState({
      state: 'ready',
      listed: all.flatMap((saved) => (saved.deletedAt === undefined ? { ...saved, design: load(saved) } : [])),
      trashed: all
        .filter(({ deletedAt }) => deletedAt !== undefined)
        .toSorted((a, b) => (b.deletedAt ?? 0) - (a.deletedAt ?? 0)),
    });
    if (all.length > 0) useHasSavedDesigns.setState({ isAny: true });
  } catch {
    useDesignList.setState({ state: 'failed' });
  }
}

/** Opens a saved design, unless it is already open. An unreadable design is offered for download; a missing design is removed from the list. */
export async function openSaved(id: string): Promise<void> {
  if (useEditor.getState().designId === id) {
    leaveStart();
    return catchUp();
  }
  await trying(async () => {
    await saveNow();
    if (await reopen(id, (text) => openDialog({ name: 'lost', text, id }))) {
      leaveStart();
      return;
    }
    await refreshDesignList();
    if (!useDesignList.getState().listed.some((item) => item.id === id)) reportGone();
  });
}

/**
 * Opens the saved design with identical text, so that its earlier versions stay available. False if there is none, or if another
 * tab is editing it.
 */
export async function openIdenticalDesign(design: Design): Promise<boolean> {
  try {
    const all = await readDesigns();
    const text = printDesign(design);
    const alike = all.find((saved) => saved.text === text);
    if (!alike || (await isEditedElsewhere(alike.id))) return false;
    await openSaved(alike.id);
    return useEditor.getState().designId === alike.id;
  } catch {
    return false;
  }
}

export async function renameSaved({ id }: Chosen, typed: string): Promise<void> {
  const title = typed.trim().slice(0, MAX_NAME_LENGTH);
  if (title === '' || (await isBusy(id))) return;
  await changing(async () => {
    if (useEditor.getState().designId === id) {
      await catchUp();
      commit('Rename design', (current) => (current.title === title ? current : { ...current, title }));
      return;
    }
    await saveStoredAsVersion(id);
    const written = await changeSaved(id, (saved) => {
      const design = saved.deletedAt === undefined ? load(saved) : undefined;
      return design && { title, text: printDesign({ ...design, title }), at: Date.now() };
    });
    if (!written) reportGone();
  });
}

/** Saves a copy of a design under a new title. */
export async function copySaved({ id }: Chosen): Promise<void> {
  await changing(async () => {
    const saved = (await readDesigns()).find((one) => one.id === id);
    const design = pendingWrites.get(id) ?? (saved && load(saved));
    if (design) notify(`Saved “${await saveCopy(id, design, ' (copy)')}” in this browser.`);
    else reportGone();
  });
}

/** Saves a design beside the open one, unless it is saved already. Returns its title, which has a number if another design has the same. */
export async function saveAnother(design: Design): Promise<string | undefined> {
  let kept: string | undefined;
  await changing(async () => {
    const all = await readDesigns();
    const textOf = (title: string): string => printDesign({ ...design, title });
    const alike = all.find((saved) => saved.text === textOf(saved.title));
    let title = alike?.title ?? design.title;
    if (!alike) {
      const taken = new Set(all.map((saved) => saved.title));
      for (let count = 2; taken.has(title); count += 1) title = titleWithSuffix(design, ` (${count})`);
      await writeSaved({ id: newId('design'), title, text: textOf(title), at: Date.now() }, 0);
    }
    kept = title;
  });
  return kept;
}

/** Moves a design to the trash. If storage is too full for that, it offers to erase the design. */
export async function deleteSaved({ id }: Chosen): Promise<void> {
  if (await isBusy(id)) return;
  await changing(async () => {
    try {
      // An edit that could not be written would be missing in the trash.
      if (!pendingWrites.has(id)) {
        const trashed = await moveToTrash(id);
        closeDeleted(id);
        return trashed ? notify(`Moved “${listedTitle(trashed)}” to the trash.`) : reportGone();
      }
    } catch (error) {
      if (!isStorageFull(error)) throw error;
    }
    const saved = (await readDesigns()).find((one) => one.id === id);
    if (saved) openDialog({ name: 'erase', saved });
  });
}

/** Takes a design out of the trash. */
export async function restoreSaved({ id }: Chosen): Promise<void> {
  await changing(async () => {
    const restored = await takeFromTrash(id);
    if (restored) notify(`Restored “${listedTitle(restored)}”.`);
    else notify('This design is no longer in the trash.', 'bad');
  });
}

/** Erases a design with its versions, unless it has changed since the user saw it. */
export async function eraseSaved(saved: SavedDesign): Promise<void> {
  await changing(async () => {
    if (!(await erase(saved))) return notify('The design was changed in another tab, and was not erased.', 'bad');
    closeDeleted(saved.id);
    notify(`Erased “${listedTitle(saved)}”.`);
  });
}

/** The title of a saved design. A damaged record has none. */
export function listedTitle({ title }: SavedDesign): string {
  return title || 'Damaged design';
}

function load({ text }: SavedDesign): Design | undefined {
  const loaded = engine.load(text);
  return loaded.ok ? loaded.value : undefined;
}

/** Returns the title of the copy. */
async function saveCopy(originalId: string, design: Design, suffix: string): Promise<string> {
  const [id, title] = [newId('design'), titleWithSuffix(design, suffix)];
  await writeSaved({ id, title, text: printDesign({ ...design, title }), at: Date.now() }, 0);
  await copyLastingVersions(originalId, id);
  return title;
}

function reportGone(): void {
  notify('This design is no longer in the list. It was deleted in another tab.', 'bad');
}

async function isBusy(id: string): Promise<boolean> {
  const busy = await isEditedElsewhere(id);
  if (busy) notify('This design is being edited in another tab. Close it there first.', 'bad');
  return busy;
}

/** Runs an action once the open design is saved, and reloads the list. */
async function changing(act: () => Promise<void>): Promise<void> {
  await saveNow();
  await trying(act);
  await refreshDesignList();
}

async function trying(act: () => Promise<void>): Promise<void> {
  try {
    await act();
  } catch {
    notify('Could not write to browser storage.', 'bad');
  }
}
