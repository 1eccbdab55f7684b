import { expect, test } from 'vitest';
import { handleOfDrop } from './fileHandles.ts';

test('a dropped file has no handle where the File System API is missing, as on a page without TLS', async () => {
  expect(await handleOfDrop({})).toBeUndefined();
});
