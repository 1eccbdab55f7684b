import { observeElementRect, useVirtualizer } from '@tanstack/react-virtual';
import type { RefObject } from 'react';
import { rowsToRender } from './VirtualRows.tsx';

const ROW_HEIGHT = 36;
const OVERSCAN = 6;

export interface VisibleRows {
  /** `gap` is the height of the rows that are left out above this one, in pixels. */
  readonly rows: readonly { readonly index: number; readonly gap: number }[];
  readonly gapBelow: number;
  /** The ref for each row, which needs its index in `data-index`. */
  readonly measure: ((row: Element | null) => void) | undefined;
}

/** The rows of a long table that are in view or near a pinned row. A table of up to `fullUpTo` rows is rendered in full. */
export function useVisibleRows(
  scroller: RefObject<HTMLElement | null>,
  count: number,
  fullUpTo: number,
  pinned: readonly number[] = [],
): VisibleRows {
  const enabled = count > fullUpTo;
  // The build does not use React Compiler.
  // eslint-disable-next-line react/incompatible-library
  const virtualizer = useVirtualizer({
    enabled,
    count,
    getScrollElement: () => scroller.current,
    estimateSize: () => ROW_HEIGHT,
    // A closed dialog has no size yet, and the row that gets the focus must be there when it opens.
    initialRect: { width: 0, height: 1 },
    observeElementRect: (instance, report) =>
      observeElementRect(instance, ({ width, height }) => report({ width, height: height || 1 })),
    measureElement: (row) => row.clientHeight || ROW_HEIGHT,
    overscan: OVERSCAN,
    rangeExtractor: (range) => rowsToRender(range, pinned),
  });
  if (!enabled)
    return { rows: Array.from({ length: count }, (_, index) => ({ index, gap: 0 })), gapBelow: 0, measure: undefined };
  const items = virtualizer.getVirtualItems();
  return {
    rows: items.map(({ index, start }, at) => ({ index, gap: start - (items[at - 1]?.end ?? 0) })),
    gapBelow: virtualizer.getTotalSize() - (items.at(-1)?.end ?? 0),
    measure: virtualizer.measureElement,
  };
}

/** Takes the place of rows that are out of view. */
export function Gap({ height }: { readonly height: number }) {
  return height > 0 && <tr aria-hidden="true" style={{ height }} />;
}
