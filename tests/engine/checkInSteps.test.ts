import { afterEach, expect, test, vi } from 'vitest';
import type { Design } from '../../src/core/model/design.ts';
import type { Finding } from '../../src/core/rules/rule.ts';
import { runRules } from '../../src/core/rules/runRules.ts';
import { runSteps } from '../../src/core/steps.ts';
import { contextOf } from '../../src/engine/contextOf.ts';
import { engine } from '../../src/engine/engine.ts';
import { Server } from '../../src/kinds/common/index.ts';
import { simulateFailures } from '../../src/kinds/common/rules/singlePoints.ts';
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
  const probe = vi.spyOn(group, 'probe');
  const steps = simulateFailures(group);
  let count = 0;
  while (!steps.next().done) expect(probe).toHaveBeenCalledTimes(count++);
  expect(count).toBeGreaterThan(5);
});

test.each([1, 5, 40, 120])('a check that pauses after %i steps gives the findings of an uninterrupted one', (count) => {
  const messages = (findings: readonly Finding[]) => findings.map(({ message }) => message);
  const expected = messages(runRules(engine.rules, contextOf(engine.analyze(groupware()))));
  expect(expected).not.toEqual([]);
  const pause = (design: Design) => {
    const steps = engine.checkInSteps(design);
    for (let step = 0; step < count; step += 1) expect(steps.next().done).toBe(false);
    return steps;
  };

  const design = groupware();
  const resumed = pause(design);
  expect(engine.analyze(engine.remove(design, [engine.analyze(design).index.all(Server)[0]!.id])).findings).not.toEqual(
    [],
  );
  expect(messages(runSteps(resumed))).toEqual(expected);

  const other = groupware();
  const overtaken = pause(other);
  const { findings } = engine.analyze(other);
  expect(messages(findings)).toEqual(expected);
  expect(runSteps(overtaken)).toBe(findings);
});
