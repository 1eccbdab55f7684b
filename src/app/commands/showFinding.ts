import type { Finding } from '../../core/rules/rule.ts';
import { engine } from '../../engine/engine.ts';
import type { FindingEntry, FindingGroup } from '../state/findings/arrangeFindings.ts';
import { activeEntries } from '../state/findings/findingRows.ts';
import { arrangementOf, clearFilter, openGroup, useFindingsView } from '../state/findings/findingsView.ts';
import { showTab } from '../state/shellState.ts';
import { currentDesign } from '../state/store.ts';
import { selectFinding } from './stepFinding.ts';

/** Opens the panel on one finding that stands; a filter that hides it is cleared. */
export function showFinding(finding: Finding): void {
  if (!find(finding)) clearFilter();
  const entry = find(finding);
  if (!entry) return;
  openGroup(entry.group.key, true);
  showTab('findings');
  selectFinding(entry, true);
}

function find(finding: Finding): (FindingEntry & { readonly group: FindingGroup }) | undefined {
  const analysis = engine.analyze(currentDesign());
  return activeEntries(arrangementOf(analysis, useFindingsView.getState())).find((entry) => entry.finding === finding);
}
