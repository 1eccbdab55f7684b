import { spanTitle } from '../../cards/frameSpans.ts';
import type { LinkEnd } from '../../model/cardDiagram.ts';
import { distance, interpolatePoint } from '../geometry.ts';
import type { Point } from '../layout.ts';
import { FRAME } from '../layoutBlock.ts';
import type { Anchor, PlacedLink, PlacedSpan, Rect, Scene } from '../scene.ts';
import { LABEL_LINE_HEIGHT } from '../tierGraph.ts';
import { widthOf } from '../typesetCard.ts';
import { borderOf, boundsAround, contains, grow, overlaps, pathHits } from '../untangle/obstacles.ts';
import { findGridRoute, type Surroundings } from './findGridRoute.ts';
import { typesetTitle } from '../typesetTitle.ts';

type Boxes = Omit<Scene, 'links'>;

/** Routing more new lines than this would take seconds. */
const MAX_NEW_LINES = 40;

/** Draws links between boxes that have been moved. A link takes a known route between its ends, or else gets a new one. Undefined if there is none. */
export function holdLinks(
  own: readonly PlacedLink[],
  known: readonly PlacedLink[],
  boxes: Boxes,
): PlacedLink[] | undefined {
  const rectOf = createRectFinder(boxes);
  const endsOf = ({ ends, link }: PlacedLink): [Rect, Rect] => [rectOf(ends[0], link.from), rectOf(ends[1], link.to)];
  // The title of a failed frame is longer, and can be in the way of a known route.
  const titles = boxes.spans.filter(({ span }) => spanTitle(span) !== span.title).map(titleOf);
  const unused = new Set(known.filter(({ points }) => !titles.some((title) => pathHits(points, grow(title, 3)))));
  const held = new Map<PlacedLink, PlacedLink>();
  const unlabeled: PlacedLink[] = [];
  const byId = new Map([...unused].map((one) => [one.link.id, one]));
  // Each link has the first choice of its own route.
  for (const isOwn of [true, false]) {
    for (const one of own.filter((link) => !held.has(link))) {
      const ends = endsOf(one);
      const candidates = isOwn ? [byId.get(one.link.id) ?? []].flat() : [...unused];
      const route = candidates.find((other) => other.link.meaning === one.link.meaning && pointsBetween(ends, other));
      if (!route) continue;
      unused.delete(route);
      const hasLabel = route.link.label.join('\n') === one.link.label.join('\n');
      held.set(one, {
        ...one,
        points: pointsBetween(ends, route) ?? [],
        badge: route.badge,
        label: hasLabel ? route.label : [],
      });
      if (!hasLabel) unlabeled.push(one);
    }
  }
  const unrouted = own.filter((link) => !held.has(link));
  if (unrouted.length > MAX_NEW_LINES) return undefined;
  for (const one of unrouted) {
    const points = findGridRoute(endsOf(one), surroundingsOf(boxes, [...held.values()]));
    const [start, next] = points ?? [];
    if (!points || !start || !next) return undefined;
    held.set(one, { ...one, points, label: [], badge: interpolatePoint(start, next, 0.5) });
  }
  for (const one of [...unlabeled, ...unrouted].filter(({ link }) => link.label.length > 0)) {
    const placed = held.get(one) ?? one;
    held.set(one, { ...placed, label: placeLabel(placed, surroundingsOf(boxes, [...held.values()])) });
  }
  return own.flatMap((one) => held.get(one) ?? []);
}

function createRectFinder({ spans, cards, buses }: Boxes): (anchor: Anchor, end: LinkEnd) => Rect {
  const frames = new Map(spans.map(({ span, rect }) => [span.id, rect]));
  const rects = new Map([
    ...cards.map(({ card, rect }) => [card.elementId, rect] as const),
    ...buses.map(({ network, from, to }) => [network.elementId, boundsAround([from, to])] as const),
  ]);
  const rows = new Map(cards.flatMap((card) => card.rows.map(({ row, rect }) => [row.id, rect] as const)));
  return (anchor, { rowId = '' }) =>
    ('span' in anchor
      ? frames.get(anchor.span.id)
      : 'card' in anchor
        ? rects.get(anchor.card.elementId)
        : rows.get(rowId)) ?? boundsAround([]);
}

/** The points of a route from the border of one rectangle to that of another, in that order. Undefined if it has other ends. */
function pointsBetween([from, to]: readonly [Rect, Rect], { points }: PlacedLink): readonly Point[] | undefined {
  const touches = (rect: Rect, point: Point | undefined): boolean =>
    point !== undefined &&
    contains(grow(rect, 1), boundsAround([point])) &&
    !contains(grow(rect, -1), boundsAround([point]));
  return [points, points.toReversed()].find((own) => touches(from, own[0]) && touches(to, own.at(-1)));
}

function titleOf({ span, rect, titleShift = 0 }: PlacedSpan): Rect {
  const title = typesetTitle(span);
  const width = Math.min(rect.width - 2 * FRAME.padding, title.width);
  return { x: rect.x + FRAME.padding, y: rect.y + titleShift + 8, width, height: 16 + title.extraHeight };
}

function surroundingsOf({ spans, cards, buses }: Boxes, links: readonly PlacedLink[]): Surroundings {
  const titles = spans.filter(({ span }) => span.title !== '').map(titleOf);
  return {
    solids: [...cards.map(({ rect }) => rect), ...buses.map(({ label }) => label), ...titles],
    labels: links.flatMap(({ link, label }) => labelAreas(link.label, label)),
    paths: [
      ...links.map(({ points }) => points),
      ...buses.map(({ from, to }) => [from, to]),
      ...spans.map(({ rect }) => borderOf(rect)),
    ],
  };
}

function labelAreas(lines: readonly string[], starts: readonly Point[]): Rect[] {
  return starts.map(([x, y], at) => ({ x, y: y - 9, width: widthOf(lines[at] ?? '', 'detail'), height: 11 }));
}

/** The place beside a line where its label covers the least. Longer segments and their middles are preferred. */
function placeLabel({ link: { label }, points }: PlacedLink, { solids, labels, paths }: Surroundings): Point[] {
  const segments = points.slice(1).map((to, at) => [points[at] ?? to, to] as const);
  const candidates = segments
    .sort((a, b) => distance(...b) - distance(...a))
    .flatMap(([from, to]) =>
      [0.5, 0.35, 0.65, 0.2, 0.8, 0.1, 0.9].flatMap((share) =>
        placesAt(label, interpolatePoint(from, to, share), Math.abs(from[0] - to[0]) > Math.abs(from[1] - to[1])),
      ),
    );
  const costs = candidates.map((starts) =>
    labelAreas(label, starts).reduce((sum, area) => {
      const covered = [...solids, ...labels].filter((other) => overlaps(area, other));
      return sum + 4 * covered.length + paths.filter((path) => pathHits(path, grow(area, 1))).length;
    }, 0),
  );
  return candidates[costs.indexOf(Math.min(...costs))] ?? [];
}

/** A label is above or below a horizontal line, or to the right or left of a vertical one. */
function placesAt(label: readonly string[], [x, y]: Point, isHorizontal: boolean): Point[][] {
  const place = (left: (width: number) => number, baseline: (at: number) => number): Point[] =>
    label.map((line, at) => [left(widthOf(line, 'detail')), baseline(at)]);
  if (isHorizontal) {
    const above = (count: number) => (at: number) => y + (at - count + 1) * LABEL_LINE_HEIGHT - (at < count ? 6 : 0);
    const near = [1, label.length, 0].map((count) => place((width) => x - width / 2, above(count)));
    // Farther away, a label can clear the border of a frame that runs beside its line.
    const far = [6, 12, 18].flatMap((gap) => [
      place(
        (width) => x - width / 2,
        (at) => above(label.length)(at) - gap,
      ),
      place(
        (width) => x - width / 2,
        (at) => above(0)(at) + gap,
      ),
    ]);
    return [...near, ...far];
  }
  const middle = (at: number): number => y + (at - (label.length - 1) / 2) * LABEL_LINE_HEIGHT + 4;
  return [place(() => x + 9, middle), place((width) => x - 9 - width, middle)];
}
