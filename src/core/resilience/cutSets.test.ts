import { expect, test } from 'vitest';
import { runSteps } from '../steps.ts';
import { findCutSets } from './cutSets.ts';

/** Each service tells from the sequence of failures whether it is down. */
const modelOf = (...services) => {
  const statusesAfter = (sequence) => (at) => (services[at](sequence.join('')) ? 'unavailable' : 'available');
  return { componentIds: ['a', 'b', 'c'], statuses: services.map((_, at) => statusesAfter([])(at)), statusesAfter };
};

test('a cut set is minimal, and has the order of failures that takes the service down', () => {
  const model = modelOf(
    (state) => /a|cb/.test(state),
    (state) => state.length === 3,
    () => true,
  );
  const cutSet = (ids, dependsOnOrder) => ({ elementIds: ids.split(''), status: 'unavailable', dependsOnOrder });
  expect(runSteps(findCutSets(model, 3))).toEqual([
    [cutSet('a', false), cutSet('cb', true)],
    [cutSet('abc', false)],
    [],
  ]);
});

test('the search pauses after each set, and reports the share of the 3 + 3² sequences', () => {
  const progress = [];
  const steps = findCutSets(
    modelOf(() => false),
    2,
    (done) => progress.push(done),
  );
  expect([...steps]).toHaveLength(6);
  expect(progress).toEqual([1, 2, 3, 5, 7, 9].map((done) => done / 12));
});

test('no sequence is simulated for a set that contains a cut set of every service', () => {
  const model = modelOf((state) => state.includes('a'));
  const reached = new Set();
  const statusesAfter = (sequence) => (reached.add(sequence.join('')), model.statusesAfter(sequence));
  runSteps(findCutSets({ ...model, statusesAfter }, 3));
  expect([...reached]).toEqual(['a', 'b', 'c', 'bc', 'cb']);
});
