import { inSequence } from '#core/edits/edit.ts';
import { unwaiveFinding, waiveFinding } from '#core/edits/waive.ts';
import { fixesOf } from '#core/rules/fixDesign.ts';
import type { Finding } from '#core/rules/rule.ts';
import { withFixPlan } from '../../commands/withFixPlan.ts';
import { findingKey, type Arrangement, type FindingGroup } from '../../state/findings/arrangeFindings.ts';
import { useCheckedAnalysis, withFindings } from '../../state/findings/checkedAnalysis.ts';
import { findSameFinding, keyOf } from '../../state/findings/findSameFinding.ts';
import { activeEntries } from '../../state/findings/findingRows.ts';
import { arrangementOf, goToRow, rowsOf, useFindingsView } from '../../state/findings/findingsView.ts';
import type { FixPlan } from '../../state/findings/planFix.ts';
import { openDialog } from '../../state/shellState.ts';
import { commit, commitAndNotify, currentDesign, notify } from '../../state/store.ts';
import { testIds } from '../../ui/testIds.ts';

/** Previews a fix of a finding, or reports why there is none. `at` is the index of the fix in `fixesOf`. */
export function previewFix(shown: Finding, at = 0): void {
  withFindings(({ design, findings }, engine) => {
    const finding = findSameFinding(shown, findings);
    const fix = finding && fixesOf(finding)[at];
    if (!finding) notify('This finding no longer applies.', 'bad');
    else if (finding.waived !== undefined) notify('This finding is waived. Remove the waiver before fixing it.', 'bad');
    else if (!fix) notify(`No automatic fix is available. ${finding.remedy}`, 'bad');
    else withFixPlan(engine, { design, finding: keyOf(finding), at }, offer);
  });
}

/** Shows what the fixes of a whole group would change. */
export function previewFixes({ title, entries }: Pick<FindingGroup, 'title' | 'entries'>): void {
  const findings = entries.flatMap(({ finding, alike = [] }) => [finding, ...alike]).map(keyOf);
  withFindings(({ design }, engine) => withFixPlan(engine, { design, title, findings }, offer));
}

/** Shows what the fixes of all findings in the list would change. */
export function previewAllFixes({ groups }: Arrangement): void {
  previewFixes({ title: 'all safe fixes', entries: activeEntries({ groups }) });
}

function offer(plan: FixPlan | undefined): void {
  if (plan) openDialog({ name: 'fix', plan });
  else notify('No automatic fixes are available for these findings.', 'bad');
}

/** Applies a planned fix as one undo step, and moves to the next finding. */
export function applyFix({ label, before, after }: FixPlan): void {
  if (currentDesign() !== before) return;
  runAndFocusNext(() => commitAndNotify(label, () => after));
}

/** Waives a finding and moves to the next. */
export function waive(finding: Finding, reason: string): void {
  runAndFocusNext(() =>
    commit(
      `Waive “${finding.title}” on ${finding.elementName}`,
      inSequence(listedWith(finding).map((one) => waiveFinding(one, reason))),
    ),
  );
}

export function removeWaiver(finding: Finding): void {
  runAndFocusNext(() =>
    commit(
      `Remove the waiver on ${finding.elementName}`,
      inSequence(listedWith(finding).map((one) => unwaiveFinding(one))),
    ),
  );
}

/** A finding and those that its entry in the list stands for. */
function listedWith(finding: Finding): readonly Finding[] {
  const { analysis } = useCheckedAnalysis.getState();
  const entries = analysis
    ? arrangementOf(analysis, useFindingsView.getState()).groups.flatMap((group) => group.entries)
    : [];
  return [finding, ...(entries.find(({ key }) => key === findingKey(finding))?.alike ?? [])];
}

/** Runs an action that removes the current row, then focuses the next finding, or else the previous one. */
function runAndFocusNext(act: () => void): void {
  const view = useFindingsView.getState();
  const shown = useCheckedAnalysis.getState().analysis;
  const keys = shown ? activeEntries(arrangementOf(shown, view)).map(({ key }) => key) : [];
  const at = keys.indexOf(view.current ?? '');
  act();
  withFindings((analysis) => {
    const left = new Set(rowsOf(analysis, view).map(({ key }) => key));
    const next = [...keys.slice(at + 1), ...keys.slice(0, Math.max(at, 0)).reverse()].find((key) => left.has(key));
    if (next !== undefined) goToRow(next, true);
    else requestAnimationFrame(() => document.querySelector<HTMLElement>(`[data-test="${testIds.findings}"]`)?.focus());
  });
}
