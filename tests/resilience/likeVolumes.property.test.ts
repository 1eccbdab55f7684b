import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { putElements } from '../../src/core/edits/edit.ts';
import { engine } from '../../src/engine/engine.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import { createPlainProber, createProber } from '../../src/engine/resilience/createProber.ts';
import { volumesOf } from '../../src/engine/resilience/volumes.ts';
import { hostOf, reportSubjectsOf } from '../../src/engine/resilience/subjects.ts';
import { withImplied } from '../../src/engine/resilience/withImplied.ts';
import { designNear } from '../arbitraries/nearDesign.ts';
import { change } from '../rules/designs.ts';
import { emptyBuilder } from '../support/builder.ts';
import { designOf } from '../support/designOf.ts';
import { threeReplicaDesign } from '../support/drbdVariants.ts';
import { fencingDesigns } from '../support/fencingDesigns.ts';
import { everyNth, sample, sampleRuns } from '../support/full.ts';
import { SHARED_VOLUME_DESIGNS } from '../support/sharedVolumeDesigns.ts';
import { smallerDesign } from '../support/smallerDesign.ts';
import { withMoreVolumes } from '../support/withMoreVolumes.ts';

const TEMPLATES = [
  'drbd-single-primary',
  'san',
  'glusterfs',
  'nas',
  'drbd-cross-link',
  'drbd-dual-primary',
  'drbd-tie-breaker',
  'drbd-two-sites',
];

const BASES = Object.entries({
  ...Object.fromEntries(TEMPLATES.map((id) => [id, () => designOf(id)])),
  unfenced: change('drbd-single-primary', {
    'cluster-kolab': { fencing: 'off' },
    'drbd-kolab': { fencing: 'dont-care' },
  }),
  threeReplicaDesign,
  ...fencingDesigns,
  ...SHARED_VOLUME_DESIGNS,
}).map(([name, make]) => [name, () => smallerDesign(make())] as const);

const groupsOf = (design) => withImplied(engine.simulate(design)).groups;
const classesOf = (design) => groupsOf(design).flatMap((group) => volumesOf(group).classes);
const sizesOf = (design) => classesOf(design).map(({ length }) => length);

/** A field that nothing reads makes each element unlike all others, so that every sequence is simulated in the whole group. */
function withoutLikeVolumes(design) {
  const entries = Object.entries(design.elements).map(([id, one], at) => [id, { ...(one as object), unlike: at }]);
  return { ...design, elements: Object.fromEntries(entries) };
}

function expectPlainReport(design, order: 1 | 2 | 3 = 2) {
  const plain = withoutLikeVolumes(design);
  expect(sizesOf(plain)).toEqual([]);
  expect(analyzeResilience(engine.simulate(design), order)).toEqual(analyzeResilience(engine.simulate(plain), order));
}

test.each(TEMPLATES.slice(0, 4))('the copies of the volume of %s are alike', (id) => {
  expect(new Set(sizesOf(withMoreVolumes(smallerDesign(designOf(id)), 4)))).toEqual(new Set([4]));
});

test.each(sample(BASES, everyNth(16)))('four volumes in %s give the report of the plain enumeration', (_name, make) => {
  expectPlainReport(withMoreVolumes(make(), 4));
});

test('so do random designs, in which all volumes have the same changes', async () => {
  const designs = designNear(BASES.map(([, make]) => make));
  await fc.assert(
    fc.property(designs, fc.integer({ min: 2, max: 4 }), (design, times) =>
      expectPlainReport(withMoreVolumes(design, times)),
    ),
    { numRuns: sampleRuns(60, 1) },
  );
});

test('so do random designs, in which some volumes differ', async () => {
  const designs = designNear(
    BASES.map(
      ([, make]) =>
        () =>
          withMoreVolumes(make(), 4),
    ),
  );
  await fc.assert(
    fc.property(designs, (design) => expectPlainReport(design)),
    { numRuns: sampleRuns(60, 1) },
  );
});

test.each(sample(BASES.slice(0, 4), (_one, at) => at === 3))(
  'so do three failures among five volumes in %s',
  (_name, make) => {
    expectPlainReport(withMoreVolumes(make(), 5), 3);
  },
);

test('no volume stands in for another where their number decides a fence race', () => {
  const design = smallerDesign(change('drbd-single-primary', { 'cluster-kolab': { priorityDelay: 15 } })());
  expect(sizesOf(withMoreVolumes(design, 3))).toEqual([]);
});

test('a failure after which the loads of the nodes decide is simulated with all volumes', () => {
  const build = emptyBuilder();
  const network = build.network('client', '10.0.0.0/24', 'client');
  const serverIds = [1, 2, 3, 4].map((at) => build.server(`n${at}`, { [network]: `10.0.0.${at}` }));
  const fenceIps = serverIds.map((_id, at) => `10.0.1.${at + 1}`);
  build.cluster({ clusterName: 'web', serverIds, ringNetworkIds: [network], fenceIps });
  // The location scores are 3, 1, 1 and 0, so the first two standbys are equal.
  build.patch({ [build.service('custom', '', serverIds)]: { preference: 3 } });
  const design = withMoreVolumes(putElements(engine.newDesign('Web'), build.elements), 4);
  const group = groupsOf(design).at(-1);
  const probe = createProber(group, (_before, after) => (subject) => hostOf(subject, after));
  const hostsAfter = (id) => reportSubjectsOf(group.paths).map(probe([id]));
  expect(sizesOf(design)).toEqual([4]);
  expect(new Set(hostsAfter(serverIds[0]))).toEqual(new Set(serverIds.slice(1, 3)));
  expectPlainReport(design);
});

test('the number and the size of the simulations do not grow with the number of like volumes', () => {
  const workFor = (times) => {
    const group = groupsOf(withMoreVolumes(smallerDesign(designOf('drbd-single-primary')), times)).at(-1);
    const ids = group.index.elements.filter(({ type }) => type === 'disk').map(({ id }) => id);
    const sizes = [];
    const probe = createProber(group, (before) => (sizes.push(before.index.elements.length), () => true));
    for (const first of ids) for (const second of ids) probe([first, second]);
    return sizes.toSorted((a, b) => a - b);
  };
  expect(workFor(8)).toEqual(workFor(4));
});

test('a component that is down already does not fail again', () => {
  const group = groupsOf(designOf('drbd-single-primary')).at(-1);
  const [subject] = reportSubjectsOf(group.paths);
  const [server] = subject.serverIds;
  const disk = group.index.elements.find((one) => one.purpose === 'os' && one.serverId === server);
  const probe = createPlainProber(group, (_before, after) => () => [...after.simulation.broken]);
  expect(probe([disk.id, server])(subject)).toEqual([disk.id]);
  expect(probe([server, disk.id])(subject)).toEqual([server, disk.id]);
});

test('services that a failure hits alike share its entry in the report', () => {
  const design = withMoreVolumes(smallerDesign(designOf('drbd-single-primary')), 6);
  const failures = analyzeResilience(engine.simulate(design), 1).services.flatMap((one) => one.failures);
  const distinct = new Set(failures.map((one) => JSON.stringify(one)));
  expect(distinct.size).toBeLessThan(failures.length / 2);
  expect(new Set(failures).size).toBe(distinct.size);
});
