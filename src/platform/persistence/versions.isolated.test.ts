import 'fake-indexeddb/auto';
import { expect, test } from 'vitest';
import { abortAfter } from '#tests/support/abortAfter.ts';
import { savedDatabase, TABLES } from './database.ts';
import { readBase, saveBase, writeSaved } from './savedStore.ts';
import { addVersion, dropOrphans, IMPORTED_LABEL, listVersions, mergeVersions, nameVersion } from './versions.ts';

const add = (id, at, label = 'Edit', text = `text ${at}`) => addVersion(id, { text, at, label }, 10);
const timesOf = async (id) => (await listVersions(id)).map(({ at }) => at);

test('thirty versions are kept, and the imported one expires only after a later import', async () => {
  await add('a', 1, IMPORTED_LABEL);
  for (let at = 100; at <= 3_500; at += 100) await add('a', at);
  expect((await timesOf('a')).slice(28)).toEqual([700, 1]);
  await add('a', 3_501, IMPORTED_LABEL);
  expect((await timesOf('a')).slice(28)).toEqual([800, 700]);
});

test('a version that is too early or unchanged is not added, and each design has its own', async () => {
  await add('b', 100);
  await add('b', 109);
  await add('b', 200, 'Edit', 'text 100');
  await add('c', 101);
  expect([await timesOf('b'), await timesOf('c')]).toEqual([[100], [101]]);
});

test('versions are still saved, at the usual intervals, after the clock was set back', async () => {
  await add('e', 5_000);
  for (const at of [100, 105, 110]) await add('e', at);
  expect(await timesOf('e')).toEqual([5_000, 110, 100]);
  for (let at = 5_100; at <= 8_000; at += 100) await add('e', at);
  await add('e', 200);
  expect((await timesOf('e')).slice(28)).toEqual([5_200, 200]);
});

test('an import relabels only the import before it', async () => {
  await add('d', 0, IMPORTED_LABEL);
  await add('d', 10);
  await add('d', 11, IMPORTED_LABEL);
  expect((await listVersions('d')).map(({ label }) => label)).toEqual([IMPORTED_LABEL, 'Edit', 'Earlier import']);
});

test('only the versions and baselines of deleted designs are dropped', async () => {
  await writeSaved({ id: 'kept', title: '', text: '', at: 1 }, 0);
  const base = { text: '', since: '' };
  for (const id of ['kept', 'deleted']) await Promise.all([add(id, 1), saveBase(id, base)]);
  await (await savedDatabase()).put(TABLES.versions, 'damaged', ['kept', 2]);
  await dropOrphans();
  expect([await timesOf('kept'), await readBase('kept')]).toEqual([[1], base]);
  expect([await timesOf('deleted'), await readBase('deleted')]).toEqual([[], undefined]);
});

test('a version whose transaction is aborted is reported as not saved', async () => {
  abortAfter('put');
  await expect(add('f', 1)).rejects.toMatchObject({ name: 'AbortError' });
  expect(await timesOf('f')).toEqual([]);
});

test('an aborted removal of orphans is reported', async () => {
  await dropOrphans();
  await add('g', 1);
  abortAfter('delete');
  await expect(dropOrphans()).rejects.toMatchObject({ name: 'AbortError' });
  expect(await timesOf('g')).toEqual([1]);
});

test('several versions too many are cut to thirty at once', async () => {
  const database = await savedDatabase();
  for (let at = 1; at <= 32; at += 1) await database.put(TABLES.versions, { text: '', at, label: 'Edit' }, ['h', at]);
  await add('h', 100);
  expect((await timesOf('h')).slice(28)).toEqual([5, 4]);
});

test('a named version neither expires nor counts toward the thirty, until its name is removed', async () => {
  await add('i', 1);
  const [first] = await listVersions('i');
  await nameVersion('i', first, 'Deployed');
  for (let at = 100; at <= 3_500; at += 100) await add('i', at);
  expect((await listVersions('i')).slice(29)).toMatchObject([{ at: 600 }, { ...first, name: 'Deployed' }]);
  await nameVersion('i', first, '');
  await add('i', 3_600);
  expect((await timesOf('i')).slice(29)).toEqual([700]);
});

test('a version of the same millisecond overwrites no other, and is added once', async () => {
  const named = { text: 'named', at: 5, label: 'Edit', name: 'Deployed' };
  const other = { text: 'other', at: 5, label: 'Edit' };
  for (const _ of ['first', 'again']) {
    await mergeVersions('j', [named]);
    await addVersion('j', other, 0);
  }
  expect(await listVersions('j')).toEqual([{ ...other, at: 6 }, named]);
});
