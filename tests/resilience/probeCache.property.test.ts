import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { componentsOf } from '../../src/engine/resilience/components.ts';
import { isolationsOf } from '../../src/engine/resilience/isolationsOf.ts';
import { productionExamples } from '../../src/templates/production/index.ts';
import { nearDesign } from '../arbitraries/nearDesign.ts';
import { designOf } from '../support/designOf.ts';
import { everyNth, sample, sampleRuns } from '../support/full.ts';

/** Sequences of failures, as positions in the list of components. They share one cache. */
const sequences = fc.array(fc.array(fc.nat(), { minLength: 1, maxLength: 4 }), { minLength: 40, maxLength: 40 });

function expectSameStates(design: Design, all: readonly (readonly number[])[]): void {
  for (const group of engine.analyze(design).groups) {
    const components = [
      ...componentsOf(group).map(({ id }) => id),
      ...isolationsOf(group.paths).map((one) => ({ type: 'isolate', ...one }) as const),
    ];
    const start = group.withProbeCache();
    for (const sequence of all) {
      let [plain, cached] = [group, start];
      for (const [at, cause] of sequence.flatMap((pick) => components[pick % components.length] ?? []).entries()) {
        [plain, cached] = [plain.probe(cause, at), cached.probe(cause, at)];
        expect(cached.simulation).toEqual(plain.simulation);
      }
    }
  }
}

test('the cache changes no state of a generated design', async () => {
  await fc.assert(fc.property(nearDesign, sequences, expectSameStates), { numRuns: sampleRuns(100, 3) });
});

test.each(sample(productionExamples, everyNth(2, 1)).map(({ id }) => id))(
  'the cache changes no state of %s',
  async (id) => {
    await fc.assert(fc.property(fc.constant(designOf(id)), sequences, expectSameStates), {
      numRuns: sampleRuns(10, 1),
    });
  },
);
