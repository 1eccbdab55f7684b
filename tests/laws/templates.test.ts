import { expect, test } from 'vitest';
import { designOf } from '../support/designOf.ts';
import { everyNth, sample } from '../support/full.ts';
import { violationsOf } from './laws.ts';
import { allReductions } from './lessIsNotBetter.law.ts';
import { spreadTemplates } from './spreadTemplates.ts';

test.each(sample(spreadTemplates, everyNth(13, 2)))('the laws hold for %s', (_, make) => {
  expect(violationsOf(make())).toEqual([]);
});

test('nothing that is taken from a pair improves it', () => {
  expect(allReductions(designOf('postgresql-drbd'))).toEqual([]);
});
