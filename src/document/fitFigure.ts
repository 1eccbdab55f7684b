import type { DrawingItem } from '#diagram/drawing/drawing.ts';
import type { PublishedDrawing } from '#diagram/image/publishDrawing.ts';
import { smallestFontOf } from '#diagram/image/printImage.ts';
import { writeSvg } from '#diagram/image/writeSvg.ts';
import { PIXELS_PER_MM, POINTS_PER_PIXEL, READABLE_SIZE } from '#diagram/model/page.ts';
import type { FigureBlock } from '#formats/document.ts';

/** The space for a figure, in millimeters. */
export interface Room {
  readonly width: number;
  readonly height: number;
}

export type Picture = Pick<FigureBlock, 'svg' | 'width' | 'height'>;
type Span = readonly [start: number, end: number];

/** The size of a figure's smallest text if there is room, in points. Larger figures would only add pages. */
const USUAL_SIZE = 7;
/** A figure is made smaller, as far as it stays readable, to leave half of its page to the text. In millimeters. */
const MOST_SHARED_HEIGHT = 105;
/** Rounding must not take the text below the readable size. */
const LEAST_SIZE = READABLE_SIZE + 0.02;

/** The drawing at a size that fits the room. Undefined if its text would not be readable. */
export function fitFigure(drawing: PublishedDrawing, room: Room): Picture | undefined {
  const { width, height } = drawing.view;
  const halfPage = (MOST_SHARED_HEIGHT * PIXELS_PER_MM) / height;
  const scale = Math.min(
    Math.max(scaleFor(drawing, LEAST_SIZE), Math.min(scaleFor(drawing, USUAL_SIZE), halfPage)),
    (room.width * PIXELS_PER_MM) / width,
    (room.height * PIXELS_PER_MM) / height,
  );
  return scale < scaleFor(drawing, LEAST_SIZE) ? undefined : pictureOf(drawing, scale);
}

/** The drawing in as many parts as its text needs to be readable, in reading order. The cuts avoid boxes where they can. */
export function splitFigure(drawing: PublishedDrawing, room: Room): readonly Picture[] {
  const whole = fitFigure(drawing, room);
  if (whole) return [whole];
  const { view } = drawing;
  const scale = scaleFor(drawing, LEAST_SIZE);
  const placed = drawing.items.map((item) => ({ item, ...boundsOf(item, drawing) }));
  const boxes = placed.filter(({ item }) => item.frame);
  const overlaps = (a: Span, b: Span): boolean => a[0] <= b[1] && b[0] <= a[1];
  const rows = cut(
    [view.y, view.y + view.height],
    (room.height * PIXELS_PER_MM) / scale,
    boxes.map(({ y }) => y),
  );
  return rows.flatMap((y) => {
    const inRow = boxes.filter((box) => overlaps(box.y, y)).map(({ x }) => x);
    return cut([view.x, view.x + view.width], (room.width * PIXELS_PER_MM) / scale, inRow).map((x) => {
      const items = placed.filter((one) => overlaps(one.x, x) && overlaps(one.y, y)).map(({ item }) => item);
      return pictureOf(
        { ...drawing, items, view: { x: x[0], y: y[0], width: x[1] - x[0], height: y[1] - y[0] } },
        scale,
      );
    });
  });
}

function scaleFor(drawing: PublishedDrawing, textSize: number): number {
  const font = smallestFontOf(drawing);
  return Number.isFinite(font) ? textSize / POINTS_PER_PIXEL / font : 1;
}

/** The document has its own alternative text. */
function pictureOf(drawing: PublishedDrawing, scale: number): Picture {
  const { width, height } = drawing.view;
  return { svg: writeSvg({ ...drawing, description: '' }, { scale }), width: width * scale, height: height * scale };
}

/** How far a label or an arrowhead can be from its line. */
const LABEL_REACH = 150;

function boundsOf(
  { frame, connector, bus }: DrawingItem,
  { view }: PublishedDrawing,
): { readonly x: Span; readonly y: Span } {
  const points = frame ? undefined : (connector?.points ?? bus);
  const around = (values: readonly number[]): Span => [
    Math.min(...values) - LABEL_REACH,
    Math.max(...values) + LABEL_REACH,
  ];
  if (points) return { x: around(points.map(([x]) => x)), y: around(points.map(([, y]) => y)) };
  const { x, y, width, height } = frame ?? view;
  return { x: [x, x + width], y: [y, y + height] };
}

/** The distance of a cut from the box before it. */
const GAP = 4;

/** Divides a span into parts of at most a length. Each cut is in the later half of its part, where it crosses the fewest boxes. */
function cut([start, end]: Span, length: number, boxes: readonly Span[]): Span[] {
  if (end - start <= length) return [[start, end]];
  const crossings = (at: number): number => boxes.filter(([from, to]) => from < at && at < to).length;
  const best = boxes
    .map(([, to]) => to + GAP)
    .filter((at) => at > start + length / 2 && at < start + length)
    .reduce((a, b) => ((crossings(b) - crossings(a) || a - b) < 0 ? b : a), start + length);
  return [[start, best], ...cut([best, end], length, boxes)];
}
