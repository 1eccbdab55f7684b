import { Button } from '../../ui/Button.tsx';
import type { LiveReport } from './useReport.ts';

/** The progress of an analysis with a button to cancel it, or why there is no current result. */
export function ReportProgress({ live: { phase, done, cancel, restart } }: { readonly live: LiveReport }) {
  if (phase === 'ready') return null;
  return (
    <div className="flex min-w-0 flex-1 items-center gap-2 text-sm">
      {phase === 'running' ? (
        <progress aria-label="Analyzing" value={done} className="min-w-0 flex-1 accent-accent" />
      ) : (
        <p role="status" className="flex-1 text-warn">
          {phase === 'canceled' ? 'The analysis was canceled.' : 'The analysis failed.'}
        </p>
      )}
      <Button size="small" onClick={phase === 'running' ? cancel : restart}>
        {phase === 'running' ? 'Cancel' : 'Analyze'}
      </Button>
    </div>
  );
}
