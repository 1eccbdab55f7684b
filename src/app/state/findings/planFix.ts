import { diffDesigns, type ElementChange } from '#core/edits/diffDesigns.ts';
import type { Design } from '#core/model/design.ts';
import { diffFindings, type FindingsDiff } from '#core/rules/diffFindings.ts';
import { applyFix, completeFix, isFixable, type Fixer, type WithheldFix } from '#core/rules/fixDesign.ts';
import type { Finding, Fix } from '#core/rules/rule.ts';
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
  /** The single points of failure and the outages that it adds. */
  readonly outages: readonly string[];
  /** The fixes that it leaves out, because they are not safe in this design. */
  readonly withheld: readonly WithheldFix[];
}

function fixerOf(engine: Engine): Fixer {
  return { runChecks: (design) => engine.analyze(design).findings, newId };
}

/** Plans one of the fixes that a finding offers. */
export function planFix(engine: Engine, before: Design, finding: Finding, fix: Fix): FixPlan {
  const after =
    isFixable(finding) && fix === finding.fix
      ? completeFix(before, finding, fixerOf(engine)).design
      : applyFix(before, fix, fixerOf(engine));
  return { ...planOf(engine, fix.label, before, after), outages: engine.addedOutages(before, after) };
}

/** Plans the safe fixes of all findings of a group, one after the other, as one step. */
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
  const { design, done, withheld } = engine.applySafeFixes(before, {
    newId,
    wants: ({ ruleId, elementId }) => wanted.has(`${ruleId} ${elementId}`),
  });
  const [first] = done;
  if (!first && withheld.length === 0) return undefined;
  const label =
    done.length > 1
      ? `Fix ${done.length} findings: ${group.title}`
      : (first?.fix.label ?? 'No fix is safe in this design');
  return { ...planOf(engine, label, before, design), withheld };
}

export function planOf(engine: Engine, label: string, before: Design, after: Design): FixPlan {
  const [old, now] = [engine.analyze(before), engine.analyze(after)];
  return {
    label,
    before,
    after,
    changes: diffDesigns(old.index, now.index),
    outages: [],
    withheld: [],
    ...diffFindings(old.findings, now.findings),
  };
}
