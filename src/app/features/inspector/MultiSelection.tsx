import { Copy, Trash2 } from 'lucide-react';
import { useDeferredValue } from 'react';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase } from '#core/model/element.ts';
import { engine } from '#engine/editorEngine.ts';
import { duplicateSelected } from '../../commands/copyElements.ts';
import { deleteSelected } from '../../commands/deleteSelected.ts';
import { qualifiedName } from '../../state/referenceTargets.ts';
import { select } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { VirtualRows } from '../../ui/VirtualRows.tsx';
import { AppearanceFields } from './AppearanceFields.tsx';
import { SharedForm } from './SharedForm.tsx';

/** The inspector for several elements: their common fields, a delete button, and a list for selecting one of them. */
export function MultiSelection({
  elements,
  index,
}: {
  readonly elements: readonly ElementBase[];
  readonly index: DesignIndex;
}) {
  // Deferred, because a marquee selects many elements in quick succession and must stay responsive.
  const type = engine.catalog.get(elements[0]?.type ?? '');
  const isOneType = elements.every((element) => element.type === type?.type);
  const listed = useDeferredValue(elements);
  return (
    <div className="flex flex-col gap-3">
      <h2 className="text-sm font-semibold">{elements.length} elements selected</h2>
      <div role="list" className="max-h-56 overflow-y-auto">
        <VirtualRows keys={listed.map(({ id }) => id)} rowHeight={28} fullUpTo={60}>
          {(at) => {
            const element = listed[at];
            return (
              element && (
                <div role="listitem" aria-posinset={at + 1} aria-setsize={listed.length}>
                  <button
                    type="button"
                    onClick={() => select([element.id])}
                    className="flex min-h-7 w-full items-center gap-2 rounded px-1 py-0.5 text-left text-sm hover:bg-hover max-lg:min-h-9"
                  >
                    <span className="min-w-0 truncate">{qualifiedName(index, element)}</span>
                    <span className="ml-auto shrink-0 text-xs text-faint">
                      {engine.catalog.get(element.type)?.label}
                    </span>
                  </button>
                </div>
              )
            );
          }}
        </VirtualRows>
      </div>
      <div className="flex flex-wrap gap-1.5">
        <Button look="danger" onClick={deleteSelected}>
          <Trash2 aria-hidden="true" size={14} /> Delete {elements.length}
        </Button>
        <Button onClick={duplicateSelected}>
          <Copy aria-hidden="true" size={14} /> Duplicate
        </Button>
        <Button onClick={() => select([])}>Clear selection</Button>
      </div>
      <AppearanceFields />
      {type && isOneType ? (
        <SharedForm key={type.type} elements={elements} type={type} index={index} />
      ) : (
        <p className="text-xs text-muted">To edit other properties together, select elements of the same type.</p>
      )}
    </div>
  );
}
