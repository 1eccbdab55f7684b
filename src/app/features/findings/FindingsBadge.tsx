import type { ElementId } from '#core/model/element.ts';
import { showFindingsOf } from '../../commands/showFindingsOf.ts';
import type { FindingCount } from '../../state/findings/countByPlace.ts';
import { formatSeverities, SEVERITY } from '../../ui/severity.ts';
import { testIds } from '../../ui/testIds.ts';

/**
 * A clickable count of an element's errors, or else its warnings. Keyboard and screen reader users have the element's label, its menu and Ctrl+.
 * instead.
 */
export function FindingsBadge({
  elementId,
  findings,
  className = '',
}: {
  readonly elementId: ElementId;
  readonly findings: FindingCount | undefined;
  readonly className?: string;
}) {
  if (!findings || findings.worst === 'info') return null;
  const { icon: Icon, text, soft } = SEVERITY[findings.worst];
  const ofWorst = findings.bySeverity[findings.worst];
  const milder = findings.worst === 'error' ? findings.bySeverity.warning : 0;
  return (
    <span
      role="button"
      aria-hidden="true"
      data-test={testIds.findingsBadge}
      title={`${formatSeverities({ ...findings.bySeverity, info: 0 })}; click for details`}
      onPointerDown={(event) => event.stopPropagation()}
      onDoubleClick={(event) => event.stopPropagation()}
      onClick={(event) => {
        // The badge is inside a box, row or pill, which must not handle the click too.
        event.stopPropagation();
        showFindingsOf(elementId, findings.elementIds);
      }}
      className={`nodrag nopan relative inline-flex shrink-0 cursor-pointer items-center gap-0.5 rounded-full px-1.5 py-px text-[length:var(--badge-text,0.6875rem)] leading-tight font-semibold tabular-nums before:absolute before:-inset-1.5 hover:ring-1 hover:ring-current ${soft} ${text} ${className}`}
    >
      <Icon size={11} strokeWidth={2.2} />
      {ofWorst}
      {milder > 0 && <span className="font-normal">+{milder}</span>}
    </span>
  );
}
