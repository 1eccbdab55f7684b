import { useDeferredValue, useMemo, useRef, useState, type FocusEvent, type ReactNode } from 'react';
import type { ElementId } from '../../../core/model/element.ts';
import { FONT_FAMILY, type Drawing } from '../../../diagram/drawing/drawing.ts';
import { DrawnItem } from './DrawnItem.tsx';
import { frameOf } from './frameOf.ts';
import { useLayoutTransition } from './useLayoutTransition.ts';
import type { ViewportControls } from './useViewport.ts';

interface Props {
  readonly drawing: Drawing;
  readonly controls: Pick<ViewportControls, 'viewport' | 'show'>;
  readonly selection: readonly ElementId[];
  /** Stays the same function, so that unchanged items need not be drawn again. */
  readonly onSelect: (id: ElementId, isAdding: boolean) => void;
  /** Drawn over it, in its coordinates. */
  readonly children?: ReactNode;
}

/** The figure itself: the tab key reaches one element, arrow keys walk to the others in reading order, Enter selects. */
export function DiagramView({ drawing, controls: { viewport, show }, selection, onSelect, children }: Props) {
  // The frame around what is selected may follow a frame later; a marquee goes first.
  const followed = useDeferredValue(selection);
  const parts = useRef<SVGGElement>(null);
  useLayoutTransition(parts, drawing);
  const selected = useMemo(() => new Set(followed), [followed]);
  const [tabStop, setTabStop] = useState<string>();
  const stops = drawing.items.filter((item) => !item.isCaption);
  const current = stops.find((item) => item.key === tabStop) ?? stops[0];
  const reach = ({ currentTarget, target }: FocusEvent<SVGGElement>): void => {
    const item = drawing.items[[...currentTarget.children].indexOf(target)];
    if (!item) return;
    setTabStop(item.key);
    const frame = frameOf(item);
    // What a pointer presses is seen, and would slip from under it.
    if (frame && target.matches(':focus-visible')) show(frame);
  };
  return (
    <svg
      role="group"
      aria-label={`Diagram of ${drawing.title}`}
      className="block h-full w-full select-none"
      fontFamily={FONT_FAMILY}
    >
      <g ref={parts} transform={`translate(${viewport.x} ${viewport.y}) scale(${viewport.scale})`} onFocus={reach}>
        {drawing.items.map((item) => (
          <DrawnItem
            key={item.key}
            item={item}
            isSelected={
              selected.has(item.elementId) ||
              (item.kind !== 'arrow' && item.alsoIds?.some((id) => selected.has(id)) === true)
            }
            isTabStop={item === current}
            onSelect={onSelect}
          />
        ))}
        {children}
      </g>
    </svg>
  );
}
