import { HardDrive, History, ListOrdered, RotateCcw, Tag } from 'lucide-react';
import { useMemo, useState } from 'react';
import type { Design } from '#core/model/design.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { MAX_VERSIONS } from '#platform/persistence/versions.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { saveAsVersion } from '../../state/saving.ts';
import { openDialog } from '../../state/shellState.ts';
import { restoreDesign, currentDesign, notify, useEditor } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { EmptyPanel } from '../../ui/EmptyPanel.tsx';
import { formatDateTime } from './formatDateTime.ts';
import { formatRelativeTime } from './formatRelativeTime.ts';
import { useVersions } from './useVersions.ts';
import { VersionNameForm } from './VersionNameForm.tsx';
import { VersionPreview } from './VersionPreview.tsx';

/** Lists the versions of the open design, including its current state, to preview, name or restore them, or to plan a change from them. */
export function VersionsDialog({ onClose }: { readonly onClose: () => void }) {
  const readOnly = useEditor((state) => state.readOnly);
  const [versions, readAgain] = useVersions(saveAsVersion);
  const [chosenAt, choose] = useState<number>();
  const design = useEditor((state) => state.history.present);
  const text = useMemo(() => printDesign(design), [design]);
  const listed = typeof versions === 'string' ? [] : versions;
  const current = listed.find((version) => version.text === text);
  const chosen = listed.find(({ at }) => at === chosenAt) ?? current ?? listed[0];
  return (
    <Dialog title="Version history" wide isSteady onClose={onClose}>
      {versions === 'loading' && <EmptyPanel icon={History}>Loading versions…</EmptyPanel>}
      {versions === 'failed' && <EmptyPanel icon={HardDrive}>Cannot read browser storage.</EmptyPanel>}
      {typeof versions !== 'string' && !chosen && (
        <EmptyPanel icon={History}>
          No versions yet. A version is saved every minute while you work, and the last {MAX_VERSIONS} are retained.
        </EmptyPanel>
      )}
      {chosen && (
        <div className="grid gap-4 sm:grid-cols-[15rem_minmax(0,1fr)]">
          <ul aria-label="Versions" className="flex max-h-[60vh] flex-col gap-0.5 overflow-y-auto max-sm:max-h-48">
            {listed.map((version) => (
              <li key={version.at}>
                <button
                  type="button"
                  aria-pressed={version === chosen}
                  onClick={() => choose(version.at)}
                  className="w-full rounded-md px-2.5 py-1.5 text-left text-sm hover:bg-hover focus-visible:-outline-offset-2 aria-pressed:bg-accent-soft"
                >
                  <span className="flex items-center gap-1.5 font-medium">
                    {version.name !== undefined && (
                      <Tag aria-hidden="true" size={13} className="shrink-0 text-accent" />
                    )}
                    <span className="truncate">{version.name ?? formatRelativeTime(version.at)}</span>
                  </span>
                  <span className="block truncate text-xs text-muted">
                    {version === current && 'Current · '}
                    {version.name === undefined ? version.label : formatRelativeTime(version.at)}
                  </span>
                </button>
              </li>
            ))}
          </ul>
          <div className="flex min-w-0 flex-col gap-3">
            <VersionNameForm key={chosen.at} version={chosen} onSaved={readAgain} />
            <VersionPreview version={chosen}>
              {(earlier, differs) => (
                <>
                  <Button disabled={!differs} onClick={() => openDialog({ name: 'plan', versionAt: chosen.at })}>
                    <ListOrdered aria-hidden="true" size={14} /> Plan change from this version
                  </Button>
                  <Button
                    look="accent"
                    disabled={readOnly !== false || !differs}
                    onClick={() => {
                      onClose();
                      restoreVersion(earlier, formatDateTime(chosen.at));
                    }}
                  >
                    <RotateCcw aria-hidden="true" size={14} /> Restore this version
                  </Button>
                </>
              )}
            </VersionPreview>
          </div>
        </div>
      )}
    </Dialog>
  );
}

/** Restores a version as one undo step. The current design became a version when the dialog opened. */
function restoreVersion(design: Design, when: string): void {
  restoreDesign(`Restore the version from ${when}`, design);
  if (currentDesign() === design) notify(`Restored the version from ${when}. Use Undo to revert.`);
}
