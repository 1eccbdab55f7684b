import type { Drawing, DrawingItem } from '#diagram/drawing/drawing.ts';
import type { Point } from '#diagram/layout/layout.ts';
import { measureText } from '#formats/measureText.ts';
import { pointOnLine } from '#diagram/tiles/frameOf.ts';

/** A rectangle, given by its top left corner and its size in points. */
type Area = Drawing['view'];

/** A badge to be placed on an item. */
interface Badge {
  readonly item: DrawingItem;
  readonly width: number;
  readonly height: number;
}

/**
 * The center of each badge: at a corner of its box or along its line, inside the diagram and clear of text and other badges. If
 * no position is free, the one with the least overlap.
 */
export function placeBadges(drawing: Pick<Drawing, 'view' | 'items'>, badges: readonly Badge[]): readonly Point[] {
  const taken = drawing.items.flatMap(wordsOf);
  return badges.map((badge) => {
    const places = candidatePositionsOf(badge).map((centre) => within(drawing.view, areaAt(centre, badge)));
    let best = places[0] ?? areaAt([0, 0], badge);
    let least = Infinity;
    for (const place of places) {
      const covered = taken.reduce((sum, area) => sum + overlap(place, area), 0);
      if (covered < least) [best, least] = [place, covered];
      if (covered === 0) break;
    }
    taken.push(best);
    return [best.x + best.width / 2, best.y + best.height / 2];
  });
}

/** The candidate positions for a badge, as fractions of a line's length, from the middle outward. */
const SHARES = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8];
/** The height of a label above or below a line. */
const LABEL_ROOM = 19;

function candidatePositionsOf({ item, width, height }: Badge): readonly Point[] {
  const { frame } = item;
  if (!frame) {
    const points = SHARES.map((share) => pointOnLine(item, share)).filter((point) => point !== undefined);
    const beside = (gap: number): readonly Point[] => points.map(([x, y]) => [x, y + gap]);
    return [
      ...beside(height / 2 + 3),
      ...beside(-height / 2 - 3),
      ...beside(height / 2 + LABEL_ROOM),
      ...beside(-height / 2 - LABEL_ROOM),
      ...points,
    ];
  }
  const [right, bottom] = [frame.x + frame.width, frame.y + frame.height];
  return [
    [right - 4, frame.y - 3],
    [right - width / 2, frame.y + 6 - height / 2],
    [right + width / 2 - 4, frame.y + frame.height / 2],
    [right - 4, bottom],
    [right - width / 2, bottom - 6 + height / 2],
    [frame.x + 4, bottom],
    [frame.x + 4, frame.y],
  ];
}

function areaAt([x, y]: Point, { width, height }: Badge): Area {
  return { x: x - width / 2, y: y - height / 2, width, height };
}

function within(view: Area, area: Area): Area {
  const x = Math.max(view.x, Math.min(area.x, view.x + view.width - area.width));
  const y = Math.max(view.y, Math.min(area.y, view.y + view.height - area.height));
  return { ...area, x, y };
}

function wordsOf({ shapes }: DrawingItem): Area[] {
  return shapes.flatMap((shape): Area[] => {
    if (shape.tag !== 'text') return [];
    const { x, y, text, fontSize, fontWeight, textAnchor } = shape;
    const width = measureText(text, fontSize, fontWeight);
    const before = { start: 0, middle: width / 2, end: width }[textAnchor ?? 'start'];
    // The text box reaches from the top of capital letters to the bottom of descenders.
    return [{ x: x - before, y: y - fontSize * 0.75, width, height: fontSize }];
  });
}

function overlap(a: Area, b: Area): number {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
  const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y);
  return width > 0 && height > 0 ? width * height : 0;
}
