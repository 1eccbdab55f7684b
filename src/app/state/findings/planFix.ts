import { diffDesigns, type ElementChange } from '#core/edits/diffDesigns.ts';
import type { Design } from '#core/model/design.ts';
import { diffFindings } from '#core/rules/diffFindings.ts';
import { applyFix, completeFix, fixesOf, isFixable, type Fixer } from '#core/rules/fixDesign.ts';
import type { Finding } from '#core/rules/rule.ts';
import type { Engine } from '#engine/addRules.ts';
import { newId } from '#platform/newId.ts';
import { findSameFinding, type FindingKey } from './findSameFinding.ts';

/** What a preview shows of a finding. */
export type ListedFinding = Pick<Finding, 'ruleId' | 'elementId' | 'elementName' | 'title' | 'severity'>;

export interface WantedFix {
  readonly design: Design;
  readonly finding: FindingKey;
  /** The index of the fix in `fixesOf`. */
  readonly at: number;
}

export interface WantedFixes {
  readonly design: Design;
  readonly title: string;
  readonly findings: readonly FindingKey[];
}

/** The result of a fix. The preview shows it, and the same result is then applied. */
export interface FixPlan {
  /** Name of the undo step. */
  readonly label: string;
  readonly before: Design;
  readonly after: Design;
  readonly changes: readonly ElementChange[];
  readonly gone: readonly ListedFinding[];
  readonly come: readonly ListedFinding[];
  /** The single points of failure and the outages that it adds. */
  readonly outages: readonly string[];
  /** A sentence for each fix that it leaves out, because it is not safe in this design. */
  readonly withheld: readonly string[];
}

function fixerOf(engine: Engine): Fixer {
  return { runChecks: (design) => engine.analyze(design).findings, newId };
}

/** Plans one of the fixes that a finding offers. */
export function planFix(engine: Engine, { design: before, finding: key, at }: WantedFix): FixPlan | undefined {
  const finding = findSameFinding(key, engine.analyze(before).findings);
  const fix = finding && fixesOf(finding)[at];
  if (!fix) return undefined;
  const after =
    isFixable(finding) && fix === finding.fix
      ? completeFix(before, finding, fixerOf(engine)).design
      : applyFix(before, fix, fixerOf(engine));
  return { ...planOf(engine, fix.label, before, after), outages: engine.addedOutages(before, after) };
}

/** Plans the safe fixes of all findings of a group, one after the other, as one step. */
export function planFixes(engine: Engine, { design: before, title, findings }: WantedFixes): FixPlan | undefined {
  const wanted = new Set(findings.map((finding) => `${finding.ruleId} ${finding.elementId}`));
  const { design, done, withheld } = engine.applySafeFixes(before, {
    newId,
    wants: ({ ruleId, elementId }) => wanted.has(`${ruleId} ${elementId}`),
  });
  const [first] = done;
  if (!first && withheld.length === 0) return undefined;
  const label =
    done.length > 1 ? `Fix ${done.length} findings: ${title}` : (first?.fix.label ?? 'No fix is safe in this design');
  return {
    ...planOf(engine, label, before, design),
    withheld: withheld.map(({ finding, harm }) => `${finding.fix.label}. ${harm[0]}`),
  };
}

export function planOf(engine: Engine, label: string, before: Design, after: Design): FixPlan {
  const [old, now] = [engine.analyze(before), engine.analyze(after)];
  const { gone, come } = diffFindings(old.findings, now.findings);
  return {
    label,
    before,
    after,
    changes: diffDesigns(old.index, now.index),
    outages: [],
    withheld: [],
    gone: gone.map(asListed),
    come: come.map(asListed),
  };
}

function asListed({ ruleId, elementId, elementName, title, severity }: Finding): ListedFinding {
  return { ruleId, elementId, elementName, title, severity };
}
