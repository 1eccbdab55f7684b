import * as fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import { loadApp, PAGE_MOCKS, settle } from '#tests/support/appTab.ts';
import { startBrowser, turns } from '#tests/support/browserTabs.ts';
import { fakeStorage } from '#tests/support/fakeStorage.ts';
import { sampleRuns } from '#tests/support/full.ts';

for (const [path, module] of PAGE_MOCKS) vi.doMock(path, () => module);

// The note of a design names its state. The model knows nothing of revisions, parked copies or locks.

/** A state that the user has made. */
interface State {
  readonly id: string;
  readonly note: string;
  /** The state, and what later edits of the same design have made of it. */
  readonly successors: Set<string>;
  /** The same, but also in the separate designs that conflicts and duplicates create. */
  readonly descendants: Set<string>;
  isCalledSaved: boolean;
}

const { put } = IDBObjectStore.prototype;

const WEIGHTS = {
  edit: 10,
  undo: 4,
  redo: 1,
  link: 2,
  new: 1,
  list: 2,
  open: 3,
  rename: 1,
  duplicate: 2,
  delete: 3,
  restore: 2,
  erase: 1,
  full: 1,
  room: 2,
  closed: 1,
  killed: 1,
  aborted: 1,
};

const step = fc.record({
  tab: fc.constantFrom(0, 1),
  action: fc.oneof(...Object.entries(WEIGHTS).map(([name, weight]) => ({ weight, arbitrary: fc.constant(name) }))),
  /** Which card of the list, as the tab last read it. */
  card: fc.nat(3),
  /** What happens before the next step: the autosave begins or not, and the database gets some turns or all it needs. */
  ms: fc.constantFrom(0, 300),
  pause: fc.oneof(fc.nat(8), fc.nat(8), fc.constant('settle')),
});

class Model {
  states: State[] = [];
  /** The edits so far, with the page that made each. */
  edits: { page: object; from: string; to: string }[] = [];
  count = 0;

  newNote() {
    return `state ${(this.count += 1)}`;
  }

  /** Runs an action, and records the state that it makes. Moving to another design through Undo makes none. */
  change(page, act, isNewDesign = false) {
    const [before, after] = [shownIn(page), (act(), shownIn(page))];
    const { id, note } = after;
    if (!isNewDesign && (before.id !== id || before.note === note)) return;
    // Undo returns to a state that another page may have edited already.
    const known = new Set([note]);
    for (const edit of note === undefined ? [] : this.edits)
      if (edit.page !== page && known.has(edit.from)) known.add(edit.to);
    if (!isNewDesign) {
      this.edits.push({ page, from: before.note, to: note });
      const replaced = this.states.flatMap((state) => [
        state.descendants,
        ...(state.id === id ? [state.successors] : []),
      ]);
      for (const notes of replaced) if (notes.has(before.note)) for (const one of known) notes.add(one);
    }
    if (note === undefined) return;
    page.made = { id, note, successors: new Set(known), descendants: known, isCalledSaved: false };
    this.states.push(page.made);
    this.readStatus(page);
  }

  readStatus(page) {
    const { id, note } = shownIn(page);
    const isSaved = page.useSaving.getState().phase === 'saved' && !page.useEditor.getState().readOnly;
    if (page.made?.id !== id) page.made = undefined;
    if (isSaved && page.made && page.made.note === note) page.made.isCalledSaved = true;
  }

  erase(saved) {
    this.states = this.states.filter((state) => state.id !== saved.id && !state.descendants.has(noteOf(saved)));
  }
}

function noteOf({ text }) {
  return JSON.parse(text).note;
}

function shownIn(page) {
  return { id: page.useEditor.getState().designId, note: page.currentDesign().note };
}

/** The designs that the list and the trash offer now. */
async function reachable(page) {
  await page.run(page.refreshDesignList);
  const { listed, trashed } = page.useDesignList.getState();
  return [...listed, ...trashed];
}

async function perform(model: Model, page, { action, card }) {
  const { listed, trashed } = page.useDesignList.getState();
  const cards = action === 'restore' || action === 'erase' ? trashed : listed;
  const item = cards[card % cards.length];
  const note = model.newNote();
  if (action === 'edit') model.change(page, () => page.commit('Edit', (design) => ({ ...design, note })));
  if (action === 'undo') model.change(page, page.undoStep);
  if (action === 'redo') model.change(page, page.redoStep);
  if (action === 'link') model.change(page, () => page.replaceDesign('Link', { ...page.blankDesign(), note }), true);
  if (action === 'new') page.replaceDesign('New design', page.blankDesign());
  if (action === 'list') await page.refreshDesignList();
  if (!item) return;
  if (action === 'open') await page.openSaved(item.id);
  if (action === 'rename') await page.renameSaved(item, note);
  if (action === 'delete') await page.deleteSaved(item);
  if (action === 'restore') await page.restoreSaved(item);
  if (action === 'erase') {
    await page.eraseSaved(item);
    if (!(await reachable(page)).some(({ id }) => id === item.id)) model.erase(item);
  }
}

/** Duplicates a card, which may be outdated, and compares the copy with what a fresh list shows of the original. */
async function duplicate(page, { card }) {
  const { listed } = page.useDesignList.getState();
  const item = listed[card % listed.length];
  if (!item) return;
  await settle();
  const before = await reachable(page);
  await page.run(() => page.copySaved(item));
  const copies = (await reachable(page)).filter(({ id }) => !before.some((one) => one.id === id));
  const originals = before.filter(({ id, deletedAt }) => id === item.id && deletedAt === undefined);
  expect(copies.map(noteOf)).toEqual(originals.map(noteOf));
}

async function play(hasLocks: boolean, steps) {
  // The spies remember their calls, and with them every page of the earlier runs.
  vi.clearAllMocks();
  const model = new Model();
  const openPage = startBrowser({ hasLocks });
  const sessions = [fakeStorage(), fakeStorage()];
  const pages = [];
  let isFull = false;
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(function (this: IDBObjectStore, ...args) {
    if (isFull) throw new DOMException('There is no room.', 'QuotaExceededError');
    return put.apply(this, args);
  });
  const load = async (tab) => {
    vi.resetModules();
    const page = await loadApp(openPage(sessions[tab]));
    page.useSaving.subscribe(() => pages[tab] === page && queueMicrotask(() => model.readStatus(page)));
    await page.run(page.refreshDesignList);
    return page;
  };
  for (const next of steps) {
    const { tab, action, ms, pause } = next;
    const page = (pages[tab] ??= await load(tab));
    if (['closed', 'killed', 'aborted'].includes(action)) {
      page.end(action);
      pages[tab] = undefined;
    } else if (action === 'full' || action === 'room') isFull = action === 'full';
    else if (action === 'duplicate' && !isFull) await duplicate(page, next);
    else await page.run(() => perform(model, page, next));
    vi.advanceTimersByTime(ms);
    await (pause === 'settle' ? settle() : turns(pause));
  }
  for (const page of pages.splice(0)) page?.end('killed');
  isFull = false;
  const last = await load(0);
  await settle();
  const notes = new Map((await reachable(last)).map((saved) => [saved.id, noteOf(saved)]));
  last.end('closed');
  const lostSaved = model.states.filter((one) => one.isCalledSaved && !one.successors.has(notes.get(one.id)));
  expect(lostSaved, 'states that were called saved').toEqual([]);
  // An edit that was undone back to a blank design, which has no note, needs no copy.
  const lost = model.states.filter((one) => ![...notes.values(), undefined].some((note) => one.descendants.has(note)));
  expect(lost, 'edits that were still being saved').toEqual([]);
}

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test.each([
  ['with Web Locks', true],
  ['without Web Locks', false],
])('two tabs %s lose no state, unless an edit replaces it or the user erases it', async (_how, hasLocks) => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 60, size: 'max' }), (steps) => play(hasLocks, steps)),
    { numRuns: sampleRuns(400, 25) },
  );
});
