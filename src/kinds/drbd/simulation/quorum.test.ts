import { expect, test } from 'vitest';
import { threeReplicaDesign, tieBreakerDesign } from '#tests/support/drbdVariants.ts';
import { reactorTieBreakerDesign } from '#tests/support/reactorDesigns.ts';
import { patchElement } from '#core/edits/edit.ts';
import type { ScenarioEvent } from '#core/model/simulationState.ts';
import { engine } from '#engine/engine.ts';
import { Resource } from '../model/elements.ts';
import { resourceFacts } from './facts.ts';
import { primariesOf } from './primaries.ts';

/** Which of alice, bob and charlie have DRBD quorum after some of them lost the replication network. */
function quorate(fields: Record<string, unknown>, ...cutOff: readonly string[]): string {
  const design = patchElement(threeReplicaDesign(), 'drbd-r0', { fencing: 'dont-care', ...fields });
  const events = cutOff.map((host): ScenarioEvent => ({ type: 'fail', elementId: `address-${host}-replication` }));
  const { simulation } = engine.analyze(design, events);
  const replicas = Object.entries(resourceFacts(simulation, 'drbd-r0')?.replicas ?? {});
  return replicas.flatMap(([id, facts]) => (facts.quorate ? [id.replace('server-', '')] : [])).join(' ');
}

test.each<[string, Record<string, unknown>, readonly string[], string]>([
  ['the majority', { quorum: 'majority' }, ['charlie'], 'alice bob'],
  ['a number that is not told is the majority', { quorum: 'number' }, ['charlie'], 'alice bob'],
  ['two', { quorum: 'number', quorumNumber: 2 }, ['bob', 'charlie'], ''],
  ['one, which everybody has alone', { quorum: 'number', quorumNumber: 1 }, ['bob', 'charlie'], 'alice bob charlie'],
  ['three', { quorum: 'number', quorumNumber: 3 }, ['charlie'], ''],
  ['three copies', { quorum: 'majority', minimumRedundancy: 3 }, ['charlie'], ''],
  ['two copies', { quorum: 'majority', minimumRedundancy: 2 }, ['charlie'], 'alice bob'],
  [
    'a number that DRBD 8.4 ignores',
    { generation: '8.4', quorum: 'number', quorumNumber: 3 },
    ['charlie'],
    'alice bob charlie',
  ],
])('quorum of three by %s', (_, fields, cutOff, expected) => {
  expect(quorate(fields, ...cutOff)).toBe(expected);
});

test.each([
  ['resource-and-stonith', 'address-alice-replication', 'server-alice'],
  ['resource-and-stonith', 'network-replication', 'server-alice'],
  ['dont-care', 'address-alice-replication', 'server-bob'],
  ['dont-care', 'network-replication', undefined],
])('with the fencing policy %s and without %s, the primary is %s', (fencing, elementId, primary) => {
  for (const design of [tieBreakerDesign(fencing), patchElement(threeReplicaDesign(), 'drbd-r0', { fencing })]) {
    const { index, simulation } = engine.analyze(design, [{ type: 'fail', elementId }]);
    expect(simulation.failed.has(elementId)).toBe(true);
    expect(primariesOf(index.all(Resource)[0], simulation)[0]).toBe(primary);
  }
});

test('without Pacemaker, a fence handler does not keep a cut-off primary in its role', () => {
  const design = patchElement(reactorTieBreakerDesign(), 'drbd-r0', { fencing: 'resource-only' });
  const { index, simulation } = engine.analyze(design, [{ type: 'fail', elementId: 'network-replication' }]);
  expect(simulation.failed.has('network-replication')).toBe(true);
  expect(primariesOf(index.all(Resource)[0], simulation)).toEqual([]);
});

test.each([
  ['suspend-io', 'network-replication', ['Writes wait']],
  ['io-error', 'network-replication', ['Writes fail']],
  ['io-error', 'address-alice-replication', ['Writes fail']],
  ['io-error', 'address-bob-replication', []],
])('with %s and without %s, the log says of the wait for the handler: %j', (onNoQuorum, elementId, expected) => {
  const design = patchElement(tieBreakerDesign(), 'drbd-r0', { onNoQuorum });
  const { simulation } = engine.analyze(design, [{ type: 'fail', elementId }]);
  const told = simulation.steps.filter(({ text }) => text.startsWith('alice has no DRBD quorum for r0 until'));
  expect(told.map(({ why }) => /^Writes \w+/.exec(why)?.[0])).toEqual(expected);
});
