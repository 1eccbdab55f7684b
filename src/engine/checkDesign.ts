import { lazyObject } from '../core/lazy.ts';
import type { ElementBase } from '../core/model/element.ts';
import { applyOrigins } from '../core/rules/applyOrigins.ts';
import type { Finding, Rule, RuleContext } from '../core/rules/rule.ts';
import { checkElement, completeFindings, withoutSuperseded } from '../core/rules/runRules.ts';
import type { Analysis } from './analysis.ts';
import type { GroupAnalysis } from './groupAnalysis.ts';

/** Returns the findings of a design, given its analysis without events. */
export interface Checker {
  (healthy: Analysis): readonly Finding[];
  /** Runs the rules of one group and caches the result, before waivers. */
  checkGroup(group: GroupAnalysis): readonly Finding[];
}

/** Creates a checker that caches the findings of each group. */
export function createChecker(rules: readonly Rule[]): Checker {
  const localRulesOf = rulesByType(rules.filter(({ scope }) => scope !== 'design'));
  const designRulesOf = rulesByType(rules.filter(({ scope }) => scope === 'design'));
  const cache = new WeakMap<GroupAnalysis, readonly Finding[]>();
  const checkGroup = (group: GroupAnalysis): readonly Finding[] => {
    let findings = cache.get(group);
    if (!findings) {
      for (const rule of rules) rule.prepare?.(group);
      const { elements, catalog } = group.index;
      const members = elements.filter(({ type }) => !catalog.get(type)?.isShared);
      cache.set(group, (findings = check(members, localRulesOf, contextOf(group))));
    }
    return findings;
  };
  const checkDesign = (healthy: Analysis): readonly Finding[] => {
    const whole = contextOf(healthy);
    const findings = [
      ...healthy.groups.flatMap(checkGroup),
      ...check(healthy.groups[0].index.elements, localRulesOf, whole),
      ...check(healthy.index.elements, designRulesOf, whole),
    ];
    return completeFindings(applyOrigins(withoutSuperseded(findings, rules), rules, whole), healthy.index);
  };
  return Object.assign(checkDesign, { checkGroup });
}

/** What rules see of a design or a group. */
export function contextOf(analysis: Analysis | GroupAnalysis): RuleContext {
  return lazyObject<RuleContext>({
    design: () => analysis.design,
    index: () => analysis.index,
    simulation: () => analysis.simulation,
    managed: () => analysis.managed,
    managers: () => analysis.managers,
    paths: () => analysis.paths,
    groups: () => ('groups' in analysis ? analysis.groups : [analysis]),
    onCycle: () => analysis.offers.onCycle,
    offerOf: () => (elementId, serverId) => analysis.offers.offerOf(elementId, serverId),
  });
}

function check(
  elements: readonly ElementBase[],
  rulesOf: (type: string) => readonly Rule[],
  context: RuleContext,
): readonly Finding[] {
  const findings: Finding[] = [];
  for (const element of elements) {
    for (const rule of rulesOf(element.type)) findings.push(...checkElement(rule, element, context));
  }
  return findings;
}

function rulesByType(rules: readonly Rule[]): (type: string) => readonly Rule[] {
  const known = new Map<string, readonly Rule[]>();
  return (type) => {
    const found =
      known.get(type) ??
      rules.filter(({ appliesTo }) => appliesTo === 'all' || appliesTo.some((one) => one.type === type));
    known.set(type, found);
    return found;
  };
}
