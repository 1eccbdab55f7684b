import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isOutage, worstOf } from '../../src/core/resilience/serviceStatus.ts';
import { eventOfComponent, isolationId } from '../../src/core/simulation/isolations.ts';
import { engine } from '../../src/engine/engine.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import { isolationsOf } from '../../src/engine/resilience/isolationsOf.ts';
import { statusOf } from '../../src/engine/resilience/serviceStatus.ts';
import { reportSubjectsOf } from '../../src/engine/resilience/subjects.ts';
import { isOfImpliedSite, withImplied } from '../../src/engine/resilience/withImplied.ts';
import { designNear } from '../arbitraries/nearDesign.ts';
import { change } from '../rules/designs.ts';
import { designOf } from '../support/designOf.ts';
import { threeReplicaDesign } from '../support/drbdVariants.ts';
import { isFull, sampleRuns } from '../support/full.ts';
import { smallerDesign } from '../support/smallerDesign.ts';

const unfenced = change('drbd-single-primary', {
  'cluster-kolab': { fencing: 'off' },
  'drbd-kolab': { fencing: 'dont-care' },
});

const describeCutSet = ({ elementIds, status, dependsOnOrder }) =>
  `${elementIds.toSorted().join(' ')}: ${status}${dependsOnOrder ? ', depending on the order' : ''}`;

/** Simulates every sequence of distinct failures as a scenario of the whole design, and keeps the minimal sets. */
function bruteForce(design, order) {
  const healthy = withImplied(engine.analyze(design));
  const ids = [
    ...healthy.index.elements.filter(({ type }) => engine.catalog.get(type).canFail).map(({ id }) => id),
    ...new Set(healthy.groups.flatMap(({ paths }) => isolationsOf(paths).map(isolationId))),
  ].filter((id) => !isOfImpliedSite(id));
  const subjects = healthy.groups.flatMap(({ paths }) => reportSubjectsOf(paths));
  const outcomes = new Map();
  const visit = (sequence) => {
    const analysis = healthy.replay(sequence.map(eventOfComponent));
    const key = sequence.toSorted().join(' ');
    outcomes.set(
      key,
      subjects.map((subject, at) => [
        statusOf(subject, analysis.groupOf(subject.element.id)),
        ...(outcomes.get(key)?.[at] ?? []),
      ]),
    );
    if (sequence.length < order) for (const id of ids) if (!sequence.includes(id)) visit([...sequence, id]);
  };
  visit([]);
  return subjects.map((_, at) => {
    if (isOutage(worstOf(outcomes.get('')[at]))) return [];
    const cuts = [...outcomes].filter(([, statuses]) => isOutage(worstOf(statuses[at]))).map(([key]) => key.split(' '));
    const minimal = cuts.filter(
      (set) => !cuts.some((other) => other.length < set.length && other.every((id) => set.includes(id))),
    );
    return minimal
      .map((elementIds) => {
        const statuses = outcomes.get(elementIds.join(' '))[at];
        return describeCutSet({ elementIds, status: worstOf(statuses), dependsOnOrder: new Set(statuses).size > 1 });
      })
      .sort();
  });
}

function search(design, order) {
  return analyzeResilience(engine.analyze(design), order).services.map(({ scenarios }) =>
    scenarios.map(describeCutSet).sort(),
  );
}

test('the pruned search finds the cut sets of brute force', async () => {
  const small = [
    'drbd-single-primary',
    'drbd-dual-primary',
    'drbd-tie-breaker',
    'drbd-two-sites',
    'nas',
    'san',
    'glusterfs',
  ].map((id) => () => smallerDesign(designOf(id)));
  await fc.assert(
    fc.property(designNear([() => smallerDesign(unfenced()), ...small]), (design) => {
      expect(search(design, 2)).toEqual(bruteForce(design, 2));
    }),
    { numRuns: sampleRuns(40, 1) },
  );
});

test('the same holds for three failures', () => {
  const three = smallerDesign(change(threeReplicaDesign, { 'network-ring': null, 'network-client': null })());
  // The time grows with the cube of the number of components.
  const extras = Object.values(three.elements).filter(
    ({ type, purpose }) => type === 'fence-device' || purpose === 'os',
  );
  const design = isFull
    ? three
    : engine.remove(
        three,
        extras.map(({ id }) => id),
      );
  const expected = bruteForce(design, 3);
  expect(expected.flat()).toContainEqual(expect.stringMatching(/^\S+ \S+ \S+: /));
  expect(search(design, 3)).toEqual(expected);
  for (const larger of isFull ? [unfenced(), designOf('nas'), designOf('drbd-dual-primary')] : [])
    expect(search(larger, 3)).toEqual(bruteForce(larger, 3));
});
