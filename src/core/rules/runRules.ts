import { waiverKey, type Design, type Waiver } from '../model/design.ts';
import type { DesignIndex } from '../model/designIndex.ts';
import type { ElementBase, ElementId } from '../model/element.ts';
import { fieldValue } from '../model/fieldValue.ts';
import { stripBidiControls } from '../model/stripBidiControls.ts';
import { applyOrigins } from './applyOrigins.ts';
import type { Finding, Rule, RuleContext, Severity, Violation } from './rule.ts';
import { waiverUnused } from './waiverUnused.ts';

const RANK: Readonly<Record<Severity, number>> = { error: 0, warning: 1, info: 2 };

/** Runs a rule on one element. Waivers are not applied yet. */
export function checkElement(rule: Rule, element: ElementBase, context: RuleContext): readonly Finding[] {
  return rule.check(element, context).map((violation) => toFinding(rule, element, violation, context.design));
}

export function toFinding(rule: Rule, element: ElementBase, violation: Violation, design: Design): Finding {
  const field = violation.field ?? rule.field;
  const { effect = rule.effect } = violation;
  const affected =
    violation.affected ?? (rule.affects === 'related' ? violation.related : fieldValue(element, rule.affects ?? 'id'));
  return {
    ruleId: rule.id,
    title: rule.title,
    severity: (design.profile === 'lab' && rule.labSeverity) || rule.severity,
    ...(rule.isObserved && { isObserved: true }),
    elementId: element.id,
    elementName: element.name,
    message: stripBidiControls(violation.message),
    remedy: rule.remedy,
    sources: rule.sources,
    related: violation.related ?? [],
    ...(violation.cause !== undefined && { cause: violation.cause }),
    ...(violation.origin && { origin: violation.origin }),
    ...(violation.fix ? { fix: violation.fix } : {}),
    ...(violation.alternatives && { alternatives: violation.alternatives }),
    ...(violation.suggestions?.length ? { suggestions: violation.suggestions } : {}),
    ...(violation.gestures && { gestures: violation.gestures }),
    ...(violation.isMissingValue && { isMissingValue: true, title: 'Value not entered yet' }),
    ...(effect && { effect: { type: effect, elementIds: [affected ?? element.id].flat() as ElementId[] } }),
    ...(field !== undefined && { field }),
  };
}

/** Applies the waivers, reports those that are unused, and sorts: observed problems first, then by severity, rule, element and message. */
export function completeFindings(findings: readonly Finding[], index: DesignIndex): Finding[] {
  return sortFindings([...applyWaivers(findings, index.design), ...unusedWaivers(findings, index)]);
}

/** Drops a finding if a rule in its rule's `yieldsTo` list has a finding that names the same element. */
export function withoutSuperseded(findings: readonly Finding[], rules: readonly Rule[]): readonly Finding[] {
  const byId = new Map(rules.map((rule) => [rule.id, rule]));
  const explainedBy = (finding: Finding): readonly ElementId[] =>
    byId.get(finding.ruleId)?.explains?.(finding) ?? [finding.elementId, ...finding.related];
  return rules.reduce((kept, { id, yieldsTo }) => {
    if (!yieldsTo) return kept;
    const specific = findings.filter(({ ruleId }) => yieldsTo.includes(ruleId));
    const named = new Set(specific.flatMap(explainedBy));
    return kept.filter(({ ruleId, elementId }) => ruleId !== id || !named.has(elementId));
  }, findings);
}

/** Runs rules on all elements with one context, without caching. It takes placeholders as facts. */
export function runRules(rules: readonly Rule[], context: RuleContext): Finding[] {
  const findings = rules.flatMap((rule) =>
    elementsUnder(rule, context).flatMap((element) => checkElement(rule, element, context)),
  );
  return completeFindings(applyOrigins(withoutSuperseded(findings, rules), rules, context.index), context.index);
}

/** True for an error that is not waived. Such a finding blocks the bundle. */
export function isBlocking(finding: Finding): boolean {
  return finding.severity === 'error' && finding.waived === undefined;
}

function elementsUnder({ appliesTo }: Rule, { index }: RuleContext): readonly ElementBase[] {
  return appliesTo === 'all' ? index.elements : appliesTo.flatMap((type) => index.all(type));
}

function applyWaivers(findings: readonly Finding[], design: Design): Finding[] {
  return findings.map((finding) => {
    const waiver = design.waivers[waiverKey(finding.ruleId, finding.elementId)];
    return waiver ? { ...finding, waived: waiver.reason } : finding;
  });
}

/** The findings of `common/waiver-unused`: waivers that match no finding. */
function unusedWaivers(findings: readonly Finding[], index: DesignIndex): Finding[] {
  const { design } = index;
  if (Object.keys(design.waivers).length === 0) return [];
  const used = new Set(findings.map((finding) => waiverKey(finding.ruleId, finding.elementId)));
  return Object.entries(design.waivers)
    .filter(([key]) => !used.has(key))
    .map(([key, waiver]) => unusedWaiverFinding(key, waiver, index.get(waiver.elementId)?.name ?? waiver.elementId));
}

function unusedWaiverFinding(key: string, { ruleId, elementId }: Waiver, elementName: string): Finding {
  const { id, title, severity, remedy, sources } = waiverUnused;
  return {
    ruleId: id,
    title,
    severity,
    remedy,
    sources,
    elementId,
    elementName,
    message: `The waiver for ${ruleId} on ${elementName} no longer matches a finding.`,
    related: [],
    fix: {
      label: `Remove the unused waiver on ${elementName}`,
      edit: (design) => {
        if (!Object.hasOwn(design.waivers, key)) return design;
        const others = Object.entries(design.waivers).filter(([other]) => other !== key);
        return { ...design, waivers: Object.fromEntries(others) };
      },
    },
  };
}

function sortFindings(findings: readonly Finding[]): Finding[] {
  return [...findings].sort(
    (a, b) =>
      Number(!a.isObserved) - Number(!b.isObserved) ||
      RANK[a.severity] - RANK[b.severity] ||
      compare(a.ruleId, b.ruleId) ||
      compare(a.elementId, b.elementId) ||
      compare(a.message, b.message),
  );
}

function compare(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
