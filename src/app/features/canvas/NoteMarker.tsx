import { StickyNote } from 'lucide-react';

/** Marks a box or pill that has a note; the tooltip shows the text. */
export function NoteMarker({ note }: { readonly note: string | undefined }) {
  if (note === undefined) return null;
  return (
    <span title={note} className="shrink-0 text-accent">
      <StickyNote aria-hidden="true" size={13} />
    </span>
  );
}
