import { titleWithSuffix, type Design } from '#core/model/design.ts';
import { MAX_NAME_LENGTH } from '#core/model/nameLength.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { engine } from '#engine/editorEngine.ts';
import { newId } from '#platform/newId.ts';
import type { SavedDesign } from '#platform/persistence/savedDesign.ts';
import { listSaved, removeSaved, writeSaved } from '#platform/persistence/savedStore.ts';
import { blankAppDesign } from './appDefaults.ts';
import { useHasSavedDesigns } from './hasSavedDesigns.ts';
import { trackSavedCopy, untrackSavedCopy, reopen, saveNow } from './saving.ts';
import { isEditedElsewhere } from './sharing.ts';
import { openDialog, showStart, startEmpty } from './shellState.ts';
import { commit, currentDesign, notify, openDesign, useEditor } from './store.ts';
import { createStore } from '../ui/createStore.ts';

/** A saved design as the start page lists it. The design is undefined if the saved text cannot be opened. */
export interface ListedDesign extends SavedDesign {
  readonly design: Design | undefined;
}

interface DesignList {
  readonly state: 'loading' | 'failed' | 'ready';
  readonly listed: readonly ListedDesign[];
  /** The design that was deleted last, which can be restored. */
  readonly deleted: ListedDesign | undefined;
}

/** The designs saved in this browser, newest first. */
export const useDesignList = createStore<DesignList>(() => ({ state: 'loading', listed: [], deleted: undefined }));

/** Saves the open design, then reloads the list. */
export async function refreshDesignList(): Promise<void> {
  try {
    await saveNow();
    const listed = (await listSaved()).map(({ id, found }): ListedDesign => {
      if (found.state !== 'kept')
        return {
          id,
          title: '',
          text: found.state === 'broken' ? found.text : '',
          revision: 0,
          at: 0,
          design: undefined,
        };
      const loaded = engine.load(found.design.text);
      return { ...found.design, design: loaded.ok ? loaded.value : undefined };
    });
    useDesignList.setState({ state: 'ready', listed });
    if (listed.length > 0) useHasSavedDesigns.setState({ isAny: true });
  } catch {
    useDesignList.setState({ state: 'failed' });
  }
}

/** Opens a saved design, unless it is already open. An unreadable design is offered for download; a missing design is removed from the list. */
export async function openSaved(id: string): Promise<void> {
  if (useEditor.getState().designId === id) {
    leaveStart();
    return;
  }
  await trying(async () => {
    await saveNow();
    if (await reopen(id, (text) => openDialog({ name: 'lost', text, id }))) {
      leaveStart();
      return;
    }
    await refreshDesignList();
    const isThere = useDesignList.getState().listed.some((item) => item.id === id);
    if (!isThere) notify('This design is no longer saved in this browser.', 'bad');
  });
}

/**
 * Opens the saved design with identical text, so that its earlier versions stay available. False if there is none, or if another
 * tab is editing it.
 */
export async function openIdenticalDesign(design: Design): Promise<boolean> {
  try {
    await saveNow();
    const text = printDesign(design);
    const alike = (await listSaved()).find(({ found }) => found.state === 'kept' && found.design.text === text);
    if (!alike || (await isEditedElsewhere(alike.id))) return false;
    await openSaved(alike.id);
    return useEditor.getState().designId === alike.id;
  } catch {
    return false;
  }
}

/** Leaves the start page for the open design, even if that is empty. */
function leaveStart(): void {
  showStart(undefined);
  startEmpty(Object.keys(currentDesign().elements).length === 0);
}

export async function renameSaved(item: ListedDesign, title: string): Promise<void> {
  const { design } = item;
  const named = title.trim().slice(0, MAX_NAME_LENGTH);
  if (!design || named === '' || named === design.title || (await isBusy(item.id))) return;
  await trying(async () => {
    if (useEditor.getState().designId === item.id) {
      commit('Rename design', (current) => ({ ...current, title: named }));
    } else {
      const text = printDesign({ ...design, title: named });
      const written = await writeSaved({ id: item.id, title: named, text, at: Date.now() }, item.revision);
      if (!written) notify('The design has changed in the meantime. The list was refreshed.', 'bad');
    }
    await refreshDesignList();
  });
}

/** Saves a copy of a design under a new title. */
export async function copySaved({ design }: ListedDesign): Promise<void> {
  if (!design) return;
  const title = titleWithSuffix(design, ' (copy)');
  await trying(async () => {
    await writeSaved({ id: newId('design'), title, text: printDesign({ ...design, title }), at: Date.now() }, 0);
    await refreshDesignList();
    notify(`Saved “${title}” in this browser.`);
  });
}

/** Deletes a design from this browser. `restoreDeleted` undoes the last deletion. */
export async function deleteSaved(item: ListedDesign): Promise<void> {
  if (await isBusy(item.id)) return;
  await trying(async () => {
    await saveNow();
    // Close the design only after it has been removed from storage.
    await removeSaved(item.id);
    if (useEditor.getState().designId === item.id) {
      openDesign(blankAppDesign(), newId('design'));
      // Closing a design triggers a save. Finish it while the saved copy counts as current, so the deleted design is not rewritten.
      await saveNow();
    }
    untrackSavedCopy(item.id);
    useDesignList.setState({ deleted: item });
    await refreshDesignList();
  });
}

/** Restores the most recently deleted design. */
export async function restoreDeleted(): Promise<void> {
  const { deleted } = useDesignList.getState();
  if (!deleted) return;
  await trying(async () => {
    const { id, title, text, at, revision } = deleted;
    const written = await writeSaved({ id, title, text, at }, revision);
    if (written) trackSavedCopy(written);
    useDesignList.setState({ deleted: undefined });
    await refreshDesignList();
    notify(`Restored “${title}”.`);
  });
}

async function isBusy(id: string): Promise<boolean> {
  const busy = await isEditedElsewhere(id);
  if (busy) notify('This design is being edited in another tab. Close it there first.', 'bad');
  return busy;
}

async function trying(act: () => Promise<void>): Promise<void> {
  try {
    await act();
  } catch {
    notify('Could not write to browser storage.', 'bad');
  }
}
