import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Design } from '#core/model/design.ts';
import { blankDesign } from '#engine/blankDesign.ts';
import { engine } from '#engine/engine.ts';

/** A fake of the parts of IndexedDB that saving and loading use. Reads wait until `opened` resolves. */
function fakeDatabase(opened: Promise<void> = Promise.resolve()) {
  const rows = new Map<string, unknown>();
  const disk = { isFull: false };
  const get = async (_: string, id: string): Promise<unknown> => (await opened, rows.get(id));
  const put = async (value: unknown, id: string): Promise<void> => {
    if (disk.isFull) throw new DOMException('There is no room.', 'QuotaExceededError');
    rows.set(id, value);
  };
  const store = { get: async (id: string) => rows.get(id), put };
  return {
    rows,
    disk,
    database: {
      get,
      put: async () => undefined,
      delete: async (_: string, id: string) => rows.delete(id),
      transaction: () => ({ store, done: Promise.resolve() }),
    },
  };
}

function fakeStorage(): Storage {
  const texts = new Map<string, string>();
  return {
    getItem: (key: string) => texts.get(key) ?? null,
    setItem: (key: string, text: string) => void texts.set(key, text),
    removeItem: (key: string) => void texts.delete(key),
  } as unknown as Storage;
}

/** Simulates a reload that keeps the browser's storage. */
async function visit(database: unknown) {
  vi.resetModules();
  vi.doMock('#platform/persistence/database.ts', () => ({
    TABLES: { kept: 'kept', bases: 'bases', versions: 'versions' },
    savedDatabase: async () => database,
  }));
  vi.doMock('#platform/persistence/versions.ts', () => ({
    dropOrphans: async () => undefined,
    addVersion: async () => undefined,
  }));
  vi.doMock('./loadEngine.ts', () => ({ loadEngine: async () => ({ engine }) }));
  // Import in sequence, so that both modules share the same store.
  const saving = await import('./saving.ts');
  return { ...saving, ...(await import('./store.ts')) };
}

/** Simulates a first visit in which a design is started and saved. */
async function begin(database: unknown) {
  const page = await visit(database);
  await page.startAutosave(() => undefined);
  page.replaceDesign('Start', nas);
  await vi.advanceTimersByTimeAsync(SAVED);
  return page;
}

const nas = engine.fromTemplate('nas') as Design;
const titled = (title: string) => (design: Design) => ({ ...design, title });
const SAVED = 400;

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('localStorage', fakeStorage());
  vi.stubGlobal('sessionStorage', fakeStorage());
  vi.stubGlobal('navigator', {});
  vi.stubGlobal('document', new EventTarget());
  vi.stubGlobal('addEventListener', () => undefined);
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.doUnmock('#platform/persistence/database.ts');
  vi.doUnmock('#platform/persistence/versions.ts');
  vi.doUnmock('./loadEngine.ts');
  vi.resetModules();
});

test('what was undone and done again is what the next visit opens', async () => {
  const { database } = fakeDatabase();
  const first = await visit(database);
  await first.startAutosave(() => undefined);
  first.replaceDesign('Start', nas);
  first.commit('Rename', titled('Edited'));
  await vi.advanceTimersByTimeAsync(SAVED);
  first.undoStep();
  first.redoStep();
  await vi.advanceTimersByTimeAsync(SAVED);
  const next = await visit(database);
  await next.startAutosave(() => undefined);
  expect(next.currentDesign().title).toBe('Edited');
});

test('a design started while the last one is loading stays open, and the last one stays saved', async () => {
  const before = fakeDatabase();
  await begin(before.database);
  let open = (): void => undefined;
  const slow = fakeDatabase(new Promise((resolve) => (open = resolve)));
  for (const [id, row] of before.rows) slow.rows.set(id, row);
  const next = await visit(slow.database);
  const restored = next.startAutosave(() => undefined);
  next.replaceDesign('Start', titled('Begun meanwhile')(nas));
  open();
  await restored;
  await vi.advanceTimersByTimeAsync(SAVED);
  expect(next.currentDesign().title).toBe('Begun meanwhile');
  expect([...slow.rows.values()]).toMatchObject([{ title: nas.title }, { title: 'Begun meanwhile' }]);
});

test('a design that comes back by undo after it was deleted is written again', async () => {
  const { rows, database } = fakeDatabase();
  const page = await begin(database);
  const { designId } = page.useEditor.getState();
  expect(rows.has(designId), 'it was written before').toBe(true);
  page.replaceDesign('Start', titled('Another')(nas));
  await vi.advanceTimersByTimeAsync(SAVED);
  rows.delete(designId);
  page.untrackSavedCopy(designId);
  page.undoStep();
  await vi.advanceTimersByTimeAsync(SAVED);
  expect(rows.get(designId)).toMatchObject({ title: nas.title });
});

test('a failed save that was undone does not return when storage is available again', async () => {
  const { rows, disk, database } = fakeDatabase();
  const page = await begin(database);
  const { designId } = page.useEditor.getState();
  disk.isFull = true;
  page.commit('Rename', titled('Edited'));
  await vi.advanceTimersByTimeAsync(SAVED);
  expect(page.useSaving.getState()).toMatchObject({ phase: 'failed', failure: 'full' });
  page.undoStep();
  expect(page.useSaving.getState()).toMatchObject({ phase: 'saved', failure: undefined });
  disk.isFull = false;
  page.replaceDesign('Start', titled('Another')(nas));
  await vi.advanceTimersByTimeAsync(SAVED);
  expect(rows.get(designId)).toMatchObject({ title: nas.title });
});

test('with full storage, returning from another design keeps the earlier undo steps', async () => {
  const { disk, database } = fakeDatabase();
  const page = await begin(database);
  disk.isFull = true;
  page.commit('Rename', titled('Edited'));
  await vi.advanceTimersByTimeAsync(SAVED);
  page.replaceDesign('Start', titled('Another')(nas));
  await vi.advanceTimersByTimeAsync(SAVED);
  page.undoStep();
  await vi.advanceTimersByTimeAsync(SAVED);
  expect(page.currentDesign().title).toBe('Edited');
  page.undoStep();
  expect(page.currentDesign().title).toBe(nas.title);
});

/** An edit could not be saved, and another design was started since. */
async function leaveUnsavedEdit() {
  const { rows, disk, database } = fakeDatabase();
  const page = await begin(database);
  const { designId } = page.useEditor.getState();
  disk.isFull = true;
  vi.spyOn(localStorage, 'setItem').mockImplementation(() => {
    throw new DOMException('There is no room.', 'QuotaExceededError');
  });
  page.commit('Rename', titled('Precious'));
  await vi.advanceTimersByTimeAsync(SAVED);
  page.replaceDesign('Start', titled('Another')(nas));
  await vi.advanceTimersByTimeAsync(SAVED);
  return { rows, disk, page, designId };
}

test('a design opens again with the edit that could not be saved', async () => {
  const { page, designId } = await leaveUnsavedEdit();
  await page.reopen(designId, () => undefined);
  expect(page.currentDesign().title).toBe('Precious');
});

test('a failed save that another tab has overtaken is saved as a separate design', async () => {
  const { rows, disk, page, designId } = await leaveUnsavedEdit();
  const row = rows.get(designId);
  rows.set(designId, { ...row, title: 'By another tab', revision: row.revision + 1 });
  disk.isFull = false;
  await page.saveNow();
  await vi.advanceTimersByTimeAsync(SAVED);
  expect([...rows.values()].map(({ title }) => title)).toEqual(['By another tab', 'Another', 'Precious (this tab)']);
});

test('with full storage, an update waits until the design is saved to a file', async () => {
  const { disk, database } = fakeDatabase();
  const page = await begin(database);
  const { updateNow, useUpdate } = await import('./updating.ts');
  const { rememberSave } = await import('./lastSave.ts');
  const activate = vi.fn();
  useUpdate.setState({ activate });
  disk.isFull = true;
  page.commit('Rename', titled('Precious'));
  await updateNow();
  expect(activate).not.toHaveBeenCalled();
  rememberSave(page.currentDesign(), 'it was saved');
  await updateNow();
  expect(activate).toHaveBeenCalledOnce();
});

test('an empty design does not stay in the saving state', async () => {
  const page = await begin(fakeDatabase().database);
  page.replaceDesign('New design', blankDesign());
  await vi.advanceTimersByTimeAsync(SAVED);
  expect(page.useSaving.getState().phase).toBe('saved');
});
