import type { ReactNode } from 'react';
import { ReportProgress } from '../resilience/ReportProgress.tsx';
import type { LiveDocument } from './useDocument.ts';

const HEIGHT = 'clamp(15rem, 86vh - 9rem, 45rem)';

/** The settings of a document, with its warnings, beside its preview. */
export function DocumentLayout({
  warnings = [],
  preview,
  children,
}: {
  readonly warnings: readonly string[] | undefined;
  readonly preview: ReactNode;
  readonly children: ReactNode;
}) {
  return (
    <div className="mb-4 flex flex-wrap gap-4">
      <div
        style={{ flex: '1 1 22rem', maxHeight: HEIGHT }}
        className="relative flex min-w-0 flex-col gap-2.5 overflow-y-auto p-0.5"
      >
        {children}
        {[...new Set(warnings)].map((warning) => (
          <p key={warning} className="text-sm text-warn">
            {warning}
          </p>
        ))}
      </div>
      <div
        style={{ flex: '100 1 26rem', height: HEIGHT }}
        className="min-w-0 overflow-hidden rounded-md border border-line"
      >
        {preview}
      </div>
    </div>
  );
}

/** What a document still waits for, or why it has failed. */
export function DocumentStatus({
  pending,
  isReady,
  done,
  error,
}: Pick<LiveDocument, 'pending' | 'isReady' | 'done' | 'error'>) {
  if (pending) return <ReportProgress live={pending} />;
  if (error === undefined) return isReady ? null : <Progress label="Drawing the figures" done={done} />;
  return (
    <p role="alert" className="text-bad">
      {error}
    </p>
  );
}

export function Progress({ label, done }: { readonly label: string; readonly done?: number }) {
  return (
    <label className="flex min-w-0 flex-1 items-center gap-2 text-muted">
      {label}
      <progress value={done} className="min-w-0 flex-1 accent-accent" />
    </label>
  );
}
