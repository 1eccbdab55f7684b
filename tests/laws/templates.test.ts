import { expect, test } from 'vitest';
import { everyNth, sample } from '../support/full.ts';
import { violationsOf } from './laws.ts';
import { allReductions } from './lessIsNotBetter.law.ts';
import { spreadTemplates } from './spreadTemplates.ts';

test.each(sample(spreadTemplates, everyNth(13, 2)))('the laws hold for %s', (_, make) => {
  expect(violationsOf(make())).toEqual([]);
});

test.each(sample(spreadTemplates, ([name]) => name === 'postgresql-drbd'))(
  'the laws hold for every removal from %s',
  (_, make) => {
    expect(allReductions(make())).toEqual([]);
  },
);
