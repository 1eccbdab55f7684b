import { ListTree } from 'lucide-react';
import { memo, useCallback, useEffect, useRef, useState, type KeyboardEvent, type MouseEvent } from 'react';
import type { ElementId } from '#core/model/element.ts';
import { engine } from '#engine/editorEngine.ts';
import { rowElement } from '../../commands/focusRow.ts';
import { ancestorRowsOf, outlineRows, type OutlineRow } from '../../commands/outlineRows.ts';
import { useDiagramStyle } from '../../state/diagramStyle.ts';
import { useShownView } from '../../state/shownView.ts';
import { stateOf } from '../../state/elementState.ts';
import { openMenu } from '../../state/elementUi.ts';
import { select, useEditor } from '../../state/store.ts';
import { activeTool } from '../../state/tool.ts';
import { useShownState, type ShownState } from '../../state/useShownState.ts';
import { EmptyPanel } from '../../ui/EmptyPanel.tsx';
import { outlineTestId } from '../../ui/testIds.ts';
import { useLongPress } from '../../ui/useLongPress.ts';
import { VirtualRows } from '../../ui/VirtualRows.tsx';
import { handleOutlineKey } from './handleOutlineKey.ts';
import { OutlineRowView } from './OutlineRowView.tsx';

/** Designs up to this many elements are shown unfolded. */
const UNFOLDED_UP_TO = 200;

/** Which rows are expanded. The default for untouched rows depends on the size of the design. */
function useOpenRows(elementCount: number): {
  isOpen(id: ElementId): boolean;
  setOpen(ids: readonly ElementId[], open: boolean): void;
} {
  const [touched, setTouched] = useState<ReadonlyMap<ElementId, boolean>>(new Map());
  const byDefault = elementCount <= UNFOLDED_UP_TO;
  return {
    isOpen: (id) => touched.get(id) ?? byDefault,
    setOpen: (ids, open) => setTouched((known) => new Map([...known, ...ids.map((id) => [id, open] as const)])),
  };
}

/** Outlines with up to this many rows are rendered in full. */
const FULL_UP_TO = 100;

/** In pixels. */
const ROW_HEIGHT = 28;

/** The design as a tree. It is a table of contents, and a complete editor for keyboard and screen reader users. */
export function Outline() {
  return <OutlineTree {...useShownState('[data-pane="outline"] *')} />;
}

const OutlineTree = memo(function OutlineTree({ analysis, selection }: ShownState) {
  const { isOpen, setOpen } = useOpenRows(analysis.index.elements.length);
  const style = useDiagramStyle((state) => state.style);
  const view = useShownView();
  const [selectedId] = selection;
  const toReveal = selectedId === undefined ? [] : ancestorRowsOf(analysis.index, selectedId);
  const rows = outlineRows(analysis, isOpen);
  const tree = engine.nesting(analysis.design);
  const stopId = rows.find((row) => row.element.id === selectedId)?.element.id ?? rows[0]?.element.id;
  useRevealed(selectedId, toReveal, setOpen);
  // Keys that extend the selection continue from the element that was selected last.
  const lastId = selection.at(-1);
  const area = useRef<HTMLDivElement>(null);
  const ids = rows.map((row) => row.element.id);
  useLongPress(area, openHeld);
  const latest = useRef({ rows, setOpen });
  useEffect(() => {
    latest.current = { rows, setOpen };
  });
  // Stable callbacks, so that a selection change rerenders two rows instead of thousands.
  const onToggle = useCallback((row: OutlineRow) => latest.current.setOpen([row.element.id], row.isOpen !== true), []);
  const onKey = useCallback((event: KeyboardEvent<HTMLElement>) => handleOutlineKey(event, latest.current), []);
  const onPick = useCallback((event: MouseEvent, row: OutlineRow) => pick(event, row, latest.current.rows), []);
  return (
    <div ref={area} className="flex flex-col p-1.5">
      <h2 className="px-1.5 pb-1 text-xs font-semibold text-muted">Outline</h2>
      {rows.length === 0 && <EmptyPanel icon={ListTree}>Elements that you add are listed here.</EmptyPanel>}
      {rows.length > 0 && (
        <div role="tree" aria-label="Design elements" aria-multiselectable="true" tabIndex={-1} className="select-none">
          <VirtualRows
            keys={ids}
            rowHeight={ROW_HEIGHT}
            fullUpTo={FULL_UP_TO}
            pinned={[stopId, lastId].map((id) => ids.indexOf(id ?? ''))}
          >
            {(at) => {
              const row = rows[at];
              return (
                row && (
                  <OutlineRowView
                    row={row}
                    state={stateOf(analysis, row.element, style, view)}
                    icon={tree.node(row.element.id)?.icon ?? row.element.type}
                    isSelected={selection.includes(row.element.id)}
                    isTabStop={row.element.id === stopId}
                    onToggle={onToggle}
                    onKey={onKey}
                    onPick={onPick}
                    onMenu={openMenuOf}
                  />
                )
              );
            }}
          </VirtualRows>
        </div>
      )}
    </div>
  );
});

function openMenuOf(event: MouseEvent, { element: { id } }: OutlineRow): void {
  event.preventDefault();
  // Focus synchronously, because a menu closes if it loses the focus later.
  rowElement(id)?.focus();
  openMenu({ elementId: id, x: event.clientX, y: event.clientY }, useEditor.getState().selection);
}

/** Expands and scrolls to an element that was selected elsewhere. */
function useRevealed(
  id: string | undefined,
  ancestors: readonly string[],
  setOpen: (ids: readonly string[], open: boolean) => void,
): void {
  const key = ancestors.join(' ');
  useEffect(() => {
    if (key !== '') setOpen(key.split(' '), true);
    const frame = requestAnimationFrame(() => {
      if (id !== undefined)
        document.querySelector(`[data-test="${outlineTestId(id)}"]`)?.scrollIntoView({ block: 'nearest' });
    });
    return () => cancelAnimationFrame(frame);
    // Only a new selection expands rows, so rows that the user collapses afterward stay collapsed.
    // eslint-disable-next-line react/exhaustive-deps
  }, [id]);
}

/** A click selects. With Ctrl or the multi-select tool it toggles. With Shift it selects the range from the first selected row. */
function pick(event: MouseEvent, row: OutlineRow, rows: readonly OutlineRow[]): void {
  const { selection } = useEditor.getState();
  const { id } = row.element;
  if (event.ctrlKey || event.metaKey || activeTool() === 'several') {
    select(selection.includes(id) ? selection.filter((other) => other !== id) : [...selection, id]);
    return;
  }
  const order = rows.map((other) => other.element.id);
  const from = order.indexOf(selection[0] ?? '');
  if (!event.shiftKey || from === -1) {
    select([id]);
    return;
  }
  const to = order.indexOf(id);
  const range = order.slice(Math.min(from, to), Math.max(from, to) + 1);
  select(from <= to ? range : range.reverse());
}

/** Opens the menu of a row after a long press. */
function openHeld(target: Element, at: { readonly x: number; readonly y: number }): void {
  const row = target.closest<HTMLElement>('[role="treeitem"]');
  const elementId = row?.dataset['element'];
  // Focus the row, so that menu actions apply to the outline.
  row?.focus();
  if (elementId) openMenu({ elementId, ...at }, useEditor.getState().selection);
}
