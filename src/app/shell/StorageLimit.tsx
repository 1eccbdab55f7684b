import { FileDown } from 'lucide-react';
import { saveInPlace } from '../commands/saveInPlace.ts';
import { useSaving } from '../state/saving.ts';
import { useEditor } from '../state/store.ts';
import { useFileStatus } from '../state/useFileStatus.ts';
import { useIsEvictable } from '../state/useIsEvictable.ts';

/** Offers a file beside "saved" if the browser may delete its copy. A design that has a file shows the state of that instead. */
export function StorageLimit() {
  const isSaved = useSaving(({ at, phase }) => at !== undefined && phase !== 'failed');
  const isEditable = useEditor((state) => !state.readOnly);
  const hasFile = useFileStatus() !== undefined;
  if (!useIsEvictable(isSaved && isEditable) || hasFile) return null;
  return (
    <button
      type="button"
      title="This browser may delete saved designs when disk space is low, or after a week without a visit."
      onClick={() => void saveInPlace()}
      className="-mr-1 flex min-h-6 min-w-6 items-center justify-center gap-1 rounded px-1 font-medium text-accent hover:bg-hover"
    >
      <FileDown aria-hidden="true" size={13} /> <span className="max-md:sr-only">Save to a file</span>
    </button>
  );
}
