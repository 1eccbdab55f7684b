import 'fake-indexeddb/auto';
import { beforeEach, expect, test, vi } from 'vitest';
import { abortAfter } from '#tests/support/abortAfter.ts';
import { savedDatabase, TABLES } from './database.ts';
import { lastOpenId, lastView, rememberOpen, rememberView } from './lastOpen.ts';
import { park, readParked } from './parked.ts';
import { hasSaved, listSaved, readBase, readSaved, removeSaved, saveBase, writeSaved } from './savedStore.ts';

/** Like the browser's, it has its items as own properties. */
class FakeStorage {
  getItem(key) {
    return this[key] ?? null;
  }
  setItem(key, text) {
    this[key] = text;
  }
  removeItem(key) {
    Reflect.deleteProperty(this, key);
  }
}

const copy = (id, at, revision = 1) => ({ id, title: '', text: `text ${at}`, at, revision });

beforeEach(async () => {
  vi.stubGlobal('localStorage', new FakeStorage());
  vi.stubGlobal('sessionStorage', new FakeStorage());
  await (await savedDatabase()).clear(TABLES.kept);
});

test.each([
  ['parked', { revision: 2, at: 100 }],
  ['stored', { revision: 1, at: 900 }],
])('the %s copy wins by its revision, although the clock was set back', async (id, parked) => {
  await writeSaved({ id, title: '', text: 'stored', at: 500 }, 0);
  park({ id, title: '', text: 'parked', ...parked });
  expect(await readSaved(id)).toMatchObject({ design: { text: id }, isParked: id === 'parked' });
});

test('a writer that has not seen the stored revision is refused', async () => {
  expect(await writeSaved(copy('a', 1), 0)).toEqual(copy('a', 1, 1));
  expect(await writeSaved(copy('a', 2), 1)).toEqual(copy('a', 2, 2));
  expect(await writeSaved(copy('a', 3), 1)).toBeUndefined();
  expect((await readSaved('a')).design).toEqual(copy('a', 2, 2));
});

test.each([
  [500, undefined],
  [501, copy('a', 501)],
])('a write at 500 leaves of a copy parked at %i: %j', async (at, left) => {
  park(copy('a', at));
  await writeSaved(copy('a', 500), 0);
  expect(readParked('a')).toEqual(left);
});

test.each([200, 50])('a copy from %i that does not fit removes the one parked before it at 100', (at) => {
  park(copy('a', 100));
  localStorage.setItem = () => {
    throw new DOMException('There is no room.', 'QuotaExceededError');
  };
  park(copy('a', at));
  expect(readParked('a')).toBeUndefined();
});

test('the list has stored and parked designs once each, the newest first and the damaged last', async () => {
  await (await savedDatabase()).put(TABLES.kept, { text: 5 }, 'a');
  await writeSaved(copy('b', 1), 0);
  await writeSaved(copy('c', 2), 0);
  park(copy('c', 30, 2));
  park(copy('d', 20));
  localStorage.setItem('quorate-parked-e', '{');
  const listed = await listSaved();
  expect(listed.map(({ id }) => id)).toEqual(['c', 'd', 'b', 'a']);
  expect(listed[3].found).toEqual({ state: 'broken', text: '{"text":5}' });
});

test.each([
  ['stored', (design) => writeSaved(design, 0)],
  ['parked', async (design) => park(design)],
])('a %s design counts as saved until it is removed', async (_where, save) => {
  rememberOpen('a');
  await save(copy('a', 1));
  expect(await hasSaved()).toBe(true);
  await removeSaved('a');
  expect([await hasSaved(), await readSaved('a')]).toEqual([false, { state: 'none' }]);
});

test('each design has its own baseline', async () => {
  await saveBase('a', { text: 'text', since: 'then' });
  expect([await readBase('a'), await readBase('b')]).toEqual([{ text: 'text', since: 'then' }, undefined]);
});

test('a tab reopens its own design, and a new tab the one that was opened last', () => {
  const first = sessionStorage;
  rememberOpen('a');
  vi.stubGlobal('sessionStorage', new FakeStorage());
  expect(lastOpenId()).toBe('a');
  rememberOpen('b');
  vi.stubGlobal('sessionStorage', first);
  expect(lastOpenId()).toBe('a');
});

test('a design opens with its last view, and without storage with the first', () => {
  rememberView('a', 2);
  expect([lastView('a'), lastView('b')]).toEqual([2, 0]);
  vi.stubGlobal('sessionStorage', undefined);
  expect([lastView('a'), lastOpenId()]).toEqual([0, undefined]);
});

test('an aborted transaction is an error, and not a conflict', async () => {
  await writeSaved(copy('a', 1), 0);
  abortAfter('get');
  await expect(writeSaved(copy('a', 2), 0)).rejects.toMatchObject({ name: 'AbortError' });
});
