import { Panel } from '@xyflow/react';
import { StickyNote } from 'lucide-react';
import { showTab } from '../../state/shellState.ts';
import { select, useEditor } from '../../state/store.ts';
import { IconButton } from '../../ui/IconButton.tsx';

/** Marks a design that has a note, and opens it in the inspector. */
export function DesignNoteButton() {
  const hasNote = useEditor(({ history }) => (history.present.note ?? '').trim() !== '');
  if (!hasNote) return null;
  return (
    <Panel position="top-right" className="rounded-lg border border-line bg-raised p-0.5">
      <IconButton icon={StickyNote} label="Show design note" onClick={showDesignNote} />
    </Panel>
  );
}

function showDesignNote(): void {
  select([]);
  showTab('inspector');
}
