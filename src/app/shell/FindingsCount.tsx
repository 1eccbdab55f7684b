import { useFindings } from '../state/findings/checkedAnalysis.ts';
import { countFindings } from '../state/findings/countFindings.ts';
import { SEVERITY } from '../ui/severity.ts';

/** The number of errors and warnings, on a tab. */
export function FindingsCount() {
  const { error, warning } = countFindings(useFindings());
  if (error + warning === 0) return null;
  const { soft, text } = SEVERITY[error > 0 ? 'error' : 'warning'];
  return (
    <span className={`rounded-full px-1.5 text-xs font-semibold tabular-nums ${soft} ${text}`}>
      {error + warning}
      <span className="sr-only">
        {error + warning > 1 ? ' errors and warnings' : error > 0 ? ' error' : ' warning'}
      </span>
    </span>
  );
}
