import { afterEach, expect, test, vi } from 'vitest';
import type { Design } from '../../src/core/model/design.ts';
import { runRules } from '../../src/core/rules/runRules.ts';
import { runSteps } from '../../src/core/steps.ts';
import { contextOf } from '../../src/engine/checkDesign.ts';
import { engine } from '../../src/engine/engine.ts';
import { outagesIn } from '../../src/kinds/common/rules/singlePoints.ts';
import { productionExamples } from '../../src/templates/production/index.ts';

afterEach(() => vi.restoreAllMocks());

const groupware = (): Design => engine.startFrom(productionExamples.find(({ id }) => id === 'groupware')!);

test('each step runs the rules of at most one element', () => {
  const design = groupware();
  const checks = engine.rules.map((rule) => vi.spyOn(rule, 'check'));
  const steps = engine.checkInSteps(design);
  const seen = new Set<string>();
  for (let isDone = false; !isDone;) {
    isDone = steps.next().done === true;
    const ids = new Set(checks.flatMap((check) => check.mock.calls.map(([element]) => element.id)));
    expect(ids.size).toBeLessThanOrEqual(1);
    for (const id of ids) seen.add(id);
    for (const check of checks) check.mockClear();
  }
  expect(seen).toEqual(new Set(Object.keys(design.elements)));
});

test('each step of the search for single points of failure simulates one failure', () => {
  const group = engine.analyze(groupware()).groups[1]!;
  const probe = vi.fn(group.probe);
  const steps = outagesIn({ ...group, probe });
  let count = 0;
  while (!steps.next().done) expect(probe).toHaveBeenCalledTimes(count++);
  expect(count).toBeGreaterThan(5);
});

test.each([1, 5, 40])('a check that pauses after %i steps gives the findings of an uninterrupted one', (count) => {
  const design = groupware();
  const steps = engine.checkInSteps(design);
  for (let step = 0; step < count; step += 1) expect(steps.next().done).toBe(false);
  const { findings } = engine.analyze(design);
  expect(runSteps(steps)).toBe(findings);
  const expected = runRules(engine.rules, contextOf(engine.analyze(groupware())));
  expect(findings.map(({ message }) => message)).toEqual(expected.map(({ message }) => message));
  expect(findings).not.toEqual([]);
});
