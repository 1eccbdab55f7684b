import type { Outline } from '../cards/arrangement.ts';
import type { Card, Link, Row } from '../model/cardDiagram.ts';
import type { Layout, Point } from './layout.ts';
import { widthOf, type TextLine } from './typesetCard.ts';

export interface Rect {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** A range of y. */
export interface Band {
  readonly top: number;
  readonly bottom: number;
}

export interface PlacedSpan {
  readonly span: Outline;
  readonly rect: Rect;
  /** How much lower than usual the title is. */
  readonly titleShift?: number;
  /** The outline that encloses this item, if any. */
  readonly parent: Outline | undefined;
}

export interface PlacedRow {
  readonly row: Row;
  readonly rect: Rect;
  readonly lines: readonly TextLine[];
}

export interface PlacedCard {
  readonly card: Card;
  readonly rect: Rect;
  readonly parent: Outline | undefined;
  /** The height of the title and the fact lines below it. */
  readonly headerHeight: number;
  readonly lines: readonly TextLine[];
  readonly rows: readonly PlacedRow[];
}

/**
 * A network drawn as a line, vertical beside stacked cards. Its name is above the line, or at the left end between tiers. Its switches follow the
 * name.
 */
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
  /** The position of the link's badge: a point on the line that is clear of the label. */
  readonly badge: Point;
}

/** A fully positioned diagram in the workbench style, in points. */
export interface Scene {
  readonly spans: readonly PlacedSpan[];
  readonly cards: readonly PlacedCard[];
  readonly buses: readonly PlacedBus[];
  readonly links: readonly PlacedLink[];
}

/** A layout that can bring its own scene for the workbench style. */
export interface SceneLayout extends Layout {
  readonly scene?: Scene;
}

export function moveScene({ spans, cards, buses, links }: Scene, dx: number, dy: number): Scene {
  const point = ([x, y]: Point): Point => [x + dx, y + dy];
  const rect = (one: Rect): Rect => ({ ...one, x: one.x + dx, y: one.y + dy });
  return {
    spans: spans.map((one) => ({ ...one, rect: rect(one.rect) })),
    cards: cards.map((one) => ({
      ...one,
      rect: rect(one.rect),
      rows: one.rows.map((row) => ({ ...row, rect: rect(row.rect) })),
    })),
    buses: buses.map((one) => ({ ...one, from: point(one.from), to: point(one.to), label: rect(one.label) })),
    links: links.map((one) => ({
      ...one,
      points: one.points.map(point),
      label: one.label.map(point),
      badge: point(one.badge),
    })),
  };
}

export function joinScenes(scenes: readonly Scene[]): Scene {
  return {
    spans: scenes.flatMap((scene) => scene.spans),
    cards: scenes.flatMap((scene) => scene.cards),
    buses: scenes.flatMap((scene) => scene.buses),
    links: scenes.flatMap((scene) => scene.links),
  };
}

/** The tiers of one connected component, from the top: the bands that its blocks cover. */
export function tiersOf({ spans, cards }: Scene): Band[] {
  const tiers: { top: number; bottom: number }[] = [];
  const rects = [...spans.filter(({ span }) => 'level' in span), ...cards].map(({ rect }) => rect);
  for (const { y, height } of rects.sort((a, b) => a.y - b.y)) {
    const last = tiers.at(-1);
    if (last && y < last.bottom) last.bottom = Math.max(last.bottom, y + height);
    else tiers.push({ top: y, bottom: y + height });
  }
  return tiers;
}

/** The smallest rectangle around a scene, including the labels of its lines. */
export function boundsOf({ spans, cards, buses, links }: Scene): Rect {
  const corners = ({ x, y, width, height }: Rect): Point[] => [
    [x, y],
    [x + width, y + height],
  ];
  const points = [
    ...[...spans, ...cards].flatMap(({ rect }) => corners(rect)),
    ...buses.flatMap((bus) => [...corners(bus.label), bus.from, bus.to]),
    ...links.flatMap(({ link, points: line, label }) => [
      ...line,
      ...label,
      ...label.map(([x, y], at): Point => [x + widthOf(link.label[at] ?? '', 'detail'), y]),
    ]),
  ];
  let [left, top] = points[0] ?? [0, 0];
  let [right, bottom] = [left, top];
  for (const [x, y] of points) {
    [left, top, right, bottom] = [Math.min(left, x), Math.min(top, y), Math.max(right, x), Math.max(bottom, y)];
  }
  return { x: left, y: top, width: right - left, height: bottom - top };
}
