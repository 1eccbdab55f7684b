import { ChevronRight, Wrench } from 'lucide-react';
import { jumpToElement } from '../../commands/jumpToElement.ts';
import { selectFinding } from '../../commands/stepFinding.ts';
import type { FindingEntry } from '../../state/findings/arrangeFindings.ts';
import { goToRow, toggleExplanation } from '../../state/findings/findingsView.ts';
import { openDialog } from '../../state/shellState.ts';
import { useEditor } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { previewFix, removeWaiver } from './resolveFinding.ts';

/** True if the finding may be accepted: a waiver that hides nothing cannot be hidden by another. */
export function isWaivable({ finding }: FindingEntry): boolean {
  return finding.waived === undefined && finding.ruleId !== 'common/waiver-unused';
}

/** Whatever is done to a finding is done to the current one, where the way on begins. */
function act({ key }: FindingEntry, run: () => void): () => void {
  return () => {
    goToRow(key, false);
    run();
  };
}

/** What every finding offers. Only the buttons of the current one are reached by the tab key; each has a key of its own. */
export function FindingActions({
  entry,
  isTabStop,
  isExplained,
  explanationId,
}: {
  readonly entry: FindingEntry;
  readonly isTabStop: boolean;
  readonly isExplained: boolean;
  readonly explanationId: string;
}) {
  const { finding, key } = entry;
  const isViewer = useEditor((state) => state.readOnly === 'viewer');
  const tabIndex = isTabStop ? 0 : -1;
  return (
    <>
      <Button
        look="word"
        size="small"
        tabIndex={tabIndex}
        title="Explains the rule (e)"
        aria-expanded={isExplained}
        aria-controls={isExplained ? explanationId : undefined}
        onClick={act(entry, () => toggleExplanation(key))}
      >
        <ChevronRight
          aria-hidden="true"
          size={12}
          className={`-mx-0.5 transition-transform ${isExplained ? 'rotate-90' : ''}`}
        />{' '}
        Why
      </Button>
      {!isViewer && isWaivable(entry) && (
        <Button
          look="word"
          size="small"
          tabIndex={tabIndex}
          title="Accepts it for a reason (w)"
          onClick={act(entry, () => openDialog({ name: 'waive', finding }))}
        >
          Waive…
        </Button>
      )}
      {!isViewer && finding.waived !== undefined && (
        <Button
          look="word"
          size="small"
          tabIndex={tabIndex}
          title="Lets it stand again (w)"
          onClick={act(entry, () => removeWaiver(finding))}
        >
          Take waiver back
        </Button>
      )}
      <Button
        look="word"
        size="small"
        tabIndex={tabIndex}
        title="Goes to the element (Enter)"
        onClick={() => {
          selectFinding(entry);
          jumpToElement(finding.elementId);
        }}
      >
        Go to it
      </Button>
    </>
  );
}

/** Offers the fix of a finding that has one. */
export function FixButton({ entry, isTabStop }: { readonly entry: FindingEntry; readonly isTabStop: boolean }) {
  const { finding } = entry;
  const isViewer = useEditor((state) => state.readOnly === 'viewer');
  if (isViewer || !finding.fix || finding.waived !== undefined) return null;
  return (
    <Button
      look="accent"
      size="small"
      tabIndex={isTabStop ? 0 : -1}
      title="Shows what would change first (f)"
      onClick={act(entry, () => previewFix(finding))}
      className="relative -my-0.5"
    >
      <Wrench aria-hidden="true" size={12} /> {finding.fix.label}…
    </Button>
  );
}
