import { memoize } from '#core/lazy.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { isAssumed, UNKNOWN_VALUE_RULE } from '#core/model/unknownFields.ts';
import type { Finding, Rule } from '#core/rules/rule.ts';
import { checkElement } from '#core/rules/runRules.ts';
import type { Steps } from '#core/steps.ts';
import type { Analysis } from './analysis.ts';
import { contextOf } from './contextOf.ts';
import type { GroupAnalysis } from './groupAnalysis.ts';

const cachedContextOf = memoize((analysis: Analysis | GroupAnalysis) => contextOf(analysis));

/**
 * Withholds the findings of an imported design that depend on an unknown value: those that name an assumed element, and those that
 * a variant with other placeholders lacks or words differently. Only the checks that gave a finding are repeated.
 */
export function* withoutUncertain(
  findings: readonly Finding[],
  rules: readonly Rule[],
  healthy: Analysis,
): Steps<readonly Finding[]> {
  const { design, index } = healthy;
  if (!design.imported) return findings;
  const namesAssumed = ({ elementId, related }: Finding): boolean =>
    [elementId, ...related].flatMap((id) => index.get(id) ?? []).some((element) => isAssumed(element, design));
  const rulesById = new Map(rules.map((rule) => [rule.id, rule]));
  const certain = findings.filter(({ ruleId }) => ruleId === UNKNOWN_VALUE_RULE);
  const doubtful = findings.filter((finding) => finding.ruleId !== UNKNOWN_VALUE_RULE && !namesAssumed(finding));
  for (const alike of groupBy(doubtful, ({ ruleId, elementId }) => `${ruleId} ${elementId}`).values()) {
    const [{ ruleId, elementId }] = alike;
    const rule = rulesById.get(ruleId);
    let kept: readonly Finding[] = alike;
    for (const variant of healthy.variants) {
      if (!rule || kept.length === 0) break;
      const again = yield* checkAgain(variant, rule, elementId);
      const messages = new Set(again.map(({ message }) => message));
      // A finding still holds if the variant only extends it to elements that the design lacks.
      const isExtended = again.some(({ related }) => related.some((id) => !index.get(id) && variant.index.get(id)));
      kept = kept.filter(({ message }) => isExtended || messages.has(message));
    }
    for (const finding of kept) certain.push(finding);
  }
  return certain;
}

function* checkAgain(variant: Analysis, rule: Rule, elementId: string): Steps<readonly Finding[]> {
  const element = variant.index.get(elementId);
  if (!element) return [];
  const isShared = variant.index.catalog.get(element.type)?.isShared === true;
  // `prepare` is not called: it would do the work for all elements, and few of them are checked again.
  const context = cachedContextOf(rule.scope === 'design' || isShared ? variant : variant.groupOf(elementId));
  yield;
  return checkElement(rule, element, context);
}
