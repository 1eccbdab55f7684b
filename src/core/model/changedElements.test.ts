import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { changedElements, withElements } from './changedElements.ts';
import { emptyDesign } from './design.ts';

const id = fc.constantFrom('a', 'b', 'c', 'constructor');
const edit = fc.record({
  back: fc.nat(3),
  put: fc.array(id, { maxLength: 2 }),
  deleted: fc.array(id, { maxLength: 1 }),
});

test('the recorded edits give the same difference as a full comparison, on any branch of a long history', async () => {
  await fc.assert(
    fc.property(fc.array(edit, { maxLength: 700, size: 'max' }), fc.nat(), (edits, pick) => {
      const versions = [emptyDesign('', {})];
      for (const { back, put, deleted } of edits) {
        const elements = put.map((one) => ({ id: one, type: 'thing', name: '', order: versions.length }));
        versions.push(withElements(versions.at(back === 3 ? -2 : -1) ?? versions[0]!, elements, deleted));
      }
      for (const { elements: before } of [versions[pick % versions.length]!, ...versions.slice(-3)]) {
        const after = versions.at(-1)!.elements;
        const { removed, added } = changedElements(before, after);
        expect(new Set(removed)).toEqual(new Set(Object.values(before).filter((one) => after[one.id] !== one)));
        expect(new Set(added)).toEqual(new Set(Object.values(after).filter((one) => before[one.id] !== one)));
      }
    }),
    { numRuns: 50 },
  );
});
