import { BadgeCheck, BadgeMinus, CircleDashed, ListOrdered, Zap } from 'lucide-react';
import { isToDo } from '#core/model/unknownFields.ts';
import { useCheckedAnalysis } from '../state/findings/checkedAnalysis.ts';
import { countFindings } from '../state/findings/countFindings.ts';
import { openDialog, showTab } from '../state/shellState.ts';
import { useShownEditor } from '../state/shownEditor.ts';
import { SEVERITIES, SEVERITY } from '../ui/severity.ts';
import { testIds } from '../ui/testIds.ts';

/** The design's part of the status bar: its findings, the change plan of an import, and a simulated failure. */
export function DesignStatus() {
  const events = useShownEditor((state) => state.events);
  const isImported = useShownEditor(
    (state) => state.history.present.imported !== undefined && state.readOnly !== 'viewer',
  );
  return (
    <>
      <FindingsCount />
      {isImported && (
        <button
          type="button"
          onClick={() => openDialog({ name: 'plan' })}
          className="flex items-center gap-1 rounded px-1 py-0.5 font-medium text-accent hover:bg-hover max-md:hidden"
        >
          <ListOrdered aria-hidden="true" size={13} /> Plan change…
        </button>
      )}
      {events.length > 0 && (
        <button
          type="button"
          onClick={() => showTab('failure')}
          className="flex items-center gap-1 rounded px-1 font-medium text-bad hover:bg-hover"
        >
          <Zap aria-hidden="true" size={13} /> Failure scenario
        </button>
      )}
    </>
  );
}

function FindingsCount() {
  const findings = useCheckedAnalysis(({ analysis }) => analysis?.findings);
  if (!findings) return <span className="py-0.5">Checking…</span>;
  const counts = countFindings(findings);
  const waived = findings.filter((finding) => finding.waived !== undefined).length;
  const toDo = findings.filter(isToDo).length;
  const clean = SEVERITIES.every((severity) => counts[severity] === 0);
  return (
    <button
      type="button"
      data-test={testIds.findingsCount}
      onClick={() => showTab('findings')}
      className="-ml-1 flex items-center gap-2.5 rounded px-1 py-0.5 font-medium text-ink hover:bg-hover"
    >
      {clean && (
        <span className="flex items-center gap-1">
          <BadgeCheck aria-hidden="true" size={14} className="text-good" /> No findings
        </span>
      )}
      {!clean &&
        SEVERITIES.map((severity) => {
          const { icon: Icon, one, many, text } = SEVERITY[severity];
          const count = counts[severity];
          return (
            <span key={severity} className="flex items-center gap-1">
              <Icon aria-hidden="true" size={13} className={count > 0 ? text : 'text-faint'} /> {count}{' '}
              <span className="max-sm:sr-only">{count === 1 ? one : many}</span>
            </span>
          );
        })}
      {toDo > 0 && (
        <span className="flex items-center gap-1" title="Values to enter before the deployment">
          <CircleDashed aria-hidden="true" size={13} className="text-warn" /> {toDo}{' '}
          <span className="max-sm:sr-only">to do</span>
        </span>
      )}
      {waived > 0 && (
        <span className="flex items-center gap-1 text-muted" title="Accepted with a reason">
          <BadgeMinus aria-hidden="true" size={13} /> {waived} <span className="max-sm:sr-only">waived</span>
        </span>
      )}
    </button>
  );
}
