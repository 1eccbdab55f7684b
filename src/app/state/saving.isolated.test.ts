import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Design } from '#core/model/design.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { engine } from '#engine/engine.ts';
import { lastOpenId, rememberOpen } from '#platform/persistence/lastOpen.ts';
import { allParked, park } from '#platform/persistence/parked.ts';
import { fakeStorage } from '#tests/support/fakeStorage.ts';
import { blankDesign } from '#engine/blankDesign.ts';

/** A fake of the parts of IndexedDB that saving and loading use. Reads wait until `opened` resolves. */
function fakeDatabase(opened: Promise<void> = Promise.resolve()) {
  const rows = new Map<string, unknown>();
  const disk = { isFull: false };
  const bases = new Map<string, unknown>();
  const get = async (table: string, id: string) => (await opened, (table === 'bases' ? bases : rows).get(id));
  const put = async (value: unknown, id: string): Promise<void> => {
    if (disk.isFull) throw new DOMException('There is no room.', 'QuotaExceededError');
    rows.set(id, value);
  };
  const store = { get: async (id: string) => rows.get(id), put };
  return {
    rows,
    bases,
    disk,
    database: {
      get,
      put: async (_: string, base: unknown, id: string) => bases.set(id, base),
      delete: async (_: string, id: string) => rows.delete(id),
      transaction: () => ({ store, done: Promise.resolve() }),
    },
  };
}

/** Simulates a reload that keeps the browser's storage. */
async function visit(database: unknown) {
  vi.resetModules();
  vi.doMock('#platform/persistence/database.ts', () => ({
    TABLES: { kept: 'kept', bases: 'bases', versions: 'versions' },
    savedDatabase: async () => database,
  }));
  const versions = {
    listVersions: async () => [],
    dropOrphans: vi.fn(async () => undefined),
    addVersion: vi.fn(async () => undefined),
  };
  vi.doMock('#platform/persistence/versions.ts', () => versions);
  const [window, channel] = [new EventTarget(), Object.assign(new EventTarget(), { postMessage: vi.fn() })];
  vi.stubGlobal('addEventListener', window.addEventListener.bind(window));
  vi.stubGlobal('document', new EventTarget());
  vi.stubGlobal('BroadcastChannel', function () {
    return channel;
  });
  vi.doMock('./loadEngine.ts', () => ({ loadEngine: async () => ({ engine }) }));
  // Import in sequence, so that both modules share the same store.
  const saving = await import('./saving.ts');
  return {
    ...saving,
    ...(await import('./store.ts')),
    ...(await import('./lastSave.ts')),
    ...versions,
    window,
    channel,
  };
}

/** Simulates a first visit in which a design is started and saved. */
async function begin(database: unknown) {
  const page = await visit(database);
  await page.startAutosave(() => undefined);
  page.replaceDesign('Start', nas);
  await vi.advanceTimersByTimeAsync(SAVED);
  return page;
}

/** Simulates a later visit. The timers of the earlier page end with it. */
async function revisit(database: unknown, onBroken = () => undefined) {
  vi.clearAllTimers();
  const page = await visit(database);
  await page.startAutosave(onBroken);
  return page;
}

/** A visit with one saved design. */
async function savedPage() {
  const storage = fakeDatabase();
  const page = await begin(storage.database);
  return { ...storage, page, id: page.useEditor.getState().designId };
}

const nas = engine.fromTemplate('nas') as Design;
const titled = (title: string) => (design: Design) => ({ ...design, title });
const SAVED = 400;
const settle = () => vi.advanceTimersByTimeAsync(SAVED);
const readParked = (id) => allParked(id)[0];
const titlesIn = (rows) => [...rows.values()].map(({ title }) => title);
const copyOf = (id, title, revision) => ({ id, title, text: printDesign(titled(title)(nas)), revision, at: 7 });

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('localStorage', fakeStorage());
  vi.stubGlobal('sessionStorage', fakeStorage());
  vi.stubGlobal('navigator', {});
  vi.stubGlobal('requestAnimationFrame', (run: () => void) => setTimeout(run, 16));
  vi.stubGlobal('cancelAnimationFrame', clearTimeout);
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
  page.closeDeleted(designId);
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
  expect(await page.reopen(designId, () => undefined)).toBe(true);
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
  const activate = vi.fn();
  useUpdate.setState({ activate });
  disk.isFull = true;
  page.commit('Rename', titled('Precious'));
  await updateNow();
  expect(activate).not.toHaveBeenCalled();
  page.rememberSave(page.currentDesign(), 'it was saved');
  await updateNow();
  expect(activate).toHaveBeenCalledOnce();
});

test('an empty design does not stay in the saving state', async () => {
  const page = await begin(fakeDatabase().database);
  page.replaceDesign('New design', blankDesign());
  await vi.advanceTimersByTimeAsync(SAVED);
  expect(page.useSaving.getState().phase).toBe('saved');
});

test('an edit is pending until it is written, and then has a version and is announced to other tabs', async () => {
  const { page, rows, id } = await savedPage();
  page.channel.postMessage.mockClear();
  page.commit('Rename', titled('Edited'));
  expect(page.useSaving.getState().phase).toBe('pending');
  await settle();
  const { text, at, revision } = rows.get(id);
  expect([revision, readParked(id)]).toEqual([2, undefined]);
  expect(page.useSaving.getState()).toEqual({ phase: 'saved', at });
  expect(page.addVersion).toHaveBeenLastCalledWith(id, { text, at, label: 'Rename' }, 60_000);
  expect(page.channel.postMessage.mock.calls).toEqual([[{ what: 'saved', id }]]);
});

test('a visit without an edit writes nothing, and keeps the design as a version', async () => {
  const { rows, database, id } = await savedPage();
  const { text, at } = rows.get(id);
  const next = await revisit(database);
  expect(next.useSaving.getState()).toEqual({ phase: 'saved', at });
  await next.saveNow();
  next.window.dispatchEvent(new Event('pagehide'));
  expect(readParked(id)).toBeUndefined();
  expect(rows).toEqual(new Map([[id, expect.objectContaining({ revision: 1 })]]));
  expect(next.addVersion.mock.calls).toEqual([[id, { text, at, label: 'When opened' }, 0]]);
  expect(next.dropOrphans).toHaveBeenCalledOnce();
});

test('an edit just before a crash is restored, and saved without a conflict', async () => {
  const { page, rows, database, id } = await savedPage();
  page.commit('Rename', titled('Edited'));
  await revisit(database);
  await settle();
  expect([...rows.values()]).toMatchObject([{ id, title: 'Edited', revision: 2 }]);
});

test('a design that was never written is restored after a crash', async () => {
  const { rows, database } = fakeDatabase();
  (await revisit(database)).replaceDesign('Start', nas);
  await revisit(database);
  await settle();
  expect([...rows.values()]).toMatchObject([{ title: nas.title, revision: 1 }]);
});

test('an undone edit does not return after a crash, although the clock was set back', async () => {
  const { page, database } = await savedPage();
  page.commit('Rename', titled('Undone'));
  vi.setSystemTime(Date.now() - 3_600_000);
  page.undoStep();
  expect((await revisit(database)).currentDesign().title).toBe(nas.title);
});

test.each([
  [300, 'at once', ['Large', 'Large', 'Large']],
  [4_000, 'after the paint', [undefined, 'Large', 'Large']],
  [4_001, 'when the page closes', [undefined, undefined, 'Large']],
])('a design of %i elements is parked %s', async (length, _when, expected) => {
  const { page, id } = await savedPage();
  const network = Object.values(nas.elements).find(({ type }) => type === 'network');
  const elements = Object.fromEntries(Array.from({ length }, (_, at) => [`n${at}`, { ...network, id: `n${at}` }]));
  page.commit('Grow', (design) => ({ ...design, title: 'Large', elements }));
  const atOnce = readParked(id)?.title;
  await vi.advanceTimersByTimeAsync(100);
  const painted = readParked(id)?.title;
  page.window.dispatchEvent(new Event('pagehide'));
  expect([atOnce, painted, readParked(id)?.title]).toEqual(expected);
});

test.each([
  ['hidden', 'Edited'],
  ['visible', nas.title],
])('when the page becomes %s, the saved title is %s', async (visibilityState, title) => {
  const { page, rows } = await savedPage();
  page.commit('Rename', titled('Edited'));
  Object.assign(document, { visibilityState }).dispatchEvent(new Event('visibilitychange'));
  await vi.advanceTimersByTimeAsync(0);
  expect(titlesIn(rows)).toEqual([title]);
});

test('closing the page needs a confirmation only while a write has failed', async () => {
  const { page, disk } = await savedPage();
  const mayClose = () => page.window.dispatchEvent(new Event('beforeunload', { cancelable: true }));
  disk.isFull = true;
  page.commit('Rename', titled('Edited'));
  await settle();
  page.commit('Rename', titled('Edited again'));
  expect([mayClose(), page.useSaving.getState().phase]).toEqual([false, 'failed']);
  disk.isFull = false;
  await settle();
  expect([mayClose(), page.useSaving.getState().phase]).toEqual([true, 'saved']);
});

test('the last edit of a design is saved when another is started, which the next visit opens', async () => {
  const { page, rows, database } = await savedPage();
  page.commit('Rename', titled('Edited'));
  page.replaceDesign('Start', titled('Another')(nas));
  await settle();
  expect(titlesIn(rows)).toEqual(['Edited', 'Another']);
  expect((await revisit(database)).currentDesign().title).toBe('Another');
});

test('a design that is opened again has its baseline, and the next visit opens it', async () => {
  const { page, database, id } = await savedPage();
  page.commit('Rename', titled('Edited'));
  page.replaceDesign('Start', titled('Another')(nas));
  await settle();
  expect(await page.reopen(id, () => undefined)).toBe(true);
  await settle();
  for (const one of [page, await revisit(database)]) {
    expect(one.currentDesign().title).toBe('Edited');
    expect(one.useLastSave.getState().save).toMatchObject({ design: { title: nas.title }, since: '“Start”' });
  }
});

test('a damaged baseline is replaced by the design as it was opened', async () => {
  const { bases, database, id } = await savedPage();
  bases.set(id, { text: '{', since: 'it was saved' });
  expect((await revisit(database)).useLastSave.getState().save.since).toBe('the page was opened');
});

test('the next visit shows the same view', async () => {
  const { page, database } = await savedPage();
  page.commit('Add view', (design) => ({ ...design, views: [{ ...design.view, name: 'Other' }] }));
  page.showView(1);
  await settle();
  expect((await revisit(database)).shownPosition()).toBe(1);
});

test.each([
  ['text', (id) => ({ ...copyOf(id, '', 1), text: '{' }), '{'],
  ['record', () => ({ text: 5 }), '{"text":5}'],
])('a damaged %s is reported and stays in storage', async (_what, damaged, text) => {
  const { rows, database, id } = await savedPage();
  rows.set(id, damaged(id));
  const onBroken = vi.fn();
  const next = await revisit(database, onBroken);
  await settle();
  expect(onBroken.mock.calls).toEqual([[text, id]]);
  expect([...rows.values()]).toEqual([damaged(id)]);
  expect([await next.reopen(id, onBroken), await next.reopen('unknown', onBroken)]).toEqual([false, false]);
});

test('storage that is refused at the start is reported, and used once it works', async () => {
  const { rows, database } = await savedPage();
  vi.spyOn(database, 'get').mockRejectedValueOnce(new Error('Refused.'));
  const next = await revisit(database);
  expect(next.useSaving.getState()).toEqual({ phase: 'failed', failure: 'refused' });
  next.replaceDesign('Start', titled('Another')(nas));
  await settle();
  expect(titlesIn(rows)).toEqual([nas.title, 'Another']);
});

test.each([new DOMException('No.', 'SecurityError'), new Error('No.')])('%s is not full storage', async (error) => {
  const { page, database } = await savedPage();
  vi.spyOn(database, 'transaction').mockImplementation(() => {
    throw error;
  });
  page.commit('Rename', titled('Edited'));
  await settle();
  expect(page.useSaving.getState()).toMatchObject({ phase: 'failed', failure: 'refused' });
});

test('a version is named after its own edit, although another follows during the write', async () => {
  const { page } = await savedPage();
  page.commit('Rename', titled('Edited'));
  const written = page.saveNow();
  page.commit('Rename again', titled('Edited again'));
  await written;
  expect(page.addVersion.mock.lastCall[1].label).toBe('Rename');
  await settle();
});

test('an edit during a write survives a crash just after that write', async () => {
  const { page, database } = await savedPage();
  page.commit('Rename', titled('Edited'));
  const written = page.saveNow();
  page.commit('Rename', titled('Edited again'));
  await written;
  expect((await revisit(database)).currentDesign().title).toBe('Edited again');
});

test('an edit during a write survives a page that closes before it learns the result', async () => {
  const { page, database, rows } = await savedPage();
  const { store } = database.transaction();
  vi.spyOn(database, 'transaction').mockReturnValueOnce({ store, done: new Promise(() => {}) });
  page.commit('Rename', titled('Edited'));
  void page.saveNow();
  await vi.waitFor(() => expect([...rows.values()]).toMatchObject([{ title: 'Edited' }]));
  page.commit('Rename', titled('Edited again'));
  expect((await revisit(database)).currentDesign().title).toBe('Edited again');
});

test('a page that closes during a write does not override what another tab has saved', async () => {
  const { page, database, rows, id } = await savedPage();
  rows.set(id, copyOf(id, 'Theirs', 2));
  const { store } = database.transaction();
  const begun = vi.spyOn(database, 'transaction').mockReturnValueOnce({ store, done: new Promise(() => {}) });
  page.commit('Rename', titled('Mine'));
  void page.saveNow();
  await vi.waitFor(() => expect(begun).toHaveBeenCalled());
  page.window.dispatchEvent(new Event('pagehide'));
  expect((await revisit(database)).currentDesign().title).toBe('Theirs');
});

test('an undo during a write is saved too', async () => {
  const { page, rows } = await savedPage();
  page.commit('Rename', titled('Edited'));
  const written = page.saveNow();
  page.undoStep();
  await written;
  expect(page.useSaving.getState().phase).toBe('pending');
  await settle();
  expect(titlesIn(rows)).toEqual([nas.title]);
});

test('an edit that conflicts with another tab continues as one separate design', async () => {
  const { page, rows, id } = await savedPage();
  rows.set(id, copyOf(id, 'Theirs', 2));
  page.commit('Rename', titled('Mine'));
  await settle();
  expect(titlesIn(rows)).toEqual(['Theirs', 'Mine (this tab)']);
  expect([page.currentDesign().title, readParked(id)]).toEqual(['Mine (this tab)', undefined]);
  expect(page.useEditor.getState().notice.text).toContain('continue as “Mine (this tab)”');
});

test('a conflict of a design that is no longer open leaves the open one alone', async () => {
  const { page, rows, id } = await savedPage();
  rows.set(id, copyOf(id, 'Theirs', 2));
  page.commit('Rename', titled('Mine'));
  page.replaceDesign('Start', titled('Another')(nas));
  await settle();
  expect(page.currentDesign().title).toBe('Another');
  expect(page.useEditor.getState().notice.text).toContain('were saved as “Mine (this tab)”');
});

test('a design that comes back by undo shows what another tab has saved meanwhile', async () => {
  const { page, rows, id } = await savedPage();
  page.replaceDesign('Start', titled('Another')(nas));
  await settle();
  rows.set(id, copyOf(id, 'Theirs', 2));
  page.undoStep();
  await settle();
  expect([page.currentDesign().title, page.useSaving.getState().at]).toEqual(['Theirs', 7]);
  expect([...rows.values()]).toMatchObject([{ title: 'Theirs', revision: 2 }, { title: 'Another' }]);
});

/** Another tab edits the design, and says that it has saved it. */
function hearOfSave(page, id) {
  page.setReadOnly('other tab');
  page.channel.dispatchEvent(new MessageEvent('message', { data: { what: 'saved', id } }));
  return settle();
}

test('a tab that follows another one shows its parked edit, and never writes it', async () => {
  const { page, rows, id } = await savedPage();
  park(copyOf(id, 'Theirs', 2));
  await hearOfSave(page, id);
  expect([page.currentDesign().title, page.useSaving.getState().phase]).toEqual(['Theirs', 'saved']);
  await page.saveNow();
  page.window.dispatchEvent(new Event('pagehide'));
  page.replaceDesign('Start', titled('Another')(nas));
  await settle();
  expect([titlesIn(rows), readParked(id)]).toEqual([[nas.title, 'Another'], copyOf(id, 'Theirs', 2)]);
});

test('a tab does not follow a text that it cannot open', async () => {
  const { page, rows, id } = await savedPage();
  rows.set(id, { ...copyOf(id, '', 2), text: '{' });
  await hearOfSave(page, id);
  expect(page.currentDesign().title).toBe(nas.title);
});

test.each([
  ['Theirs', 'Mine (this tab)'],
  ['Mine', 'Mine'],
])('if another tab saves “%s” after the write of “Mine” failed, this one shows “%s”', async (theirs, shown) => {
  const { page, rows, disk, id } = await savedPage();
  disk.isFull = true;
  page.commit('Rename', titled('Mine'));
  await settle();
  disk.isFull = false;
  rows.set(id, copyOf(id, theirs, 2));
  await hearOfSave(page, id);
  expect([page.currentDesign().title, page.useSaving.getState().phase]).toEqual([shown, 'saved']);
});

test('an edit that could not be saved still needs a confirmation when its design, without a baseline, is opened again', async () => {
  const { page, bases, disk, id } = await savedPage();
  disk.isFull = true;
  page.commit('Rename', titled('Precious'));
  page.replaceDesign('Start', titled('Another')(nas));
  await settle();
  bases.delete(id);
  await page.reopen(id, () => undefined);
  await settle();
  expect(page.window.dispatchEvent(new Event('beforeunload', { cancelable: true }))).toBe(false);
});

test('the failed write of a deleted design is not retried', async () => {
  const { rows, disk, page, designId } = await leaveUnsavedEdit();
  rows.delete(designId);
  page.closeDeleted(designId);
  disk.isFull = false;
  await page.saveNow();
  expect(titlesIn(rows)).toEqual(['Another']);
});

test.each([
  ['elements but no title', { ...nas, title: blankDesign().title }],
  ['a title but no elements', titled('Named')(blankDesign())],
  ['only a note', { ...blankDesign(), note: 'Ask Bob.' }],
])('a design with %s is saved', async (_what, design) => {
  const { rows, database } = fakeDatabase();
  (await revisit(database)).replaceDesign('Start', design);
  await settle();
  expect(rows.size).toBe(1);
});

test('the write of a design that was left does not make it the one that the next visit opens', async () => {
  const { page, database, id } = await savedPage();
  page.replaceDesign('Start', titled('Another')(nas));
  await settle();
  page.commit('Rename', titled('Edited'));
  await page.reopen(id, () => undefined);
  await settle();
  expect((await revisit(database)).currentDesign().title).toBe(nas.title);
});

test('a saved design that comes back by undo keeps its steps', async () => {
  const { page } = await savedPage();
  page.replaceDesign('Start', titled('Another')(nas));
  await settle();
  page.undoStep();
  await settle();
  page.redoStep();
  expect(page.currentDesign().title).toBe('Another');
});

test('what is read for one design is not applied to the next', async () => {
  const { page, rows, id } = await savedPage();
  page.replaceDesign('Second', titled('Another')(nas));
  await settle();
  rows.set(id, copyOf(id, 'Theirs', 2));
  page.undoStep();
  page.replaceDesign('Third', titled('Latest')(nas));
  await settle();
  expect([page.currentDesign().title, page.useLastSave.getState().save.since]).toEqual(['Latest', '“Third”']);
});

test('a conflict keeps the edits that were made during the write', async () => {
  const { page, rows, id } = await savedPage();
  rows.set(id, copyOf(id, 'Theirs', 2));
  page.commit('Rename', titled('Mine'));
  void page.saveNow();
  page.commit('Rename', titled('Later'));
  await settle();
  expect(titlesIn(rows)).toEqual(['Theirs', 'Later (this tab)']);
});

test('a design that comes back while it is still being written keeps its steps', async () => {
  const { page, database } = await savedPage();
  const { store } = database.transaction();
  const { put } = store;
  vi.spyOn(store, 'put').mockImplementationOnce(async (value, id) => {
    await new Promise((resolve) => setTimeout(resolve, 50));
    await put(value, id);
  });
  page.commit('Rename', titled('Edited'));
  page.replaceDesign('Start', titled('Another')(nas));
  page.undoStep();
  await settle();
  page.undoStep();
  expect(page.currentDesign().title).toBe(nas.title);
});

test('a tab that follows another one leaves the edit that the other parks meanwhile', async () => {
  const { page, rows, database, id } = await savedPage();
  rows.set(id, copyOf(id, 'Theirs', 2));
  vi.spyOn(database, 'get').mockImplementationOnce(async () => {
    park(copyOf(id, 'Newer', 3));
    return rows.get(id);
  });
  await hearOfSave(page, id);
  expect([page.currentDesign().title, readParked(id)?.title]).toEqual(['Theirs', 'Newer']);
});

test('a failed write is not repeated once a later edit replaces it', async () => {
  const { page, rows, disk } = await savedPage();
  disk.isFull = true;
  page.commit('Rename', titled('Edited'));
  await settle();
  disk.isFull = false;
  page.commit('Rename', titled('Later'));
  await settle();
  expect([...rows.values()]).toMatchObject([{ title: 'Later', revision: 2 }]);
});

test('a write that fails after its edit was undone is forgotten at the next save', async () => {
  const { page, disk } = await savedPage();
  disk.isFull = true;
  page.commit('Rename', titled('Undone'));
  const written = page.saveNow();
  page.undoStep();
  await written;
  await page.saveNow();
  expect(page.useSaving.getState()).toMatchObject({ phase: 'saved', failure: undefined });
});

test('an edit is written after 300 ms, also if the one before was written at once', async () => {
  const { page, rows } = await savedPage();
  page.commit('Rename', titled('First'));
  await page.saveNow();
  await vi.advanceTimersByTimeAsync(100);
  page.commit('Rename', titled('Second'));
  await vi.advanceTimersByTimeAsync(299);
  expect(titlesIn(rows)).toEqual(['First']);
  await vi.advanceTimersByTimeAsync(1);
  expect(titlesIn(rows)).toEqual(['Second']);
});

test('a version does not get the label of an edit that was made during its write', async () => {
  const { page } = await savedPage();
  page.commit('First', titled('First'));
  const written = page.saveNow();
  page.commit('Second', titled('Second'));
  await written;
  const [, { text, label }] = page.addVersion.mock.lastCall;
  expect(text).toBe(printDesign(titled('First')(nas)));
  expect(label).not.toBe('Second');
});

test('the next visit opens the design that was written last, and a mere notice changes nothing', async () => {
  const { page, id } = await savedPage();
  rememberOpen('other');
  page.notify('Copied.');
  expect(lastOpenId()).toBe('other');
  page.commit('Rename', titled('Edited'));
  rememberOpen('other');
  await settle();
  expect(lastOpenId()).toBe(id);
});

test('an empty design does not replace the one that the next visit opens', async () => {
  const { page, id } = await savedPage();
  page.replaceDesign('New design', blankDesign());
  await settle();
  expect(lastOpenId()).toBe(id);
});

test('a design without a baseline is restored, and until then the state is restoring', async () => {
  const { bases, database } = await savedPage();
  bases.clear();
  const next = await visit(database);
  const restored = next.startAutosave(() => undefined);
  expect(next.useSaving.getState().phase).toBe('restoring');
  await restored;
  expect([next.useSaving.getState().phase, next.useLastSave.getState().save.since]).toEqual([
    'saved',
    'the page was opened',
  ]);
});

test.each([
  ['works', async () => undefined],
  ['is refused', () => Promise.reject(new Error('Refused.'))],
])('a first visit whose storage %s starts the autosave once', async (_how, dropOrphans) => {
  const page = await visit(fakeDatabase().database);
  const listen = vi.spyOn(document, 'addEventListener');
  page.dropOrphans.mockImplementation(dropOrphans);
  await page.startAutosave(() => undefined);
  expect(listen.mock.calls.filter(([type]) => type === 'visibilitychange')).toHaveLength(1);
});

test('a design that is unknown or no longer wanted is neither opened nor reported as damaged', async () => {
  const { page, id } = await savedPage();
  const onBroken = vi.fn();
  expect([await page.reopen('unknown', onBroken), await page.reopen(id, onBroken, () => false)]).toEqual([
    false,
    false,
  ]);
  expect(onBroken).not.toHaveBeenCalled();
});

test('after a reset, the autosave does not wait for a design to be restored', async () => {
  const { page } = await savedPage();
  (await import('../ui/createStore.ts')).resetState();
  await settle();
  expect(page.useSaving.getState().phase).toBe('saved');
});

test('a tab that follows another one keeps showing a design that was deleted', async () => {
  const { page, rows, id } = await savedPage();
  rows.delete(id);
  await hearOfSave(page, id);
  expect(page.currentDesign().title).toBe(nas.title);
});

/** The next write reaches the database, but the page never learns of it. */
async function beginEndlessWrite({ page, database, rows }) {
  const { store } = database.transaction();
  vi.spyOn(database, 'transaction').mockReturnValueOnce({ store, done: new Promise(() => {}) });
  page.commit('Rename', titled('Edited'));
  void page.saveNow();
  await vi.advanceTimersByTimeAsync(0);
  expect(titlesIn(rows)).toEqual(['Edited']);
}

test('an undo during a write is not called saved, and survives a page that closes before that write ends', async () => {
  const saved = await savedPage();
  await beginEndlessWrite(saved);
  saved.page.undoStep();
  const { phase } = saved.page.useSaving.getState();
  expect([phase, (await revisit(saved.database)).currentDesign().title]).toEqual(['pending', nas.title]);
});

test('a redo of the edit that is being written, after an undo, survives a closed page', async () => {
  const saved = await savedPage();
  await beginEndlessWrite(saved);
  saved.page.undoStep();
  void saved.page.saveNow();
  saved.page.redoStep();
  expect((await revisit(saved.database)).currentDesign().title).toBe('Edited');
});

test('an edit after a write was queued survives a page that closes during that write', async () => {
  const { page, database } = await savedPage();
  const { store } = database.transaction();
  vi.spyOn(database, 'transaction').mockReturnValueOnce({ store, done: new Promise(() => {}) });
  page.commit('Rename', titled('Queued'));
  void page.saveNow();
  page.commit('Rename', titled('Last'));
  await vi.advanceTimersByTimeAsync(0);
  expect((await revisit(database)).currentDesign().title).toBe('Last');
});

test('the last edit of a large design survives a crash just after another design was started', async () => {
  const { page, id } = await savedPage();
  const network = Object.values(nas.elements).find(({ type }) => type === 'network');
  const elements = Object.fromEntries(Array.from({ length: 301 }, (_, at) => [`n${at}`, { ...network, id: `n${at}` }]));
  page.commit('Grow', (design) => ({ ...design, title: 'Large', elements }));
  page.replaceDesign('Start', titled('Another')(nas));
  expect(readParked(id)?.title).toBe('Large');
  await settle();
});

test('a failed write does not replace the later edit with which its design was left', async () => {
  const { page, rows, disk } = await savedPage();
  disk.isFull = true;
  page.commit('Rename', titled('Failed'));
  await settle();
  disk.isFull = false;
  page.commit('Rename', titled('Later'));
  page.replaceDesign('Start', titled('Another')(nas));
  await settle();
  expect(titlesIn(rows)).toEqual(['Later', 'Another']);
});
