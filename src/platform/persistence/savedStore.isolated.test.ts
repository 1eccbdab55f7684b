import 'fake-indexeddb/auto';
import { expect, test, vi } from 'vitest';
import { park } from './parked.ts';
import { readSaved, writeSaved } from './savedStore.ts';

const items = new Map();
vi.stubGlobal('localStorage', { getItem: (key) => items.get(key), setItem: (key, text) => items.set(key, text) });

test.each([
  ['parked', { revision: 2, at: 100 }],
  ['stored', { revision: 1, at: 900 }],
])('the %s copy wins by its revision, although the clock was set back', async (id, parked) => {
  await writeSaved({ id, title: '', text: 'stored', at: 500 }, 0);
  park({ id, title: '', text: 'parked', ...parked });
  expect(await readSaved(id)).toMatchObject({ design: { text: id } });
});
