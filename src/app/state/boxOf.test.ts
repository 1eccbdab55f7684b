import { expect, test } from 'vitest';
import { engine } from '../../engine/engine.ts';
import { boxOf, proxiesFor } from './boxOf.ts';

const design = engine.fromTemplate('drbd-single-primary') ?? engine.newDesign('no template');

test.each([
  ['a server', 'server-alice', 'server-alice'],
  ['an address, which is written in its server', 'address-alice-ring', 'server-alice'],
  ['a resource, which is the pill of a line', 'drbd-kolab', 'drbd-kolab'],
  ['a filesystem on a volume of that resource', 'filesystem-drbd-kolab-volume-0', 'drbd-kolab'],
  ['something that is not there', 'disk-nowhere', undefined],
])('%s', (_what, id, expected) => {
  expect(boxOf(design, id)).toBe(expected);
});

test('only what has no box of its own needs a stand-in', () => {
  expect([...proxiesFor(design, ['server-bob', 'address-alice-ring'])]).toEqual(['server-alice']);
  expect([...proxiesFor(design, ['server-alice', 'address-alice-ring'])]).toEqual([]);
  expect([...proxiesFor(design, Object.keys(design.elements))]).toEqual([]);
});

test('a replica whose disk has gone is marked at its server', () => {
  const replica = Object.values(design.elements).find(
    ({ type, name }) => type === 'drbd-replica' && /alice/.test(name),
  );
  const bare = engine.remove(design, ['disk-alice-kolab']);
  expect(boxOf(design, replica?.id ?? '')).toBe('drbd-kolab');
  expect(boxOf(bare, replica?.id ?? '')).toBe('server-alice');
});
