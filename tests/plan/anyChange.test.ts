import { expect, test } from 'vitest';
import { faultOf } from './faultOf.ts';
import { storageEdits } from './newStorage.ts';
import { outcomeOf, sampledEdits, sampledPairs, SWEPT_DESIGNS } from './schemaEdits.ts';
import { everyNth, sample, sampleRuns } from '../support/full.ts';

test.each(sample(Object.keys(SWEPT_DESIGNS), everyNth(4)))(
  'the plan for an edit of %s passes the verifier, has a step for a changed file, destroys no data, relies on no untested step and names no placeholder',
  (name) => {
    const design = SWEPT_DESIGNS[name]();
    const edits = [
      ...sampledEdits(design, sampleRuns(60, 1)),
      ...sampledPairs(design, sampleRuns(20, 1)),
      ...sample(storageEdits(design), everyNth(9)),
    ];
    const faults = edits.flatMap(({ what, make }) => {
      const target = make();
      const fault = faultOf(design, target, outcomeOf(design, target));
      return fault === undefined ? [] : `${what}: ${fault}`;
    });
    expect(faults).toEqual([]);
  },
);
