import { Archive, HardDrive, RotateCw } from 'lucide-react';
import { useEffect } from 'react';
import { refreshDesignList, useDesignList } from '../../state/designList.ts';
import { isBlank } from '../../state/isBlank.ts';
import { useEditor } from '../../state/store.ts';
import { useIsEvictable } from '../../state/useIsEvictable.ts';
import { Button } from '../../ui/Button.tsx';
import { testIds } from '../../ui/testIds.ts';
import { backUpEverything } from './backUp.ts';
import { DesignCard } from './DesignCard.tsx';
import { Trash } from './Trash.tsx';

/** Lists the designs saved in this browser. Renders nothing on a first visit. */
export function SavedDesigns() {
  const { state, listed, trashed } = useDesignList();
  const designId = useEditor((editor) => editor.designId);
  useEffect(() => void refreshDesignList(), [designId]);
  // The open design alone does not cause the list to be shown if it is blank.
  const shown = listed.filter(({ id, design }) => id !== designId || !design || !isBlank(design));
  const isEvictable = useIsEvictable(shown.length > 0);
  if (state === 'loading' || (state === 'ready' && shown.length === 0 && trashed.length === 0)) return null;
  return (
    <section aria-label="Your designs" data-test={testIds.keptDesigns} className="flex flex-col gap-3">
      <div className="flex flex-wrap items-center gap-3">
        <div className="flex-1">
          <h3 className="text-sm font-semibold">Designs saved in this browser</h3>
          {isEvictable && <p className="text-xs text-muted">The browser may delete them. Back them up to keep them.</p>}
        </div>
        <Button onClick={() => void backUpEverything()}>
          <Archive aria-hidden="true" size={14} /> Back up all designs
        </Button>
      </div>
      {state === 'failed' ? (
        <p className="flex flex-wrap items-center gap-3 rounded-lg border border-line bg-bad-soft px-3.5 py-2 text-sm">
          <HardDrive aria-hidden="true" size={16} className="text-bad" />
          <span className="flex-1">Cannot read browser storage.</span>
          <Button onClick={() => void refreshDesignList()}>
            <RotateCw aria-hidden="true" size={14} /> Try again
          </Button>
        </p>
      ) : (
        <ul className="grid gap-3.5 sm:grid-cols-3 lg:grid-cols-4">
          {shown.map((item) => (
            <li key={item.id}>
              <DesignCard item={item} isOpen={item.id === designId} />
            </li>
          ))}
        </ul>
      )}
      {state === 'ready' && trashed.length > 0 && <Trash designs={trashed} />}
    </section>
  );
}
