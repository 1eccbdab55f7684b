import { expect, test } from 'vitest';
import { toPastTense } from './toPastTense.ts';

test.each([
  ['Remove bob from Cluster 1', 'Removed bob from Cluster 1.'],
  ['Add a server', 'Added a server.'],
  ['Map LUN 0 to bob', 'Mapped LUN 0 to bob.'],
  ['Set r0 to protocol C', 'Set r0 to protocol C.'],
  ['Remove alice from Mail and delete fence_alice', 'Removed alice from Mail and deleted fence_alice.'],
  ['Mount r0 on alice and bob', 'Mounted r0 on alice and bob.'],
  ['Frobnicate r0', 'Applied “Frobnicate r0”.'],
])('reports "%s" in the past tense', (label, toast) => {
  expect(toPastTense(label)).toBe(toast);
});
