import { memo } from 'react';
import { effectiveValue, exampleFields, valueOriginOf } from '#core/edits/valueOrigins.ts';
import type { ElementBase } from '#core/model/element.ts';
import { printSize } from '#core/model/size.ts';
import type { DrawingItem } from '#diagram/drawing/drawing.ts';
import { engine } from '#engine/editorEngine.ts';
import { lineOf } from '../../state/selectedLine.ts';
import { localShapes } from './localShapes.ts';
import { sameItem, sameShapes } from './sameItem.ts';
import { Shapes } from '../../ui/Shapes.tsx';

interface Props {
  readonly item: DrawingItem;
  /** The origin of the item's local shapes. */
  readonly x: number;
  readonly y: number;
  readonly isSelected: boolean;
  /** True for the diagram's only tab stop. Arrow keys move on from it. */
  readonly isTabStop: boolean;
  /** The name, type and container of the element, for its first item. */
  readonly description: string | undefined;
  /** The element whose example values are marked. */
  readonly element: ElementBase | undefined;
}

/** One item of the diagram. The pane handles clicks and drags, and finds the element by `data-element`. */
export const DrawnItem = memo(
  function DrawnItem({ item, x, y, isSelected, isTabStop, description, element }: Props) {
    const examples = examplesOf(element);
    const transform = x === 0 && y === 0 ? undefined : `translate(${x} ${y})`;
    if (item.isCaption) {
      return (
        <g transform={transform} className="pointer-events-none" aria-hidden="true">
          <LocalShapes shapes={localShapes(item)} examples={examples} />
        </g>
      );
    }
    return (
      <g
        transform={transform}
        role="button"
        aria-label={item.label}
        aria-pressed={isSelected}
        tabIndex={isTabStop ? 0 : -1}
        data-element={item.elementId}
        data-kind={item.kind}
        data-line={lineOf(item)?.key}
        data-owners={lineOf(item)?.elementIds.join(' ')}
        className="group cursor-pointer outline-none focus-visible:outline-offset-3 focus-visible:outline-ink focus-visible:outline-dashed"
        pointerEvents={item.kind === 'arrow' ? undefined : 'all'}
      >
        {description !== undefined && <desc>{description}</desc>}
        <ItemFrame item={item} isSelected={isSelected} />
        <LocalShapes shapes={localShapes(item)} examples={examples} />
      </g>
    );
  },
  (before, after) =>
    before.x === after.x &&
    before.y === after.y &&
    before.isSelected === after.isSelected &&
    before.isTabStop === after.isTabStop &&
    before.element === after.element &&
    before.description === after.description &&
    before.item.alsoIds?.join() === after.item.alsoIds?.join() &&
    sameItem(before.item, after.item),
);

/** An item that only moves keeps its local shapes. */
const LocalShapes = memo(Shapes, (a, b) => a.examples === b.examples && sameShapes(a.shapes, b.shapes));

/** The highlight of a selected or hovered element: a frame around a box, or a band along an arrow. The focus adds a dashed ring. */
function ItemFrame({ item, isSelected }: { readonly item: DrawingItem; readonly isSelected: boolean }) {
  const line = item.kind === 'arrow' ? localShapes(item).find((shape) => shape.tag === 'path') : undefined;
  if (line?.tag === 'path') {
    const look = isSelected
      ? 'stroke-accent/50'
      : 'stroke-transparent group-hover:stroke-accent/25 group-focus-visible:stroke-accent/60';
    return (
      <path
        d={line.d}
        transform={line.transform}
        className={`fill-none ${look}`}
        strokeWidth={10}
        pointerEvents="stroke"
      />
    );
  }
  if (!item.frame) return null;
  const { width, height } = item.frame;
  const look = isSelected ? 'stroke-accent' : 'stroke-transparent group-hover:stroke-accent/40';
  return (
    <rect
      x={-3}
      y={-3}
      width={width + 6}
      height={height + 6}
      rx={item.kind === 'group' ? 12 : 8}
      strokeWidth={2.5}
      className={`pointer-events-none fill-none ${look}`}
    />
  );
}

/** The values of an element that are still as Quorate has made them up, as the diagram prints them. */
function examplesOf(element: ElementBase | undefined): string | undefined {
  const type = element?.valueOrigins && engine.catalog.get(element.type);
  if (!type) return undefined;
  return exampleFields(type)
    .filter(([field, note]) => valueOriginOf(element, field, note) === 'example')
    .map(([field, note]) => effectiveValue(element, field, note))
    .map((value) => (typeof value === 'number' ? printSize(value) : value))
    .join('\n');
}
