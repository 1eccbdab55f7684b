import type { CheckedAnalysis } from '#engine/addRules.ts';
import type { FindingEntry } from '../state/findings/arrangeFindings.ts';
import { withFindings } from '../state/findings/checkedAnalysis.ts';
import { activeEntries, isGroupOpen, nextEntry } from '../state/findings/findingRows.ts';
import {
  announceStep,
  arrangementOf,
  goToRow,
  openGroup,
  showInStrip,
  useFindingsView,
} from '../state/findings/findingsView.ts';
import { showTab } from '../state/shellState.ts';
import { currentDesign, notify, select } from '../state/store.ts';
import { SEVERITY } from '../ui/severity.ts';

/** Makes a finding the current row and selects its element, which scrolls it into view everywhere. */
export function selectFinding({ key, finding }: FindingEntry, takesFocus = false): void {
  goToRow(key, takesFocus);
  if (currentDesign().elements[finding.elementId]) select([finding.elementId]);
}

/**
 * Goes to the next (1) or previous (-1) visible finding, wrapping around and expanding groups. Moves the focus unless the user is typing or in full
 * screen.
 */
export function stepFinding(direction: 1 | -1): void {
  withFindings((analysis) => step(analysis, direction));
}

function step(analysis: CheckedAnalysis, direction: 1 | -1): void {
  const view = useFindingsView.getState();
  const arrangement = arrangementOf(analysis, view);
  const next = nextEntry(arrangement, view.current, direction);
  if (!next) {
    notify(arrangement.active === 0 ? 'There are no findings.' : 'The filter hides all findings.');
    return;
  }
  const isListHidden = document.fullscreenElement !== null;
  const takesFocus = !isListHidden && !isTypingElsewhere();
  // On a narrow screen the tab would replace the diagram.
  if (isListHidden) showInStrip(next.key);
  else showTab('findings');
  if (!isGroupOpen(next.group, view.touched)) openGroup(next.group.key, true);
  selectFinding(next, takesFocus);
  const { finding } = next;
  const place = activeEntries(arrangement).findIndex((entry) => entry.key === next.key) + 1;
  const what = `Finding ${place} of ${arrangement.shown}, ${SEVERITY[finding.severity].one}`;
  // If the row gets the focus, screen readers read its text anyway.
  announceStep(takesFocus ? what : `${what}: ${finding.title}. ${finding.message}`);
}

function isTypingElsewhere(): boolean {
  const focused = document.activeElement;
  if (!focused?.matches('input, textarea, select, [contenteditable="true"]')) return false;
  // A field in another tab is about to be unmounted, which would lose the focus.
  return focused.closest('[role="search"], [role="tabpanel"]') === null;
}
