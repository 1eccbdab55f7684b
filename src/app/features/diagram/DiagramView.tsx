import {
  startTransition,
  useDeferredValue,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type FocusEvent,
  type KeyboardEvent,
} from 'react';
import { flushSync } from 'react-dom';
import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import type { DrawingItem } from '#diagram/drawing/drawing.ts';
import { frameOf } from '#diagram/tiles/frameOf.ts';
import type { TiledDrawing, TileItem } from '#diagram/tiles/tiledDrawing.ts';
import { engine } from '#engine/editorEngine.ts';
import { useFocusRequest } from '../../commands/focusBox.ts';
import { focusRow } from '../../commands/focusRow.ts';
import { elementAt, lineOf, selectAt, selectLine, selectedLine, showsLine } from '../../state/selectedLine.ts';
import { isFocusedElement, selectedElements, toggleSelected } from '../../state/selection.ts';
import { showEditingPane } from '../../state/shellState.ts';
import { select, useEditor } from '../../state/store.ts';
import { isDialogOpen, isMenuFocused, isTyping } from '../../ui/isTyping.ts';
import { moveFocus } from '../../ui/moveFocus.ts';
import { adjacentItem } from './adjacentItem.ts';
import { DiagramBadges } from './DiagramBadges.tsx';
import { DrawnItem } from './DrawnItem.tsx';
import { isOutlined } from './isOutlined.ts';
import { itemsInView, renderedArea } from './itemsInView.ts';
import { originOf } from './localShapes.ts';
import { SinglePointMarks } from './SinglePointMarks.tsx';
import { useLayoutTransition } from './useLayoutTransition.ts';
import type { ViewportControls } from './useViewport.ts';

const STEPS: Readonly<Record<string, 1 | -1>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

interface Props {
  readonly drawing: TiledDrawing;
  /** The design that `drawing` shows. */
  readonly design: Design;
  readonly isStale: boolean;
  readonly controls: Pick<ViewportControls, 'viewport' | 'paneSize' | 'show'>;
  readonly selection: readonly ElementId[];
  readonly marksExamples: boolean;
}

/** Identifies an item across edits. */
interface Stop {
  readonly key: string;
  readonly elementId: ElementId;
  readonly tileId: string;
}

/**
 * Renders the diagram. It is one tab stop; arrow keys select items in reading order. Only visible items, the tab stop and the first selected
 * element are in the DOM.
 */
export function DiagramView({
  drawing,
  design,
  isStale,
  controls: { viewport, paneSize, show },
  selection,
  marksExamples,
}: Props) {
  // The selection frame may lag by one frame, so that the marquee stays responsive.
  const followed = useDeferredValue(selection);
  const selected = useMemo(() => new Set(followed), [followed]);
  const line = useEditor(selectedLine);
  const [stop, setStop] = useState<Stop>();
  const request = useFocusRequest((state) => state.request);
  const firstSelected = selection[0] === undefined ? undefined : drawing.locate(selection[0]);
  const requested = request && drawing.locate(request.id);
  const stopped = stop && findStop(drawing, stop);
  const isStopSelected = stopped !== undefined && selection.includes(stopped.item.elementId);
  const tabStop = (isStopSelected ? stopped : (firstSelected ?? stopped)) ?? adjacentItem(drawing, undefined, 1);
  const area = renderedArea(drawing, viewport, paneSize);
  const pinned = [stopped, tabStop, firstSelected, requested].filter((one) => one !== undefined);
  const rendered = itemsInView(drawing, area, pinned);
  const parts = useRef<SVGGElement>(null);
  useLayoutTransition(parts, drawing, rendered, viewport);

  const itemAt = (target: EventTarget | null): TileItem | undefined =>
    rendered[[...(parts.current?.children ?? [])].findIndex((child) => child === target)];
  const focusItem = (wanted: TileItem | undefined): void => {
    const child = parts.current?.children[rendered.findIndex(({ item }) => item === wanted?.item)];
    if (child instanceof SVGElement) moveFocus(() => child.focus({ preventScroll: true }));
  };

  /** The focused item followed by the items before it, nearest first. Undefined if no item has the focus. */
  const trail = useRef<readonly Element[]>(undefined);
  useLayoutEffect(() => {
    if (trail.current?.[0]?.isConnected !== false || document.activeElement !== document.body) return;
    const survivor = trail.current.find((one) => one.isConnected && one.hasAttribute('tabindex'));
    trail.current = undefined;
    focusItem(firstSelected ?? itemAt(survivor ?? null) ?? tabStop);
  });
  useEffect(() => {
    if (isStale) return;
    if (request) {
      useFocusRequest.setState({ request: undefined });
      if (!request.isWanted() || isTyping(document.activeElement) || isDialogOpen() || isMenuFocused()) return;
      if (requested) focusItem(requested);
      else {
        showEditingPane('outline');
        focusRow(request.id);
      }
      return;
    }
    // An edit or undo has selected another element than the focused one.
    const id = itemAt(document.activeElement)?.item.elementId;
    if (firstSelected && id !== undefined && !selection.includes(id) && !isFocusedElement(id)) focusItem(tabStop);
  });

  const onFocus = ({ target }: FocusEvent<SVGGElement>): void => {
    const focused = itemAt(target);
    if (!focused) return;
    trail.current = [...(parts.current?.children ?? [])].slice(0, rendered.indexOf(focused) + 1).toReversed();
    startTransition(() => setStop(stopAt(focused)));
    const frame = frameOf(focused);
    // Scroll only on keyboard focus: a clicked item is already visible and must not move from under the pointer.
    if (frame && target.matches(':focus-visible')) show(frame);
  };
  const onBlur = ({ target }: FocusEvent<SVGGElement>): void =>
    queueMicrotask(() => {
      if (target.isConnected && trail.current?.[0] === target) trail.current = undefined;
    });
  // Holding Space pans the view, so Space selects an item only on release.
  const spaceTarget = useRef<EventTarget>(undefined);
  const onKeyUp = ({ key, target }: KeyboardEvent<SVGGElement>): void => {
    const id = key === ' ' && target === spaceTarget.current ? elementAt(target) : undefined;
    if (id !== undefined) toggleSelected(id);
    if (key === ' ') spaceTarget.current = undefined;
  };
  const onKeyDown = (event: KeyboardEvent<SVGGElement>): void => {
    const { key, shiftKey, target } = event;
    const from = itemAt(target);
    if (!from || event.altKey || event.ctrlKey || event.metaKey) return;
    const next = itemAfter(drawing, from, key);
    if (next) {
      const nextLine = shiftKey ? undefined : lineOf(next.item);
      if (nextLine) selectLine(nextLine);
      else select([...new Set([next.item.elementId, ...(shiftKey ? selectedElements() : [])])]);
      flushSync(() => setStop(stopAt(next)));
      parts.current?.querySelector<SVGGElement>('[tabindex="0"]')?.focus({ preventScroll: true });
    } else if (key === ' ') spaceTarget.current = target;
    else if (key === 'Enter' && shiftKey) toggleSelected(from.item.elementId);
    // On a selected element, Enter renames.
    else if (key === 'Enter' && !selection.includes(elementAt(target) ?? '') && !showsLine(from.item, line))
      selectAt(target);
    else return;
    event.preventDefault();
  };
  const descriptions = describeItems(design, rendered);
  return (
    <svg
      role="group"
      aria-label={`Diagram of ${drawing.title}`}
      // Positioned absolutely, because the browser lays out all SVG text again each time a flex container measures the SVG.
      className="absolute inset-0 size-full select-none contain-strict"
      fontFamily={drawing.palette.font.family}
      textRendering="geometricPrecision"
    >
      <g
        ref={parts}
        transform={`translate(${viewport.x} ${viewport.y}) scale(${viewport.scale})`}
        onFocus={onFocus}
        onBlur={onBlur}
        onKeyDown={onKeyDown}
        onKeyUp={onKeyUp}
      >
        {rendered.map(({ tile, item }) => (
          <DrawnItem
            key={item.key}
            item={item}
            {...originOf(tile, item)}
            isSelected={isOutlined(item, selected) || showsLine(item, line)}
            isTabStop={item === tabStop?.item}
            description={descriptions.get(item)}
            element={marksExamples ? design.elements[item.elementId] : undefined}
          />
        ))}
        <SinglePointMarks drawing={drawing} />
        <DiagramBadges drawing={drawing} area={area} scale={viewport.scale} />
      </g>
    </svg>
  );
}

function itemAfter(drawing: TiledDrawing, from: TileItem, key: string): TileItem | undefined {
  const first = (): TileItem | undefined => adjacentItem(drawing, undefined, 1);
  if (key === 'Home') return first();
  if (key === 'End') return adjacentItem(drawing, first(), -1);
  const step = STEPS[key];
  return step && adjacentItem(drawing, from, step);
}

/** Accessible labels such as "alice, Server in kolab" for each element's first box, or its first line if it has no box. */
function describeItems(design: Design, rendered: readonly TileItem[]): ReadonlyMap<DrawingItem, string> {
  const items = rendered.map(({ item }) => item).filter((item) => !item.isCaption && !item.isStandby);
  const ranked = [...items.filter(({ kind }) => kind !== 'arrow'), ...items.filter(({ kind }) => kind === 'arrow')];
  const tree = engine.nesting(design);
  const first = new Map(ranked.toReversed().map((item) => [item.elementId, item]));
  return new Map(
    [...first].flatMap(([id, item]) => {
      const [element, container] = [design.elements[id], tree.node(tree.containerOf(id))?.element];
      const type = element && engine.catalog.get(element.type)?.label;
      return element ? [[item, `${element.name}, ${type}${container ? ` in ${container.name}` : ''}`] as const] : [];
    }),
  );
}

function stopAt({ tile, item }: TileItem): Stop {
  return { key: item.key, elementId: item.elementId, tileId: tile.id };
}

/** Finds the item of a tab stop. After an edit, the item may be in another tile: the tile of its element. */
function findStop(drawing: TiledDrawing, { key, elementId, tileId }: Stop): TileItem | undefined {
  for (const tile of [drawing.tiles.find(({ id }) => id === tileId), drawing.locate(elementId)?.tile]) {
    const item = tile?.items().find((one) => one.key === key);
    if (tile && item) return { tile, item };
  }
  return undefined;
}
