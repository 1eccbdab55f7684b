import { Undo2 } from 'lucide-react';
import type { SavedDesign } from '#platform/persistence/savedDesign.ts';
import { TRASH_DAYS } from '#platform/persistence/trash.ts';
import { listedTitle, restoreSaved } from '../../state/designList.ts';
import { openDialog } from '../../state/shellState.ts';
import { Button } from '../../ui/Button.tsx';
import { formatRelativeTime } from './formatRelativeTime.ts';

/** Lists the deleted designs, to restore or erase them. */
export function Trash({ designs }: { readonly designs: readonly SavedDesign[] }) {
  return (
    <details open className="rounded-lg border border-line bg-surface text-sm">
      <summary className="cursor-pointer rounded-lg px-3.5 py-2">
        <span className="font-semibold">Trash ({designs.length})</span>{' '}
        <span className="ml-1.5 text-xs text-muted">Deleted designs are erased after {TRASH_DAYS} days.</span>
      </summary>
      <ul aria-label="Trash" className="max-h-56 overflow-y-auto">
        {designs.map((saved) => (
          <TrashRow key={saved.id} saved={saved} />
        ))}
      </ul>
    </details>
  );
}

function TrashRow({ saved }: { readonly saved: SavedDesign }) {
  const title = listedTitle(saved);
  return (
    <li className="flex items-center gap-2 border-t border-line py-1.5 pr-1.5 pl-3.5">
      <span className="min-w-0 flex-1">
        <span className="block truncate font-medium">{title}</span>
        <span className="block truncate text-xs text-muted">Deleted: {formatRelativeTime(saved.deletedAt ?? 0)}</span>
      </span>
      <Button aria-label={`Restore ${title}`} onClick={() => void restoreSaved(saved)}>
        <Undo2 aria-hidden="true" size={14} /> Restore
      </Button>
      <Button look="danger" aria-label={`Erase ${title}…`} onClick={() => openDialog({ name: 'erase', saved })}>
        Erase…
      </Button>
    </li>
  );
}
