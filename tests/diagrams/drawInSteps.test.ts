import { expect, test, vi } from 'vitest';
import { layoutThumbnail } from '../../src/app/features/saved-designs/layoutThumbnail.ts';
import { runSteps } from '../../src/core/steps.ts';
import { startInSteps } from '../../src/engine/analysis.ts';
import { createEngine } from '../../src/engine/createEngine.ts';
import { engine } from '../../src/engine/engine.ts';
import { designOfPairs } from '../../bench/designs.ts';

/** An engine that counts the rounds of the cluster manager. */
function countingEngine() {
  const decide = vi.fn(engine.kinds.find(({ id }) => id === 'cluster').simulation.decide);
  const kinds = engine.kinds.map((kind) =>
    kind.id === 'cluster' ? { ...kind, simulation: { ...kind.simulation, decide } } : kind,
  );
  return { decide, own: createEngine(kinds, []) };
}

test('the start of a design is simulated one round in a step, and not again when it is read', () => {
  const { decide, own } = countingEngine();
  const analysis = own.analyze(designOfPairs(6));
  const rounds = Array.from(startInSteps(analysis), () => decide.mock.calls.length);
  expect(Math.max(...rounds.map((count, at) => count - (rounds[at - 1] ?? 0)))).toBe(1);
  expect(analysis.simulation.placements).toEqual(engine.analyze(analysis.design).simulation.placements);
  expect(decide).toHaveBeenCalledTimes(rounds.at(-1));
});

test('steps that are abandoned leave the result as it is', () => {
  const design = designOfPairs(4);
  const analysis = countingEngine().own.analyze(design);
  const abandoned = startInSteps(analysis);
  for (let count = 0; count < 6; count += 1) expect(abandoned.next().done).toBe(false);
  runSteps(startInSteps(analysis));
  expect(analysis.simulation.placements).toEqual(engine.analyze(design).simulation.placements);
});

test('the thumbnail of a large design shows only as many machines as can be recognized', () => {
  const countIn = (servers) => layoutThumbnail(engine.drawThumbnail(designOfPairs(servers))).machines.length;
  expect([countIn(10), countIn(60)]).toEqual([10, 24]);
});
