import { expect, test } from 'vitest';
import { runSteps } from '../steps.ts';
import { findCutSets } from './cutSets.ts';

/** The state is the sequence of failures so far. Each service tells from it whether it is down. */
const modelOf = (...services) => ({
  start: '',
  componentIds: ['a', 'b', 'c'],
  serviceCount: services.length,
  fail: (state, id) => state + id,
  isDown: (state, id) => state.includes(id),
  statusOf: (state, at) => (services[at](state) ? 'unavailable' : 'available'),
});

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

test('a component that is down already does not fail again', () => {
  const model = { ...modelOf((state) => state === 'ab'), isDown: (state, id) => state === 'a' && id === 'b' };
  expect(runSteps(findCutSets(model, 2))).toEqual([[]]);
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
  const fail = (state, id) => (reached.add(state + id), state + id);
  runSteps(findCutSets({ ...model, fail }, 3));
  expect([...reached]).toEqual(['a', 'b', 'c', 'bc', 'cb']);
});
