import type { LiveWork } from '../state/jobs/useJob.ts';
import { Button } from '../ui/Button.tsx';

/** The progress of some work with a button to cancel it, or why there is no current result. `what` starts a sentence. */
export function WorkProgress({
  live: { phase, done, cancel, restart },
  label,
  what,
  again = 'Try again',
}: {
  readonly live: LiveWork;
  readonly label: string;
  readonly what: string;
  readonly again?: string;
}) {
  if (phase === 'ready') return null;
  return (
    <div className="flex min-w-0 flex-1 items-center gap-2 text-sm">
      {phase === 'running' ? (
        <label className="flex min-w-0 flex-1 items-center gap-2 text-muted">
          {label}
          <progress value={done} className="min-w-0 flex-1 accent-accent" />
        </label>
      ) : (
        <p role="status" className="flex-1 text-warn">
          {what} {phase === 'canceled' ? 'was canceled' : 'failed'}.
        </p>
      )}
      <Button size="small" onClick={phase === 'running' ? cancel : restart}>
        {phase === 'running' ? 'Cancel' : again}
      </Button>
    </div>
  );
}
