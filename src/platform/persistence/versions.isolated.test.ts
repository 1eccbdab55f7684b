import 'fake-indexeddb/auto';
import { expect, test } from 'vitest';
import { addVersion, IMPORTED_LABEL, listVersions } from './versions.ts';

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
