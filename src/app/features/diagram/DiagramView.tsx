import { useDeferredValue, useMemo, useRef, useState, type FocusEvent, type KeyboardEvent } from 'react';
import { flushSync } from 'react-dom';
import type { ElementId } from '../../../core/model/element.ts';
import { FONT_FAMILY } from '../../../diagram/drawing/drawing.ts';
import type { TiledDrawing, TileItem } from '../../../diagram/tiles/tiledDrawing.ts';
import { DiagramBadges } from './DiagramBadges.tsx';
import { DrawnItem } from './DrawnItem.tsx';
import { frameOf } from './frameOf.ts';
import { isSmall, itemsInView, renderedArea } from './itemsInView.ts';
import { SinglePointMarks } from './SinglePointMarks.tsx';
import { stepThrough } from './stepThrough.ts';
import { useLayoutTransition } from './useLayoutTransition.ts';
import type { ViewportControls } from './useViewport.ts';

const STEPS: Readonly<Record<string, 1 | -1>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

interface Props {
  readonly drawing: TiledDrawing;
  readonly controls: Pick<ViewportControls, 'viewport' | 'paneSize' | 'show'>;
  readonly selection: readonly ElementId[];
  /** Stays the same function, so that unchanged items need not be drawn again. */
  readonly onSelect: (id: ElementId, isAdding: boolean) => void;
  readonly hasBadges: boolean;
}

/** Identifies an item across edits. */
interface Stop {
  readonly key: string;
  readonly elementId: ElementId;
  readonly tileId: string;
}

/**
 * The diagram itself: the Tab key reaches one item, arrow keys go to the others in reading order, Enter selects. Only the items
 * in view are in the DOM, and those that can have the focus: the tab stop and the first selected element.
 */
export function DiagramView({
  drawing,
  controls: { viewport, paneSize, show },
  selection,
  onSelect,
  hasBadges,
}: Props) {
  // The frame around what is selected may follow a frame later; a marquee goes first.
  const followed = useDeferredValue(selection);
  const selected = useMemo(() => new Set(followed), [followed]);
  const [stop, setStop] = useState<Stop>();
  const tabStop = (stop && findStop(drawing, stop)) ?? stepThrough(drawing, undefined, 1);
  const pinned = [tabStop, selection[0] === undefined ? undefined : drawing.locate(selection[0])];
  const area = renderedArea(drawing, viewport, paneSize);
  const rendered = itemsInView(
    drawing,
    area,
    pinned.filter((one) => one !== undefined),
  );
  const parts = useRef<SVGGElement>(null);
  useLayoutTransition(parts, rendered, isSmall(drawing));

  const itemAt = (target: EventTarget): TileItem | undefined =>
    rendered[[...(parts.current?.children ?? [])].findIndex((child) => child === target)];
  const onFocus = ({ target }: FocusEvent<SVGGElement>): void => {
    const focused = itemAt(target);
    if (!focused) return;
    setStop(stopAt(focused));
    const frame = frameOf(focused);
    // An item that the pointer presses is visible, and must not move away from under it.
    if (frame && target.matches(':focus-visible')) show(frame);
  };
  const onKeyDown = (event: KeyboardEvent<SVGGElement>): void => {
    const step = STEPS[event.key];
    if (step === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    const next = stepThrough(drawing, itemAt(event.target), step);
    if (!next) return;
    event.preventDefault();
    flushSync(() => setStop(stopAt(next)));
    parts.current?.querySelector<SVGGElement>('[tabindex="0"]')?.focus();
  };
  return (
    <svg
      role="group"
      aria-label={`Diagram of ${drawing.title}`}
      // Out of the flow: each time a flex container measures an SVG element, the browser lays out all its text again.
      className="absolute inset-0 size-full select-none contain-strict"
      fontFamily={FONT_FAMILY}
      textRendering="geometricPrecision"
    >
      <g
        ref={parts}
        transform={`translate(${viewport.x} ${viewport.y}) scale(${viewport.scale})`}
        onFocus={onFocus}
        onKeyDown={onKeyDown}
      >
        {rendered.map(({ tile, item }) => (
          <DrawnItem
            key={item.key}
            item={item}
            x={tile.x}
            y={tile.y}
            isSelected={
              selected.has(item.elementId) ||
              (item.kind !== 'arrow' && item.alsoIds?.some((id) => selected.has(id)) === true)
            }
            isTabStop={item === tabStop?.item}
            onSelect={onSelect}
          />
        ))}
        <SinglePointMarks drawing={drawing} />
        {hasBadges && <DiagramBadges drawing={drawing} area={area} scale={viewport.scale} />}
      </g>
    </svg>
  );
}

function stopAt({ tile, item }: TileItem): Stop {
  return { key: item.key, elementId: item.elementId, tileId: tile.id };
}

/** An edit may have moved the item to the tile of its element. */
function findStop(drawing: TiledDrawing, { key, elementId, tileId }: Stop): TileItem | undefined {
  for (const tile of [drawing.tiles.find(({ id }) => id === tileId), drawing.locate(elementId)?.tile]) {
    const item = tile?.items().find((one) => one.key === key);
    if (tile && item) return { tile, item };
  }
  return undefined;
}
