import { expect, test } from 'vitest';
import { lineHashes } from './printSarif.ts';

test('the hashes are those that the upload-sarif action of GitHub computes', () => {
  expect(lineHashes('', new Set([1])).get(1)).toBe('c129715d7a2bc9a3:1');
  expect([...lineHashes('a\r\nb\rc\n\td', new Set([1, 4])).values()]).toEqual([
    '271789c17abda88f:1',
    'a23a3dc5e078b07b:1',
  ]);
});

test('equal lines are numbered, and a line that does not exist has no hash', () => {
  const hashes = lineHashes(`${'x'.repeat(120)}\n`.repeat(3), new Set([1, 3, 9]));
  expect([...hashes.keys()]).toEqual([1, 3]);
  expect(hashes.get(3)).toBe(hashes.get(1)?.replace(':1', ':3'));
});
