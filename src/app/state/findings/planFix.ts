import { diffDesigns, type ElementChange } from '#core/edits/diffDesigns.ts';
import type { Design } from '#core/model/design.ts';
import { diffFindings, type FindingsDiff } from '#core/rules/diffFindings.ts';
import { applyFix, fixDesign, type Fixer } from '#core/rules/fixDesign.ts';
import type { Fix } from '#core/rules/rule.ts';
import type { Engine } from '#engine/addRules.ts';
import { newId } from '#platform/newId.ts';
import type { FindingGroup } from './arrangeFindings.ts';

/** The result of a fix. The preview shows it, and the same result is then applied. */
export interface FixPlan extends FindingsDiff {
  /** Name of the undo step. */
  readonly label: string;
  readonly before: Design;
  readonly after: Design;
  readonly changes: readonly ElementChange[];
}

function fixerOf(engine: Engine): Fixer {
  return { runChecks: (design) => engine.analyze(design).findings, newId };
}

export function planFix(engine: Engine, before: Design, fix: Fix): FixPlan {
  return planOf(engine, fix.label, before, applyFix(before, fix, fixerOf(engine)));
}

/** Plans the fixes of all findings of a group, one after the other, as one step. */
export function planFixes(
  engine: Engine,
  before: Design,
  group: Pick<FindingGroup, 'title' | 'entries'>,
): FixPlan | undefined {
  const wanted = new Set(
    group.entries
      .flatMap(({ finding, alike = [] }) => [finding, ...alike])
      .map((finding) => `${finding.ruleId} ${finding.elementId}`),
  );
  const { design, done } = fixDesign(before, {
    ...fixerOf(engine),
    wants: ({ ruleId, elementId }) => wanted.has(`${ruleId} ${elementId}`),
  });
  const [first] = done;
  if (!first) return undefined;
  const label = done.length === 1 ? first.fix.label : `Fix ${done.length} findings: ${group.title}`;
  return planOf(engine, label, before, design);
}

export function planOf(engine: Engine, label: string, before: Design, after: Design): FixPlan {
  const [old, now] = [engine.analyze(before), engine.analyze(after)];
  return {
    label,
    before,
    after,
    changes: diffDesigns(old.index, now.index),
    ...diffFindings(old.findings, now.findings),
  };
}
