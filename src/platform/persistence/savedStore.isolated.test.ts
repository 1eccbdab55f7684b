import 'fake-indexeddb/auto';
import { beforeEach, expect, test, vi } from 'vitest';
import { abortAfter } from '#tests/support/abortAfter.ts';
import { fakeStorage } from '#tests/support/fakeStorage.ts';
import { savedDatabase, TABLES } from './database.ts';
import { lastOpenId, lastView, rememberOpen, rememberView } from './lastOpen.ts';
import { allParked, park } from './parked.ts';
import {
  changeSaved,
  hasSaved,
  listOvertaken,
  listSaved,
  readBase,
  readSaved,
  removeSaved,
  saveBase,
  writeSaved,
} from './savedStore.ts';

const copy = (id, at, revision = 1) => ({ id, title: '', text: `text ${at}`, at, revision });

beforeEach(async () => {
  vi.stubGlobal('localStorage', fakeStorage());
  vi.stubGlobal('sessionStorage', fakeStorage());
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

const edit = (page, serial, at = 1, revision = 1) => ({
  ...copy('a', at, revision),
  text: `${page} ${serial}`,
  stamp: { page, serial },
});

test.each([
  ['an earlier edit', edit('one', 4, 900), []],
  ['a later edit, although the clock was set back', edit('one', 6, 100), [edit('one', 6, 100)]],
  ['the edit of another page', edit('two', 1), [edit('two', 1)]],
])('a write removes only the parked copy that it replaces: %s', async (_what, parked, left) => {
  park(parked);
  await writeSaved(edit('one', 5, 500), 0);
  expect(allParked('a')).toEqual(left);
});

test('a parked edit follows the earlier edits of its page, and is overtaken by those of another', async () => {
  await writeSaved(edit('one', 1), 0);
  await writeSaved(edit('one', 2), 1);
  park(edit('one', 3));
  park(edit('two', 9, 1, 2));
  expect(await readSaved('a')).toMatchObject({ design: { text: 'one 3', revision: 2 }, isParked: true });
  expect(await listOvertaken()).toEqual([edit('two', 9, 1, 2)]);
});

test('a change starts again from what another tab has written in between', async () => {
  await writeSaved(copy('a', 1), 0);
  await Promise.all(['x', 'y'].map((end) => changeSaved('a', ({ text }) => ({ title: '', text: text + end, at: 2 }))));
  expect((await readSaved('a')).design.text).toBe('text 1xy');
});

test.each([200, 50])('a copy from %i that does not fit removes the one parked before it at 100', (at) => {
  park(copy('a', 100));
  localStorage.setItem = () => {
    throw new DOMException('There is no room.', 'QuotaExceededError');
  };
  park(copy('a', at));
  expect(allParked('a')).toEqual([]);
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
  expect(listed[3]).toEqual({ id: 'a', title: '', text: '{"text":5}', revision: 0, at: 0 });
});

test.each([
  ['stored', (design) => writeSaved(design, 0)],
  ['parked', async (design) => park(design)],
])('a %s design counts as saved until it is removed', async (_where, save) => {
  rememberOpen('a');
  await save(copy('a', 1));
  expect(await hasSaved()).toBe(true);
  await removeSaved(copy('a', 1));
  expect([await hasSaved(), await readSaved('a')]).toEqual([false, { state: 'none' }]);
});

test('each design has its own baseline', async () => {
  await saveBase('a', { text: 'text', since: 'then' });
  expect([await readBase('a'), await readBase('b')]).toEqual([{ text: 'text', since: 'then' }, undefined]);
});

test('a tab reopens its own design, and a new tab the one that was opened last', () => {
  const first = sessionStorage;
  rememberOpen('a');
  vi.stubGlobal('sessionStorage', fakeStorage());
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
