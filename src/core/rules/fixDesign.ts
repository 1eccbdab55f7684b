import type { NewId } from '../edits/edit.ts';
import type { Design } from '../model/design.ts';
import type { Finding, Fix } from './rule.ts';
import { applyIndependentFixes } from './applyIndependentFixes.ts';
import { addedProblems, diffFindings } from './diffFindings.ts';

/** The fixed design, the fixed findings in order, and the remaining findings. */
export interface FixResult {
  readonly design: Design;
  readonly done: readonly FixableFinding[];
  readonly left: readonly Finding[];
  readonly withheld: readonly WithheldFix[];
}

/** A remaining finding whose fix was not applied, with sentences on what it would have made worse. */
export interface WithheldFix {
  readonly finding: FixableFinding;
  readonly harm: readonly string[];
}

export type FixableFinding = Finding & Required<Pick<Finding, 'fix'>>;

/** What `fixDesign` needs to check a design and to create ids. */
export interface Fixer {
  runChecks(design: Design): readonly Finding[];
  newId: NewId;
  /** Selects the findings to fix. By default, all that are not waived. */
  wants?(finding: Finding): boolean;
  /** What an edit makes worse, as sentences. A fix that has any is withheld. */
  harmOf?(before: Design, after: Design): readonly string[];
}

/** The most fixes applied in one call. A design that needs more takes several calls. */
export const MAX_FIXES = 500;

/**
 * Applies the fixes of the findings in order, most severe first; a fix may reveal another finding. A fix is skipped if it does not resolve its
 * finding or if it adds an error. Each finding is tried alone at most once, so the loop terminates.
 *
 * Independent fixes are checked together. If that shows any problem, half as many are tried, down to one.
 */
export function fixDesign(start: Design, fixer: Fixer): FixResult {
  const { runChecks, wants = () => true, harmOf = () => [] } = fixer;
  const tried = new Set<string>();
  const done: FixableFinding[] = [];
  const withheld: WithheldFix[] = [];
  let design = start;
  let findings = runChecks(design);
  let limit = MAX_FIXES;
  while (done.length < MAX_FIXES) {
    const open = findings.filter(isFixable).filter((finding) => wants(finding) && !tried.has(keyOf(finding)));
    const [next] = open;
    if (!next) break;
    const batch = applyIndependentFixes(design, open.slice(0, Math.min(limit, MAX_FIXES - done.length)));
    if (batch) {
      const after = runChecks(batch.design);
      const isClean = removesOnly(batch.done, findings, after) && harmOf(design, batch.design).length === 0;
      limit = isClean ? limit * 2 : batch.done.length >> 1;
      if (!isClean) continue;
      for (const finding of batch.done) tried.add(keyOf(finding));
      done.push(...batch.done);
      [design, findings] = [batch.design, after];
      continue;
    }
    tried.add(keyOf(next));
    const fixed = completeFix(design, next, fixer);
    const after = runChecks(fixed.design);
    if (includes(after, next)) continue;
    const harm = harmOf(design, fixed.design);
    if (harm.length > 0) withheld.push({ finding: next, harm });
    if (harm.length > 0 || addsError(findings, after)) continue;
    if (removesOnly([next], findings, after)) limit *= 2;
    done.push(...fixed.done);
    [design, findings] = [fixed.design, after];
  }
  return { design, done, left: findings, withheld: withheld.filter(({ finding }) => includes(findings, finding)) };
}

/** True if the findings of the fixes are gone, and no other is new. */
function removesOnly(fixed: readonly Finding[], before: readonly Finding[], after: readonly Finding[]): boolean {
  const gone = new Set(fixed);
  return (
    diffFindings(
      before.filter((finding) => !gone.has(finding)),
      after,
    ).come.length === 0
  );
}

/** Applies the fix of a finding, and then the fixes of the errors and warnings that this adds, unless they bring the finding back. */
export function completeFix(start: Design, finding: FixableFinding, fixer: Fixer): Pick<FixResult, 'design' | 'done'> {
  const { runChecks } = fixer;
  const tried = new Set<string>();
  const done = [finding];
  let design = applyFix(start, finding.fix, fixer);
  while (tried.size < MAX_FIXES) {
    const added = addedProblems(runChecks(start), runChecks(design));
    const next = added.filter(isFixable).find((one) => !tried.has(keyOf(one)));
    if (!next) break;
    tried.add(keyOf(next));
    const fixed = applyFix(design, next.fix, fixer);
    if (includes(runChecks(fixed), finding) || includes(runChecks(fixed), next)) continue;
    done.push(next);
    design = fixed;
  }
  return { design, done };
}

export function isFixable(finding: Finding): finding is FixableFinding {
  return finding.fix !== undefined && finding.waived === undefined;
}

/** The design after a fix and its follow-ups. A follow-up is skipped if its finding is absent or waived. */
export function applyFix(design: Design, { edit, followUps = [] }: Fix, { runChecks, newId }: Fixer): Design {
  return followUps.reduce(
    (current, { ruleId, elementId }) =>
      runChecks(current)
        .find((finding) => finding.ruleId === ruleId && finding.elementId === elementId && finding.waived === undefined)
        ?.fix?.edit(current, newId) ?? current,
    edit(design, newId),
  );
}

/** All fixes of a finding, starting with the automatic fix. */
export function fixesOf({ fix, alternatives = [], suggestions = [] }: Finding): readonly Fix[] {
  return [...(fix ? [fix] : []), ...alternatives, ...suggestions];
}

function includes(findings: readonly Finding[], finding: Finding): boolean {
  return findings.some((one) => keyOf(one) === keyOf(finding));
}

function addsError(before: readonly Finding[], after: readonly Finding[]): boolean {
  const known = new Set(before.map(keyOf));
  return after.some((finding) => finding.severity === 'error' && !known.has(keyOf(finding)));
}

function keyOf({ ruleId, elementId, message }: Finding): string {
  return `${ruleId} ${elementId} ${message}`;
}
