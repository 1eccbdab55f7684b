import { Command as List } from 'cmdk';
import { useEffect, useEffectEvent, useState } from 'react';
import { describeIgnored } from '#core/search/findLeniently.ts';
import { focusIfLost, focusNewElement, focusedViewOf } from '../../commands/focusNewElement.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { useEditor } from '../../state/store.ts';
import { searchEntries, type EntryGroup } from './findEntries.ts';
import { useListEntries } from './useListEntries.ts';

const GROUP =
  '[&_[cmdk-group-heading]]:px-2 [&_[cmdk-group-heading]]:pt-2 [&_[cmdk-group-heading]]:pb-1 [&_[cmdk-group-heading]]:text-xs [&_[cmdk-group-heading]]:font-semibold [&_[cmdk-group-heading]]:text-muted';

/**
 * Searches commands, actions of the selected element, and elements by name. `typed` is the initial query. With `isEntered`, the
 * first result runs at once.
 */
export function CommandList({
  typed = '',
  isEntered = false,
  onClose,
}: {
  readonly typed?: string | undefined;
  readonly isEntered?: boolean | undefined;
  readonly onClose: () => void;
}) {
  const entries = useListEntries();
  // `typed` and `isEntered` can still change between the first render and the opening of the dialog.
  const [edited, setEdited] = useState<string>();
  const search = edited ?? typed;
  const found = searchEntries(entries, search);
  const groups = found.matches;
  const [marked, setMarked] = useState<string>();
  const pick = (run: () => void): void => {
    onClose();
    // Run after the dialog has restored the focus, because the command may move it.
    queueMicrotask(() => {
      const [before] = useEditor.getState().selection;
      run();
      focusNewElement(before, focusedViewOf(document.activeElement));
      focusIfLost();
    });
  };
  const takeFirst = useEffectEvent(() => {
    const first = groups[0]?.entries[0];
    if (first && found.ignored.length === 0) pick(first.run);
  });
  useEffect(() => {
    if (isEntered) takeFirst();
  }, [isEntered]);
  return (
    <Dialog title="Commands" isSteady onClose={onClose}>
      <List label="Commands" loop shouldFilter={false} value={marked ?? firstOf(groups)} onValueChange={setMarked}>
        <List.Input
          data-autofocus
          data-search
          aria-label="Search commands and elements"
          placeholder="Search commands and elements"
          className="w-full rounded-md border border-line-strong bg-surface px-3 py-2 text-sm placeholder:text-faint"
          value={search}
          onValueChange={(next) => {
            setEdited(next);
            setMarked(firstOf(searchEntries(entries, next).matches));
          }}
        />
        <List.List className="mt-2 max-h-[50vh] overflow-y-auto">
          {groups.map((group) => (
            <Group key={group.heading} group={group} onPick={pick} />
          ))}
        </List.List>
        <p role="status" className="px-2 text-center text-sm text-muted">
          {groups.length === 0 && <span className="block py-5">No matching commands or elements.</span>}
          {found.ignored.length > 0 && <span className="block pt-2">{describeIgnored(found)}</span>}
        </p>
      </List>
    </Dialog>
  );
}

function Group({ group, onPick }: { readonly group: EntryGroup; readonly onPick: (run: () => void) => void }) {
  return (
    <List.Group heading={group.heading} className={GROUP}>
      {group.entries.map(({ id, label, detail, run }) => (
        <List.Item
          key={id}
          value={id}
          onSelect={() => onPick(run)}
          className="flex cursor-pointer items-baseline gap-3 rounded-md px-2 py-1.5 text-sm data-[selected=true]:bg-hover max-lg:py-2.5"
        >
          <span className="min-w-0 flex-1 truncate">{label}</span>
          {detail !== undefined && <span className="shrink-0 text-xs text-muted">{detail}</span>}
        </List.Item>
      ))}
      {group.more > 0 && <p className="px-2 py-1.5 text-xs text-muted">{group.more} more. Type to search.</p>}
    </List.Group>
  );
}

function firstOf(groups: readonly EntryGroup[]): string {
  return groups[0]?.entries[0]?.id ?? '';
}
