import type { Analysis } from '../../engine/createEngine.ts';
import type { FindingEntry } from '../state/findings/arrangeFindings.ts';
import { withFindings } from '../state/findings/checkedAnalysis.ts';
import { activeEntries, isGroupOpen, nextEntry } from '../state/findings/findingRows.ts';
import { announceStep, arrangementOf, goToRow, openGroup, useFindingsView } from '../state/findings/findingsView.ts';
import { showTab } from '../state/shellState.ts';
import { currentDesign, notify, select } from '../state/store.ts';
import { SEVERITY } from '../ui/severity.ts';

/** Looks at a finding: it becomes the current row, and its element is selected, which brings it into view everywhere. */
export function selectFinding({ key, finding }: FindingEntry, takesFocus = false): void {
  goToRow(key, takesFocus);
  if (currentDesign().elements[finding.elementId]) select([finding.elementId]);
}

/**
 * Goes to the next finding that is shown (1), or the one before (-1), round the ends; closed groups open on the way. The
 * focus goes along, unless the user is typing somewhere, or the figure has the full screen: it shows the finding itself.
 */
export function stepFinding(direction: 1 | -1): void {
  withFindings((analysis) => step(analysis, direction));
}

function step(analysis: Analysis, direction: 1 | -1): void {
  const view = useFindingsView.getState();
  const arrangement = arrangementOf(analysis, view);
  const next = nextEntry(arrangement, view.current, direction);
  if (!next) {
    notify(arrangement.standing === 0 ? 'There are no findings.' : 'The filter hides all findings.');
    return;
  }
  const isListHidden = document.fullscreenElement !== null;
  const takesFocus = !isListHidden && !isTypingElsewhere();
  // On a narrow screen the tab would take the place of the figure.
  if (!isListHidden) showTab('findings');
  if (!isGroupOpen(next.group, view.touched)) openGroup(next.group.key, true);
  selectFinding(next, takesFocus);
  const { finding } = next;
  const place = activeEntries(arrangement).findIndex((entry) => entry.key === next.key) + 1;
  const what = `Finding ${place} of ${arrangement.shown}, ${SEVERITY[finding.severity].one}`;
  // With the focus goes the rest: the row is read out by itself.
  announceStep(takesFocus ? what : `${what}: ${finding.title}. ${finding.message}`);
}

function isTypingElsewhere(): boolean {
  const focused = document.activeElement;
  if (!focused?.matches('input, textarea, select, [contenteditable="true"]')) return false;
  // A field of another tab goes away with it, and the focus would fall to nowhere.
  return focused.closest('[role="search"], [role="tabpanel"]') === null;
}
