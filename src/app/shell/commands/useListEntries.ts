import { useMemo } from 'react';
import type { Action } from '../../../core/edits/verdict.ts';
import type { Design } from '../../../core/model/design.ts';
import type { ElementBase, ElementId } from '../../../core/model/element.ts';
import { engine } from '../../../engine/engine.ts';
import { applyAddition } from '../../commands/applyAddition.ts';
import { jumpToElement } from '../../commands/jumpToElement.ts';
import { openRecent, useRecentFiles } from '../../features/import/recent.ts';
import { formatDateTime } from '../../features/saved-designs/formatDateTime.ts';
import { qualifiedName } from '../../state/referenceTargets.ts';
import { useEditor } from '../../state/store.ts';
import { useAnalysis } from '../../state/useAnalysis.ts';
import { commands } from './commands.ts';
import type { ListEntry } from './findEntries.ts';

/** These commands lead to the list itself. */
const OPENS_THIS = new Set(['commands', 'search']);

/** All that the command list offers: actions of the selected element and of single ones, commands, recent files, elements. */
export function useListEntries(): readonly ListEntry[] {
  const { index, design } = useAnalysis();
  const [selected] = useEditor((state) => state.selection);
  const recent = useRecentFiles();
  const hasElements = index.elements.length > 0;
  const offered = useMemo(() => offeredActions(design, selected), [design, selected]);
  const entriesOf = ({ element, actions }: Offered): ListEntry[] =>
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
      .map(({ id, group, label, words, takesAway, keys, run }) => ({
        group,
        id,
        label,
        words,
        takesAway,
        detail: keys[0],
        isReplacing: hasElements && group === 'Start from',
        run,
      })),
    ...offered.filter(({ element }) => element.id !== selected).flatMap(entriesOf),
    ...recent.map(({ handle, at }) => ({
      group: 'Recent files',
      id: `recent-${at}-${handle.name}`,
      label: `Open ${handle.name} again`,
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
  ];
}

/** An element with what can be done with it. */
export interface Offered {
  readonly element: ElementBase;
  readonly actions: readonly Action[];
}

/**
 * What can be done with the selected element, and then with each that is the only one of its type: who searches for an
 * arbiter need not select the volume first.
 */
export function offeredActions(design: Design, selectedId: ElementId | undefined): readonly Offered[] {
  const elements = Object.values(design.elements);
  const count = new Map<string, number>();
  for (const { type } of elements) count.set(type, (count.get(type) ?? 0) + 1);
  const selected = elements.filter(({ id }) => id === selectedId);
  const single = elements.filter(({ id, type }) => id !== selectedId && count.get(type) === 1);
  return [...selected, ...single].map((element) => ({ element, actions: engine.actions(design, element.id) }));
}
