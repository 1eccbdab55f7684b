import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { findJsonError } from './jsonError.ts';

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

test('property: valid JSON has no error', async () => {
  await fc.assert(
    fc.property(fc.json(), (text) => {
      expect(findJsonError(text)).toBeUndefined();
    }),
  );
});

test('property: it agrees with the engine on every damaged text', async () => {
  await fc.assert(
    fc.property(
      fc.json(),
      fc.nat(),
      fc.constantFrom('', '"', '}', ',', ':', 'x', '\\', '\u0001'),
      (text, seed, noise) => {
        const at = seed % (text.length + 1);
        const damaged = text.slice(0, at) + noise + text.slice(at + 1);
        const error = findJsonError(damaged);
        // Damage can also make two keys equal, which the engine does not notice.
        fc.pre(error?.kind !== 'duplicate-key');
        expect(error === undefined).toBe(isJson(damaged));
      },
    ),
    { numRuns: 2_000 },
  );
});

test('property: every proper prefix of an object is reported as truncated', async () => {
  await fc.assert(
    fc.property(fc.dictionary(fc.string(), fc.jsonValue()), fc.nat(), (value, seed) => {
      const text = JSON.stringify(value);
      const error = findJsonError(text.slice(0, seed % text.length));
      expect(error?.cut).toBe(true);
    }),
  );
});
