import { putElement, type Edit } from '../edits/edit.ts';
import type { ElementBase } from '../model/element.ts';
import type { FileMistake } from '../model/imported.ts';
import type { Fix, Rule, RuleContext } from './rule.ts';

interface FileRule extends Omit<Rule, 'appliesTo' | 'check'> {
  /** What corrects the mistake in the design, so that a bundle or a plan corrects it on the hosts. The record is removed afterward. */
  readonly correct?: (element: ElementBase, mistake: FileMistake, context: RuleContext) => Fix | undefined;
}

/** A rule for a mistake that only imported files can contain. The import detects it and records it on an element. */
export function defineFileRule({ correct, ...rule }: FileRule): Rule {
  return {
    ...rule,
    appliesTo: 'all',
    needsImport: true,
    check: (element, context) =>
      (element.imported?.mistakes ?? []).flatMap((mistake) => {
        const { ruleId, message, file, line, text } = mistake;
        const origin = { file, line, text };
        if (ruleId !== rule.id) return [];
        const fix = correct?.(element, mistake, context);
        if (!fix) return { message, origin };
        // One correction can cover several mistakes, such as one constraint for all LUNs of a group.
        const covered = (element.imported?.mistakes ?? []).filter(
          (other) => other.ruleId === ruleId && correct?.(element, other, context)?.label === fix.label,
        );
        const edit: Edit = (design, newId) =>
          covered.reduce((fixed, one) => withoutMistake(element.id, one)(fixed, newId), fix.edit(design, newId));
        return { message, origin, alternatives: [{ ...fix, edit }] };
      }),
  };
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
