import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { solveFaultTree, truncationBound } from './faultTree.ts';

const IDS = ['a', 'b', 'c', 'd', 'e', 'f', 'g'];
const probabilities = fc.array(fc.double({ min: 0, max: 1, noNaN: true }), {
  minLength: IDS.length,
  maxLength: IDS.length,
});

/** Sums the probabilities of all combinations of failures that meet a condition. */
function enumerate(down, holds) {
  let sum = 0;
  for (let bits = 0; bits < 2 ** IDS.length; bits += 1) {
    const failed = IDS.filter((_, at) => bits & (1 << at));
    if (holds(failed))
      sum += IDS.reduce((product, id, at) => product * (failed.includes(id) ? down[at] : 1 - down[at]), 1);
  }
  return sum;
}

test('probability and importance equal those from enumeration', async () => {
  await fc.assert(
    fc.property(fc.array(fc.subarray(IDS, { minLength: 1, maxLength: 3 })), probabilities, (cutSets, down) => {
      const isDown = (failed) => cutSets.some((set) => set.every((id) => failed.includes(id)));
      const tree = solveFaultTree(cutSets, (id) => down[IDS.indexOf(id)]);
      expect(tree.probability).toBeCloseTo(enumerate(down, isDown), 12);
      expect(tree.importanceOf('a')).toBeCloseTo(
        enumerate(down.with(0, 1), isDown) - enumerate(down.with(0, 0), isDown),
        12,
      );
    }),
  );
});

test('the truncation bound is the probability of more failures than the order', async () => {
  await fc.assert(
    fc.property(probabilities, fc.integer({ min: 1, max: 3 }), (down, order) => {
      expect(truncationBound(down, order)).toBeCloseTo(
        enumerate(down, (failed) => failed.length > order),
        12,
      );
    }),
  );
});
