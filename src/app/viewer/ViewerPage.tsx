import { useEffect, useState } from 'react';
import type { LoadProblem } from '#core/model/integrity.ts';
import type { Result } from '#core/result.ts';
import { isDesignLink } from '#formats/link/linkPrefix.ts';
import { ProblemList } from '../features/import/ProblemList.tsx';
import { linkedView } from '../features/links/linkedView.ts';
import { readLink } from '../features/links/readLink.ts';
import { viewDesign, showView } from '../state/store.ts';
import { Viewer } from './Viewer.tsx';

/** The read-only page for a design that is encoded in the URL. It does not change the browser's storage. */
export function ViewerPage() {
  const [shown, setShown] = useState<Result<undefined, readonly LoadProblem[]>>();
  useEffect(() => {
    const look = (): void => setShown(show(location.hash));
    addEventListener('hashchange', look);
    look();
    return () => removeEventListener('hashchange', look);
  }, []);
  if (!shown) return null;
  return shown.ok ? <Viewer isDiagramOnly={isDiagramOnly()} /> : <NoDesign problems={shown.error} />;
}

function show(fragment: string): Result<undefined, readonly LoadProblem[]> {
  if (!isDesignLink(fragment)) return { ok: false, error: [] };
  const read = readLink(fragment);
  if (!read.ok) return read;
  viewDesign(read.value);
  showView(linkedView());
  return { ok: true, value: undefined };
}

/** `?figure` in the URL hides the detail panels. Pages that embed a link of 0.5.0 or earlier have it. */
function isDiagramOnly(): boolean {
  return new URLSearchParams(location.search).has('figure');
}

/** Shown if the URL contains no design, or an invalid one. */
function NoDesign({ problems }: { readonly problems: readonly LoadProblem[] }) {
  return (
    <main className="grid h-full place-items-center p-4">
      <div className="w-full max-w-md rounded-xl border border-line bg-surface p-6 shadow-raised">
        <h1 className="text-base font-semibold">No design to display</h1>
        {problems.length === 0 ? (
          <p className="mt-2 text-sm text-muted">
            The URL contains no design because the part after “#” is missing. Copy the complete link again.
          </p>
        ) : (
          <div className="mt-3">
            <ProblemList problems={problems} />
          </div>
        )}
        <a
          className="mt-4 inline-block text-sm font-medium text-accent underline"
          href="./"
          target="_blank"
          rel="noopener"
        >
          Open Quorate
        </a>
      </div>
    </main>
  );
}
