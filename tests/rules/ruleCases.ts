import { crc32 } from 'node:zlib';
import { afterAll, describe, expect, test } from 'vitest';
import { changedElements } from '../../src/core/model/changedElements.ts';
import type { Design } from '../../src/core/model/design.ts';
import type { ElementId } from '../../src/core/model/element.ts';
import { printDesign } from '../../src/core/model/printDesign.ts';
import type { Finding, Rule } from '../../src/core/rules/rule.ts';
import { runRules } from '../../src/core/rules/runRules.ts';
import { runSteps } from '../../src/core/steps.ts';
import { createChecker } from '../../src/engine/checkDesign.ts';
import { contextOf } from '../../src/engine/contextOf.ts';
import { engine } from '../../src/engine/engine.ts';
import { violationsOf } from '../laws/laws.ts';
import { deepFreeze } from '../support/deepFreeze.ts';
import { everyNth, sample } from '../support/full.ts';
import { sideBySide } from '../support/sideBySide.ts';
import { inLab, type MakeDesign } from './designs.ts';
import { rewrittenFacts } from './rewrittenFacts.ts';

/** One in this many examples is checked against the laws, unless the run is full. */
const LAW_SAMPLE = 100;

/** A design that violates a rule. */
export interface BadCase {
  readonly design: MakeDesign;
  /** Every element that gets a finding; twice if it gets two. */
  readonly reports: readonly ElementId[];
  /** A pattern that every message must match, to pin down important facts. */
  readonly message?: RegExp;
  /** True if a fix is offered, false if none is; left out where it does not matter. */
  readonly fixable?: boolean;
}

/** The examples of one rule, named in field terms. Good ones are near misses. */
export interface RuleTable {
  readonly bad: Readonly<Record<string, BadCase>>;
  readonly good: Readonly<Record<string, MakeDesign>>;
}

/** Tests a rule by its examples: what it reports, what it accepts, and that its fixes are safe. */
export function ruleCases(rule: Rule, { bad, good }: RuleTable): void {
  describe(rule.id, () => {
    // The engine keeps the analysis of a design, so the tests of an example share one.
    const designs = new Map<MakeDesign, Design>();
    const designOf = (make: MakeDesign) => designs.get(make) ?? designs.set(make, deepFreeze(make())).get(make)!;
    afterAll(() => designs.clear());
    test('is listed in its kind, with at least one bad and one good example', () => {
      expect(engine.rules).toContain(rule);
      expect(Object.keys(bad).length).toBeGreaterThan(0);
      expect(Object.keys(good).length).toBeGreaterThan(0);
    });
    // scripts/mutateRules.mjs selects the next two by the first word of their titles.
    test.each(Object.entries(bad))('reports: %s', (_, example) => {
      expectFindings(rule, designOf(example.design), example);
    });
    test.each(Object.entries(good))('accepts: %s', (_, make) => {
      expect(findingsOf(rule, designOf(make)).map(({ message }) => message)).toEqual([]);
    });
    test('has only safe fixes', () => {
      for (const { design } of Object.values(bad)) expectSafeFixes(rule, designOf(design));
    });
    const named = [
      ...Object.entries(bad).map(([name, { design }]) => [name, design] as const),
      ...Object.entries(good),
    ];
    test.each(sample(named, ([name]) => crc32(rule.id + name) % LAW_SAMPLE === 0))(
      'the laws hold for %s',
      (_, make) => {
        expect(violationsOf(designOf(make))).toEqual([]);
      },
    );
    test('gives the same result for each group as for the whole design', () => {
      const examples = [...Object.values(bad).map(({ design }) => design), ...Object.values(good)].map(designOf);
      for (const design of examples) expectSameAsUngrouped(rule, design);
      for (const [at, design] of sample([...examples.entries()], everyNth(5))) {
        expectSameAsUngrouped(rule, sideBySide([design, design], at % 2 === 0));
        expectSameAsUngrouped(rule, sideBySide([design, examples.at(-1 - at)!], at % 2 === 1));
      }
    });
  });
}

/** The first finding of a rule, for tests of its details. */
export function findingOf(rule: Rule, design: Design): Finding {
  return engine.analyze(design).findings.find(({ ruleId }) => ruleId === rule.id)!;
}

function expectFindings(rule: Rule, design: Design, { reports, message: pattern, fixable }: BadCase): void {
  const findings = findingsOf(rule, design);
  expect(findings.map(({ elementId }) => elementId)).toEqual([...reports].sort());
  const inTheLab = findingsOf(rule, inLab(() => design)());
  expect(inTheLab.map(({ severity }) => severity)).toEqual(findings.map(() => rule.labSeverity ?? rule.severity));
  for (const { severity, message, fix } of findings) {
    expect(severity).toBe(rule.severity);
    expect(message).toMatch(/^[^!]+\.$/);
    expect(message).not.toMatch(/\bshould\b|undefined|\[object/);
    if (pattern) expect(message).toMatch(pattern);
    if (fixable !== undefined) expect(fix !== undefined).toBe(fixable);
  }
}

function expectSafeFixes(rule: Rule, design: Design): void {
  const findings = findingsOf(rule, design);
  expect(findings).not.toEqual([]);
  for (const finding of findings) {
    for (const { edit } of finding.suggestions ?? [])
      expect(engine.load(printDesign(edit(design, sequentialIds(design))))).toMatchObject({ ok: true });
    if (!finding.fix) continue;
    const before = errorsIn(design);
    const fixed = finding.fix.edit(design, sequentialIds(design));
    expect(findingsOf(rule, fixed).map(keyOf)).not.toContain(keyOf(finding));
    expect([...errorsIn(fixed)].filter((error) => !before.has(error))).toEqual([]);
    expect(rewrittenFacts(design, fixed)).toEqual([]);
    expect(finding.fix.edit(fixed, sequentialIds(fixed))).toEqual(fixed);
    expect(engine.load(printDesign(fixed))).toMatchObject({ ok: true });
  }
}

/** Findings of this rule alone, so that a bug in another rule does not fail its tests. */
function findingsOf(rule: Rule, design: Design): Finding[] {
  return runSteps(createChecker([rule])(engine.analyze(design))).filter(({ ruleId }) => ruleId === rule.id);
}

/** Fails if a rule without `scope: 'design'` looks beyond the group of its element. */
function expectSameAsUngrouped(rule: Rule, design: Design): void {
  const outcome = (findings: readonly Finding[]) =>
    findings.map(({ fix, alternatives, suggestions, ...finding }) => ({
      ...finding,
      alternatives: alternatives?.map(({ label }) => label),
      suggestions: suggestions?.map(({ label }) => label),
      label: fix?.label,
      changes: fix && changedElements(design.elements, fix.edit(design, sequentialIds(design)).elements),
    }));
  const analysis = engine.analyze(design);
  const advice = `Reach other elements through references, or give ${rule.id} the scope 'design'`;
  expect(outcome(runSteps(createChecker([rule])(analysis))), advice).toEqual(
    outcome(runRules([rule], contextOf(analysis))),
  );
}

function errorsIn(design: Design): ReadonlySet<string> {
  const errors = engine.analyze(design).findings.filter(({ severity }) => severity === 'error');
  return new Set(errors.map(({ ruleId, elementId }) => `${ruleId} ${elementId}`));
}

function keyOf({ elementId, message }: Finding): string {
  return `${elementId} ${message}`;
}

function sequentialIds(design: Design): (type: string) => ElementId {
  let count = Object.keys(design.elements).length;
  return (type) => `${type}-new-${(count += 1)}`;
}
