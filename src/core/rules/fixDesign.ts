import type { NewId } from '../edits/edit.ts';
import type { Design } from '../model/design.ts';
import type { Finding, Fix } from './rule.ts';

/** A design after its fixes, the findings whose fixes were made, in order, and what still stands. */
export interface FixResult {
  readonly design: Design;
  readonly done: readonly FixableFinding[];
  readonly left: readonly Finding[];
}

/** A finding with a fix. */
export type FixableFinding = Finding & Required<Pick<Finding, 'fix'>>;

/** How a design is judged and how new elements get their ids. */
export interface Fixer {
  judge(design: Design): readonly Finding[];
  newId: NewId;
  /** Which findings are to be mended; all that are not waived, if left out. */
  wants?(finding: Finding): boolean;
}

/** So many fixes are made in one go; a design with more is mended in several. */
const MAX_FIXES = 500;

/**
 * Makes the fixes that the findings offer, worst first, one after the other; a fix may bring up the next one. A fix that
 * does not remove its finding, or that adds an error, is not made. Each finding is tried once, so that it ends.
 */
export function fixDesign(start: Design, { judge, newId, wants = () => true }: Fixer): FixResult {
  const tried = new Set<string>();
  const done: FixableFinding[] = [];
  let design = start;
  let findings = judge(design);
  while (done.length < MAX_FIXES) {
    const next = findings.find(
      (finding): finding is FixableFinding =>
        finding.fix !== undefined && finding.waived === undefined && wants(finding) && !tried.has(keyOf(finding)),
    );
    if (!next) break;
    tried.add(keyOf(next));
    const mended = applyFix(design, next.fix, { judge, newId });
    const after = mended === design ? findings : judge(mended);
    if (!isBetter(next, findings, after)) continue;
    done.push(next);
    design = mended;
    findings = after;
  }
  return { design, done, left: findings };
}

/** The design after a fix and its follow-ups. A follow-up is skipped if its finding is absent or waived. */
export function applyFix(design: Design, { edit, followUps = [] }: Fix, { judge, newId }: Fixer): Design {
  return followUps.reduce(
    (current, { ruleId, elementId }) =>
      judge(current)
        .find((finding) => finding.ruleId === ruleId && finding.elementId === elementId && finding.waived === undefined)
        ?.fix?.edit(current, newId) ?? current,
    edit(design, newId),
  );
}

/** All fixes of a finding, the automatic one first. */
export function fixesOf({ fix, alternatives = [] }: Finding): readonly Fix[] {
  return fix ? [fix, ...alternatives] : alternatives;
}

/** True if the finding is gone and no error came in its place. */
function isBetter(mended: Finding, before: readonly Finding[], after: readonly Finding[]): boolean {
  const known = new Set(before.map(keyOf));
  return after.every(
    (finding) => keyOf(finding) !== keyOf(mended) && (finding.severity !== 'error' || known.has(keyOf(finding))),
  );
}

function keyOf({ ruleId, elementId, message }: Finding): string {
  return `${ruleId} ${elementId} ${message}`;
}
