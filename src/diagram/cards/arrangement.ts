import type { ElementId } from '#core/model/element.ts';
import type { Card, Frame, Link } from '../model/cardDiagram.ts';
import type { Positioned } from '../model/readingOrder.ts';

/** One outline of a frame. A location whose cards cannot be adjacent has several. */
export interface Outline {
  /** Unique in the diagram. It is the element's id for the first outline of a frame. */
  readonly id: string;
  /** Undefined for an outline that only groups cards with a common edge. */
  readonly frame: Frame | undefined;
  readonly title: string;
}

/** An outline around adjacent cards of a block. */
export interface FrameSpan extends Outline {
  /** The nesting depth: the number of spans that enclose this span. */
  readonly level: number;
  /** Indexes of its first and last card. */
  readonly first: number;
  readonly last: number;
}

/** A network that connects only cards of one block. */
export interface LocalBus {
  readonly network: Card;
  readonly links: readonly Link[];
}

/** Peers that are drawn in one row or column: the members of a cluster or pool, or similar clients. */
export interface Block {
  /** The id of its first card. */
  readonly id: ElementId;
  readonly cards: readonly [Card, ...Card[]];
  /** The outlines around the whole block that can hold other blocks too, in any rank. The outermost comes first. */
  readonly regions: readonly Outline[];
  /** Outer spans come first. */
  readonly spans: readonly FrameSpan[];
  /** The links between the cards of this block. */
  readonly links: readonly Link[];
  readonly buses: readonly LocalBus[];
  /** The cards are one above the other. */
  readonly isStacked: boolean;
  /** The block's vertical level in a view with `positions`, counted from the top. Tiers have even ranks, and networks the odd ranks between them. */
  readonly rank: number;
}

/** An edge ends at one card, or at the outer frame if all cards of the block share it. */
export interface EdgeEnd {
  /** The id of the block, or of the region at whose border the edge ends. */
  readonly blockId: ElementId;
  readonly cardId: ElementId | undefined;
}

/** A line that represents one link, or the same link of several cards. */
export interface SharedEdge {
  readonly link: Link;
  readonly from: EdgeEnd;
  readonly to: EdgeEnd;
}

/** In a sketch with more edges than this, lines to the same thing merge. */
export const MOST_SEPARATE_EDGES = 24;

/** The blocks and edges of one connected component of a diagram. */
export interface Arrangement extends Positioned {
  readonly blocks: readonly Block[];
  readonly edges: readonly SharedEdge[];
}
