import { FileWarning } from 'lucide-react';
import { useMemo, type ReactNode } from 'react';
import { diffDesigns } from '#core/edits/diffDesigns.ts';
import { shownTitle, type Design } from '#core/model/design.ts';
import { engine } from '#engine/editorEngine.ts';
import type { SavedVersion } from '#platform/persistence/versions.ts';
import { useEditor } from '../../state/store.ts';
import { ChangeItem } from '../../ui/ChangeItem.tsx';
import { DialogActions } from '../../ui/DialogActions.tsx';
import { EmptyPanel } from '../../ui/EmptyPanel.tsx';
import { DesignThumbnail } from './DesignThumbnail.tsx';

const MAX_CHANGES = 10;

/** The diagram of a version, and what restoring it would change. `children` holds the buttons. */
export function VersionPreview({
  version,
  children,
}: {
  readonly version: SavedVersion;
  readonly children: (design: Design, differs: boolean) => ReactNode;
}) {
  const current = useEditor((state) => state.history.present);
  const loaded = useMemo(() => engine.load(version.text), [version]);
  const changes = useMemo(
    () => (loaded.ok ? diffDesigns(engine.analyze(current).index, engine.analyze(loaded.value).index) : []),
    [loaded, current],
  );
  if (!loaded.ok) return <EmptyPanel icon={FileWarning}>This version is damaged and cannot be opened.</EmptyPanel>;
  return (
    <section aria-label="Version" className="flex min-w-0 flex-1 flex-col gap-3">
      <div className="rounded-lg border border-line bg-sunken p-2">
        <div className="mx-auto max-w-80">
          <DesignThumbnail design={loaded.value} />
        </div>
      </div>
      <h3 className="text-sm font-semibold">{shownTitle(loaded.value)}</h3>
      {changes.length > 0 && (
        <p className="text-sm text-muted">Restoring this version makes these changes to the current design:</p>
      )}
      {changes.length === 0 ? (
        <p className="text-sm text-muted">This version is identical to the current design.</p>
      ) : (
        <ul className="flex flex-col gap-2">
          {changes.slice(0, MAX_CHANGES).map((change) => (
            <ChangeItem key={`${change.kind} ${change.elementId ?? ''}`} change={change} />
          ))}
          {changes.length > MAX_CHANGES && (
            <li className="text-sm text-muted">and {changes.length - MAX_CHANGES} more changes</li>
          )}
        </ul>
      )}
      <DialogActions>{children(loaded.value, changes.length > 0)}</DialogActions>
    </section>
  );
}
