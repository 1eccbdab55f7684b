import type { Finding } from '#core/rules/rule.ts';
import type { CheckedAnalysis } from '#engine/addRules.ts';
import type { FindingEntry, FindingGroup } from '../state/findings/arrangeFindings.ts';
import { withFindings } from '../state/findings/checkedAnalysis.ts';
import { findSameFinding } from '../state/findings/findSameFinding.ts';
import { activeEntries } from '../state/findings/findingRows.ts';
import { arrangementOf, clearFilter, openGroup, useFindingsView } from '../state/findings/findingsView.ts';
import { showTab } from '../state/shellState.ts';
import { selectFinding } from './stepFinding.ts';

/** Opens the panel at an active finding, and clears any filter that hides it. */
export function showFinding(shown: Finding): void {
  withFindings((analysis) => {
    const finding = findSameFinding(shown, analysis.findings);
    if (!finding) return;
    if (!find(finding, analysis)) clearFilter();
    const entry = find(finding, analysis);
    if (!entry) return;
    openGroup(entry.group.key, true);
    showTab('findings');
    selectFinding(entry, true);
  });
}

function find(
  finding: Finding,
  analysis: CheckedAnalysis,
): (FindingEntry & { readonly group: FindingGroup }) | undefined {
  return activeEntries(arrangementOf(analysis, useFindingsView.getState())).find(
    (entry) => entry.finding === finding || entry.alike?.includes(finding),
  );
}
