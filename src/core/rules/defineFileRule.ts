import { putElement, type Edit } from '../edits/edit.ts';
import { markRepaired } from '../edits/markRepaired.ts';
import type { AppliedEffect } from '../model/defect.ts';
import type { ElementBase } from '../model/element.ts';
import { SUPERSEDED, type FileMistake } from '../model/imported.ts';
import type { Fix, Rule, RuleContext, Violation } from './rule.ts';

interface FileRule extends Omit<Rule, 'appliesTo' | 'check'> {
  /** What corrects the mistake in the design, so that a bundle or a plan corrects it on the hosts. The record is removed afterward. */
  readonly correct?: (element: ElementBase, mistake: FileMistake, context: RuleContext) => Fix | undefined;
  /** What the mistake does, or null for nothing. Default: what the import recorded, or else the effect of the rule. */
  readonly effectOf?: (element: ElementBase, mistake: FileMistake, context: RuleContext) => FileMistake['effect'];
  /** Finds the same mistake in values that were typed. It is skipped for an element on which the import recorded one. */
  readonly checkTyped?: Rule['check'];
}

/** A rule for a mistake that the import detects in files and records on an element. */
export function defineFileRule({ correct, effectOf, checkTyped, ...rule }: FileRule): Rule {
  return {
    ...rule,
    appliesTo: 'all',
    needsImport: checkTyped === undefined,
    check: (element, context) => {
      if (!hasMistake(element, rule.id)) return checkTyped?.(element, context) ?? [];
      return (element.imported?.mistakes ?? []).flatMap((mistake) => {
        const { ruleId, message, file, line, text } = mistake;
        if (ruleId !== rule.id) return [];
        const effect = effectOf ? effectOf(element, mistake, context) : mistake.effect;
        const violation: Violation = {
          message,
          origin: { file, line, text },
          ...withEffect(message.endsWith(SUPERSEDED) ? null : effect),
          ...(mistake.isStatus && { suggestions: [repair(context)] }),
        };
        const fix = correct?.(element, mistake, context);
        if (!fix) return violation;
        // One correction can cover several mistakes, such as one constraint for all LUNs of a group.
        const covered = (element.imported?.mistakes ?? []).filter(
          (other) => other.ruleId === ruleId && correct?.(element, other, context)?.label === fix.label,
        );
        const edit: Edit = (design, newId) =>
          covered.reduce((fixed, one) => withoutMistake(element.id, one)(fixed, newId), fix.edit(design, newId));
        return { ...violation, alternatives: [{ ...fix, edit }] };
      });
    },
  };
}

function withEffect(effect: AppliedEffect | null | undefined): Pick<Violation, 'effect' | 'affected'> {
  if (effect === undefined) return {};
  return effect?.elementIds.length ? { effect: effect.type, affected: effect.elementIds } : { effect: null };
}

function repair({ index: { catalog } }: RuleContext): Fix {
  return { label: 'Mark all faults in the status as repaired', edit: (design) => markRepaired(design, catalog) };
}

/** True if the import recorded a mistake of the rule on the element. */
export function hasMistake(element: ElementBase | undefined, ruleId: string): boolean {
  return element?.imported?.mistakes?.some((one) => one.ruleId === ruleId) ?? false;
}

function withoutMistake(id: string, { ruleId, message }: FileMistake): Edit {
  return (design) => {
    const element = design.elements[id];
    if (!element?.imported) return design;
    const mistakes = (element.imported.mistakes ?? []).filter(
      (one) => one.ruleId !== ruleId || one.message !== message,
    );
    return putElement(design, { ...element, imported: { ...element.imported, mistakes } });
  };
}
