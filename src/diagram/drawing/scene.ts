import { groupBy } from '#core/model/groupBy.ts';
import type { Outline } from '../cards/arrangement.ts';
import type { CardGraph } from '../graphs/cardGraph.ts';
import { distance, interpolatePoint } from '../layout/geometry.ts';
import type { Layout, LayoutEdge, Point, Rect, Route } from '../layout/layout.ts';
import { axisOf, grow, segmentHits, segmentsOf, boundsAround } from '../layout/rects.ts';
import type { Card, Link, LinkEnd, Row } from '../model/cardDiagram.ts';
import { fitBox } from '../typeset/fitCard.ts';
import { busNameWidth, detourLabelOf } from '../typeset/lineLabels.ts';
import { isBox, LINE_HEIGHT, widthOf } from '../typeset/typesetCard.ts';
import type { TypesetCard } from '../typeset/typesetPeers.ts';

export interface PlacedSpan {
  readonly span: Outline;
  readonly rect: Rect;
  /** The outline that encloses this item, if any. */
  readonly parent: Outline | undefined;
}

export interface PlacedCard extends TypesetCard {
  readonly parent: Outline | undefined;
}

/** A network drawn as a line. Its name is above the line or at its left end, and its switches follow the name. */
export interface PlacedBus {
  readonly network: Card;
  readonly from: Point;
  readonly to: Point;
  readonly label: Rect;
  readonly parent: Outline | undefined;
}

/** What a line is attached to. */
export type Anchor = { readonly span: Outline } | { readonly card: Card } | { readonly row: Row };

export interface PlacedLink {
  readonly link: Link;
  /** The corners of the line, from `link.from` to `link.to`. */
  readonly points: readonly Point[];
  readonly ends: readonly [Anchor, Anchor];
  /** The start of the baseline of each line of the label. */
  readonly label: readonly Point[];
}

/** The contents of the workbench style at their places in a layout. */
export interface Scene {
  readonly spans: readonly PlacedSpan[];
  readonly cards: readonly PlacedCard[];
  readonly buses: readonly PlacedBus[];
  readonly links: readonly PlacedLink[];
}

export function sceneOf(graph: CardGraph, { rects, routes }: Layout): Scene {
  const [spans, cards, buses] = [[] as PlacedSpan[], [] as PlacedCard[], [] as PlacedBus[]];
  const junctions = groupBy(
    graph.edges.flatMap(({ id, ends }) =>
      ends.map((end, at) => ({ end, x: routes.get(id)?.points.at(-at)?.[0] ?? 0 })),
    ),
    ({ end }) => end,
  );
  for (const { id, parentId, bus } of graph.nodes) {
    const [rect, parent] = [rects.get(id), graph.outlines.get(parentId)];
    const [span, card, network] = [graph.outlines.get(id), graph.cards.get(id), graph.networks.get(id)];
    if (!rect) continue;
    if (span) spans.push({ span, rect, parent });
    if (card) cards.push(placeCard(card, rect, parent));
    if (!network || !bus) continue;
    const xs = (junctions.get(id) ?? []).flatMap(({ x }) => [x - 3, x + 3]);
    const label = { ...rect, width: busNameWidth(network), ...(bus.isLocal && { y: rect.y + 2, height: 15 }) };
    const [left, y] = bus.isLocal
      ? [Math.min(rect.x, ...xs), rect.y + rect.height]
      : [rect.x + label.width, rect.y + rect.height / 2];
    buses.push({ network, parent, label, from: [left, y], to: [Math.max(rect.x + rect.width + 1, ...xs), y] });
  }
  return { spans, cards, buses, links: graph.edges.flatMap((edge) => placeLink(edge, routes.get(edge.id), graph)) };
}

function placeCard(typeset: TypesetCard, rect: Rect, parent: Outline | undefined): PlacedCard {
  const { x, y, width, height } = rect;
  return {
    ...typeset,
    ...(isBox(typeset.card) &&
      typeset.rows.length === 0 && { headerHeight: height, lines: fitBox(typeset.card, rect) ?? typeset.lines }),
    rect,
    parent,
    rows: typeset.rows.map((row) => ({ ...row, rect: { ...row.rect, x, y: y + row.rect.y, width } })),
  };
}

function placeLink({ id, ends, isReversed }: LayoutEdge, route: Route | undefined, graph: CardGraph): PlacedLink[] {
  const own = graph.links.get(id);
  if (!own || !route) return [];
  const { joinsRows } = route;
  const [points, fromId, toId] = isReversed ? [route.points.toReversed(), ends[1], ends[0]] : [route.points, ...ends];
  const anchorAt = (nodeId: string, { rowId }: LinkEnd): Anchor | undefined => {
    const [span, card] = [graph.outlines.get(nodeId), graph.cards.get(nodeId)?.card ?? graph.networks.get(nodeId)];
    const row = joinsRows ? card?.rows.find((one) => one.id === rowId) : undefined;
    return row ? { row } : card ? { card } : span && { span };
  };
  const [from, to] = [anchorAt(fromId, own.from), anchorAt(toId, own.to)];
  if (!from || !to) return [];
  const link = joinsRows ? own : { ...own, label: detourLabelOf(own) };
  return [{ link, points, ends: [from, to], label: labelStarts(link.label, route) }];
}

/** The lines of a label start at a vertical line on its left, and are otherwise centered. */
function labelStarts(lines: readonly string[], { label, points }: Route): Point[] {
  if (!label) return [];
  const beside = segmentsOf(points).find((segment) => axisOf(segment) === 1 && segmentHits(segment, grow(label, 8, 0)));
  const share = beside ? Number(beside[0][0] > label.x) : 0.5;
  const pitch = (label.height - LINE_HEIGHT) / Math.max(1, lines.length - 1);
  return lines.map((line, at) => [
    label.x + share * (label.width - widthOf(line, 'detail')),
    label.y + 11 + at * pitch,
  ]);
}

/** The place of a link's badge: the first point on its line that is clear of its arrowheads and of other lines. */
export function badgePoint(own: PlacedLink, { links, buses }: Scene): Point {
  const others = [
    ...links.flatMap((one) => (one === own ? [] : segmentsOf(one.points))),
    ...buses.map(({ from, to }) => [from, to] as const),
  ];
  const points = segmentsOf(own.points).flatMap((segment) =>
    [own.link.heads === 'both' ? 17 : 11, 24, 36, 48].map((length) =>
      interpolatePoint(...segment, Math.min(0.7, length / (distance(...segment) || 1))),
    ),
  );
  const isClear = (point: Point): boolean =>
    !others.some((segment) => segmentHits(segment, grow(boundsAround([point]), 6)));
  return points.find(isClear) ?? points[0] ?? [0, 0];
}
