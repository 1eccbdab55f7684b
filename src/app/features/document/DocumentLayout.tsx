import type { ReactNode } from 'react';
import { WorkProgress } from '../../components/WorkProgress.tsx';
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
export function DocumentStatus({ pending, work, error }: Pick<LiveDocument, 'pending' | 'work' | 'error'>) {
  if (pending) return <ReportProgress live={pending} />;
  if (error === undefined) return <WorkProgress live={work} label="Writing the document" what="The document" />;
  return (
    <p role="alert" className="text-bad">
      {error}
    </p>
  );
}
