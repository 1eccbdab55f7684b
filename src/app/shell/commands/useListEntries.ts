import { labelShortcut } from '../../ui/keyLabels.ts';
import { type ElementActionList, offeredActions } from './offeredActions.ts';
import { useMemo } from 'react';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { isShown } from '#core/model/isShown.ts';
import { engine } from '#engine/editorEngine.ts';
import { applyAddition } from '../../commands/applyAddition.ts';
import { editField } from '../../commands/editField.ts';
import { jumpToElement } from '../../commands/jumpToElement.ts';
import { fieldsOfType } from '../../commands/searchFields.ts';
import { openRecent, useRecentFiles } from '../../features/import/recent.ts';
import { formatDateTime } from '../../features/saved-designs/formatDateTime.ts';
import { qualifiedName } from '../../state/referenceTargets.ts';
import { useEditor } from '../../state/store.ts';
import { useAnalysis } from '../../state/useAnalysis.ts';
import { commands } from './commands.ts';
import type { ListEntry } from './findEntries.ts';

/** The commands that open this list, and so are not listed in it. */
const OPENS_THIS = new Set(['commands', 'search']);

/** All entries of the command list: element actions, commands, recent files, elements and fields. */
export function useListEntries(): readonly ListEntry[] {
  const { index, design } = useAnalysis();
  const [selected] = useEditor((state) => state.selection);
  const recent = useRecentFiles();
  const hasElements = index.elements.length > 0;
  const offered = useMemo(() => offeredActions(design, selected), [design, selected]);
  const fields = useMemo(() => fieldEntries(index, selected), [index, selected]);
  const entriesOf = ({ element, actions }: ElementActionList): ListEntry[] =>
    actions.map(({ id, label, edit }) => ({
      group:
        element.id === selected ? 'Selected element' : `${engine.catalog.get(element.type)?.label} ${element.name}`,
      id: `action-${element.id}-${id}`,
      label,
      run: () => void applyAddition({ ok: true, label, edit }),
    }));
  return [
    ...offered.filter(({ element }) => element.id === selected).flatMap(entriesOf),
    ...commands
      .filter(({ id }) => !OPENS_THIS.has(id))
      .map(({ id, group, label, words, isDestructive, keys, run }) => ({
        group,
        id,
        label,
        words,
        isDestructive,
        detail: labelShortcut(keys),
        isMinor: hasElements && group === 'Start from',
        itemId: group === 'Add' ? id.replace('add-', '') : undefined,
        run,
      })),
    ...offered.filter(({ element }) => element.id !== selected).flatMap(entriesOf),
    ...recent.map(({ handle, at }) => ({
      group: 'Recent files',
      id: `recent-${at}-${handle.name}`,
      label: `Reopen ${handle.name}`,
      detail: formatDateTime(at),
      run: () => void openRecent(handle),
    })),
    ...index.elements.map((element) => ({
      group: 'Elements',
      id: element.id,
      label: qualifiedName(index, element),
      name: element.name,
      detail: engine.catalog.get(element.type)?.label,
      run: () => jumpToElement(element.id),
    })),
    ...fields,
  ];
}

/** An entry for each field of each type, which leads to the selected element or else to the first one that shows the field. */
function fieldEntries(index: DesignIndex, selected: ElementId | undefined): readonly ListEntry[] {
  const candidates = [...index.elements.filter(({ id }) => id === selected), ...index.elements];
  return [...groupBy(candidates, ({ type }) => engine.catalog.get(type))].flatMap(([type, elements]) =>
    (type ? fieldsOfType(type) : []).flatMap(({ name, note, words }) => {
      const element = elements.find((one) => isShown(note, one));
      if (!element) return [];
      return {
        group: 'Fields',
        id: `field-${element.id}-${name}`,
        label: `${note.label} of ${qualifiedName(index, element)}`,
        detail: type?.label,
        words,
        isMinor: true,
        needsSearch: true,
        run: () => editField(element.id, name),
      };
    }),
  );
}
