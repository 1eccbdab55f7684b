import { expect, test } from 'vitest';
import { z } from '../schema.ts';
import { fieldShape } from './fieldShape.ts';
import { optionList, optionProblems, optionsByName } from './optionList.ts';

test('the inspector edits an option list as rows, with the added columns first', () => {
  const shape = fieldShape(optionList({ section: z.enum(['net', 'disk']) }));
  expect(shape?.kind === 'rows' && Object.keys(shape.columns)).toEqual(['section', 'name', 'value']);
});

test.each([
  [{ name: '', value: '1' }, 'Row 1 has no name.'],
  [{ name: 'a; b', value: '1' }, '"a; b" is not a valid name'],
  [{ name: 'a', value: '1\nb' }, 'line break'],
])('reports %j', (option, problem) => {
  expect(optionProblems([option])).toEqual([expect.stringContaining(problem)]);
});

test('a name may be repeated only in another scope', () => {
  const options = ['net', 'disk'].map((section) => ({ section, name: 'timeout', value: '1' }));
  expect(optionProblems(options)).toEqual(['"timeout" is set more than once.']);
  expect(optionProblems(options, ({ section }) => section)).toEqual([]);
});

test('optionsByName leaves out invalid names', () => {
  const options = ['cluster.quorum-type', 'a b'].map((name) => ({ name, value: 'x' }));
  expect(optionsByName(options)).toEqual({ 'cluster.quorum-type': 'x' });
});
