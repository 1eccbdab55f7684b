import { expect, test, vi } from 'vitest';
import { designOfPairs } from '../../bench/designs.ts';
import { putElements } from '../../src/core/edits/edit.ts';
import { engine } from '../../src/engine/engine.ts';
import { Disk } from '../../src/kinds/common/index.ts';
import { generateSide } from '../../src/plan/changeContext.ts';
import { hostProblems } from '../../src/plan/verify/hostProblems.ts';
import { planOf, reloaded } from './planning.ts';

vi.mock('../../src/plan/changeContext.ts', { spy: true });
vi.mock('../../src/plan/verify/hostProblems.ts', { spy: true });

function workToGrowDisks(servers: number): { readonly steps: number; readonly calls: readonly number[] } {
  const current = reloaded(designOfPairs(servers));
  const disks = engine.analyze(current).index.all(Disk);
  const target = putElements(
    current,
    disks.map((disk) => ({ ...disk, size: 2 * disk.size })),
  );
  vi.clearAllMocks();
  const { steps } = planOf(current, target);
  return { steps: steps.length, calls: [generateSide, hostProblems].map((one) => vi.mocked(one).mock.calls.length) };
}

test('more disks to grow need more steps, but no more passes over all hosts', () => {
  const [small, large] = [workToGrowDisks(2), workToGrowDisks(20)];
  expect(large.steps).toBeGreaterThan(5 * small.steps);
  expect(large.calls).toEqual(small.calls);
});
