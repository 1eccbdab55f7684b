import { memoizeText } from '#core/lazy.ts';
import type { ElementBase } from '#core/model/element.ts';
import { applyOrigins } from '#core/rules/applyOrigins.ts';
import type { Finding, Rule, RuleContext } from '#core/rules/rule.ts';
import { completeFindings, toFinding, withoutSuperseded } from '#core/rules/runRules.ts';
import { memoizeSteps, type Steps } from '#core/steps.ts';
import { secretsOfElement } from '#secrets/designSecrets.ts';
import type { Analysis } from './analysis.ts';
import { contextOf } from './contextOf.ts';
import type { GroupAnalysis } from './groupAnalysis.ts';
import { withoutUncertain } from './withoutUncertain.ts';

/** Computes the findings of a design from its analysis without events. It yields after each element. */
export type Checker = (healthy: Analysis) => Steps<readonly Finding[]>;

/** Computes findings that no rule can, from those of the rules. */
export type FurtherCheck = (healthy: Analysis, findings: readonly Finding[]) => Steps<readonly Finding[]>;

/**
 * Creates a checker that caches the findings of each group and of each design. `analyses` add findings that no rule can compute. `asRulesSee` gives
 * the analysis that the rules see.
 */
export function createChecker(
  rules: readonly Rule[],
  analyses: readonly FurtherCheck[] = [],
  asRulesSee = (given: Analysis): Analysis => given,
): Checker {
  const localRulesOf = rulesByType(rules.filter(({ scope, seesSecrets }) => scope !== 'design' && !seesSecrets));
  const designRulesOf = rulesByType(rules.filter(({ scope }) => scope === 'design'));
  const secretRulesOf = rulesByType(rules.filter(({ seesSecrets }) => seesSecrets));
  const checkGroup = memoizeSteps(function* (group: GroupAnalysis): Steps<readonly Finding[]> {
    yield;
    yield* group.start();
    for (const rule of rules) if (rule.prepare) yield* rule.prepare(group);
    const { elements, catalog } = group.index;
    const members = elements.filter(({ type }) => !catalog.get(type)?.isShared);
    return yield* check(members, localRulesOf, contextOf(group));
  });
  return memoizeSteps(function* (given: Analysis): Steps<readonly Finding[]> {
    const healthy = asRulesSee(given);
    yield;
    const whole = contextOf(healthy);
    const parts: (readonly Finding[])[] = [];
    for (const group of healthy.groups) parts.push(yield* checkGroup(group));
    parts.push(yield* check(healthy.groups[0].index.elements, localRulesOf, whole));
    parts.push(yield* check(healthy.index.elements, designRulesOf, whole));
    const certain = [yield* withoutUncertain(parts.flat(), rules, healthy)];
    const holders = given.index.elements.filter(
      (element) => secretsOfElement(element, given.index.catalog).values.length > 0,
    );
    const onSecrets = yield* check(holders, secretRulesOf, contextOf(given));
    certain.push(onSecrets.map((one) => ({ ...one, elementName: healthy.index.get(one.elementId)?.name ?? '' })));
    for (const analysis of analyses) certain.push(yield* analysis(healthy, withoutSuperseded(certain.flat(), rules)));
    const findings = withoutSuperseded(certain.flat(), rules);
    return completeFindings(applyOrigins(findings, rules, healthy.index), healthy.index);
  });
}

function* check(
  elements: readonly ElementBase[],
  rulesOf: (element: ElementBase) => readonly Rule[],
  context: RuleContext,
): Steps<readonly Finding[]> {
  const findings: Finding[] = [];
  for (const element of elements) {
    for (const rule of rulesOf(element)) {
      for (const violation of rule.check(element, context))
        findings.push(toFinding(rule, element, violation, context.design));
    }
    yield;
  }
  return findings;
}

function rulesByType(rules: readonly Rule[]): (element: ElementBase) => readonly Rule[] {
  const ofType = memoizeText((type) =>
    rules.filter(({ appliesTo }) => appliesTo === 'all' || appliesTo.some((one) => one.type === type)),
  );
  const ofDrawn = memoizeText((type) => ofType(type).filter(({ needsImport }) => !needsImport));
  return ({ type, imported }) => (imported ? ofType(type) : ofDrawn(type));
}
