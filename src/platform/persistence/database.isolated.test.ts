import 'fake-indexeddb/auto';
import { forceCloseDatabase, IDBFactory } from 'fake-indexeddb';
import { openDB, unwrap } from 'idb';
import { expect, test, vi } from 'vitest';

/** A page in a browser without a database. */
async function newPage() {
  vi.resetModules();
  vi.stubGlobal('indexedDB', new IDBFactory());
  return (await import('./database.ts')).savedDatabase;
}

const openFirstVersion = () =>
  openDB('quorate', 1, { upgrade: (database) => void database.createObjectStore('designs') });

test('the design and the baseline of the first database version move to one id', async () => {
  const savedDatabase = await newPage();
  const first = await openFirstVersion();
  await first.put('designs', { text: 'design', revision: 3 }, 'current');
  await first.put('designs', { text: 'base', since: 'then' }, 'base');
  first.close();
  const database = await savedDatabase();
  const [id] = await database.getAllKeys('kept');
  expect(await database.get('kept', id)).toEqual({ id, title: '', text: 'design', revision: 3, at: 0 });
  expect(await database.get('bases', id)).toEqual({ text: 'base', since: 'then' });
  expect([...database.objectStoreNames]).toEqual(['bases', 'kept', 'versions']);
});

test('a page of the first version blocks the database until it closes, and leaves nothing if it had no design', async () => {
  const savedDatabase = await newPage();
  const first = await openFirstVersion();
  await first.put('designs', null, 'base');
  await expect(savedDatabase()).rejects.toThrow('older version');
  first.close();
  const database = await savedDatabase();
  expect([await database.count('kept'), await database.count('bases')]).toEqual([0, 0]);
});

test('a newer page can upgrade the database, which this one then cannot open', async () => {
  const savedDatabase = await newPage();
  await savedDatabase();
  await openDB('quorate', 3);
  await expect(savedDatabase()).rejects.toMatchObject({ name: 'VersionError' });
});

test('a connection that the browser has closed is opened again', async () => {
  const savedDatabase = await newPage();
  const database = await savedDatabase();
  const closed = new Promise((resolve) => database.addEventListener('close', resolve));
  forceCloseDatabase(unwrap(database));
  await closed;
  expect(await (await savedDatabase()).count('kept')).toBe(0);
});
