import { memo, useId } from 'react';
import { groupBy } from '#core/model/groupBy.ts';
import { joinFirstNames } from '#core/rules/formatNames.ts';
import { SourceLineText } from '../../components/SourceLineText.tsx';
import { jumpToElement } from '../../commands/jumpToElement.ts';
import { selectFinding } from '../../commands/stepFinding.ts';
import type { FindingEntry } from '../../state/findings/arrangeFindings.ts';
import { useFindingsView } from '../../state/findings/findingsView.ts';
import { lookOf } from '../../ui/severity.ts';
import { testIds } from '../../ui/testIds.ts';
import { Explanation } from './Explanation.tsx';
import { FindingActions, FixButtons } from './FindingActions.tsx';
import { useRowFocus } from './useRowFocus.ts';

/** A finding with its remedy, its explanation and its action buttons. */
export const FindingItem = memo(function FindingItem({
  entry,
  place,
  total,
  isBelowGroup,
  isTabStop,
}: {
  readonly entry: FindingEntry;
  /** The row's 1-based position in the list, and the number of rows. */
  readonly place: number;
  readonly total: number;
  readonly isBelowGroup: boolean;
  readonly isTabStop: boolean;
}) {
  const { finding, key, alike = [] } = entry;
  const names = [...new Set([finding, ...alike].map(({ elementName }) => elementName || 'unnamed'))];
  // The findings of one rule say the same about each of their elements.
  const messages = [...groupBy([finding, ...alike], ({ ruleId }) => ruleId).values()].map(([{ message }]) => message);
  const { icon: Icon, one, text } = lookOf(finding);
  const waived = finding.waived !== undefined;
  const { button, isCurrent } = useRowFocus(key);
  const isExplained = useFindingsView((state) => state.explained.has(key));
  const [explanationId, messageId] = [useId(), useId()];
  const struck = waived ? 'text-muted line-through' : '';
  return (
    <div
      role="listitem"
      aria-posinset={place}
      aria-setsize={total}
      data-row={key}
      data-test={testIds.finding}
      data-rule={finding.ruleId}
      aria-current={isCurrent || undefined}
      className="border-b border-line border-l-3 border-l-transparent aria-current:border-l-accent aria-current:bg-accent-soft"
    >
      <div className="relative grid py-1.5 pr-2 pl-3 text-sm @lg:grid-cols-[minmax(0,1fr)_auto]">
        <button
          ref={button}
          type="button"
          tabIndex={isTabStop ? 0 : -1}
          title="Press Enter to go to the element"
          aria-describedby={messageId}
          onClick={(event) => {
            selectFinding(entry);
            // A click count of 0 means keyboard activation, which also moves the focus to the element.
            if (event.detail === 0) jumpToElement(finding.elementId);
          }}
          // The button covers the whole row. The other buttons are stacked above it.
          className="flex min-h-0! items-start gap-2 text-left after:absolute after:inset-0 focus-visible:outline-none focus-visible:after:outline-2 focus-visible:after:-outline-offset-2 focus-visible:after:outline-accent"
        >
          <Icon
            role="img"
            aria-label={waived ? `waived ${one}` : one}
            size={16}
            className={`mt-0.5 shrink-0 ${text}`}
          />
          <span className="min-w-0">
            <span className={`font-semibold ${struck}`}>{finding.title}</span>
            <span className="text-muted"> · {joinFirstNames(names)}</span>
          </span>
        </button>
        <div className="pr-1 pl-[calc(1rem+var(--spacing)*2)] @lg:col-span-2">
          <span id={messageId}>
            <span className={struck}>{messages.join(' ')}</span>{' '}
            <span className="text-muted">{waived ? `Waived: ${finding.waived}` : finding.remedy}</span>
          </span>{' '}
          <FixButtons entry={entry} isTabStop={isTabStop} />
          {finding.origin && (isCurrent || isExplained) && <SourceLineText origin={finding.origin} />}
        </div>
        <div className="relative flex flex-wrap items-start pl-[calc(1rem+var(--spacing)*0.5)] @lg:col-start-2 @lg:row-start-1 @lg:-my-0.5">
          <FindingActions entry={entry} isTabStop={isTabStop} isExplained={isExplained} explanationId={explanationId} />
        </div>
      </div>
      {isExplained && <Explanation id={explanationId} finding={finding} isBelowGroup={isBelowGroup} />}
    </div>
  );
});
