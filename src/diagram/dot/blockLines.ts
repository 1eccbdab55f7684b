import type { ElementId } from '#core/model/element.ts';
import type { DotAttributes } from '#formats/dot/dotAst.ts';
import { dotText, singleLine } from '#formats/dot/dotText.ts';
import type { Block } from '../cards/arrangement.ts';
import type { Slot } from '../cards/assignSlots.ts';
import { measureText } from '#formats/measureText.ts';
import type { Card, Link, LinkEnd } from '../model/cardDiagram.ts';

export const EDGE_FONT_SIZE = 11;
/** The least width of a gap with a label, in points. */
const SHORTEST_GAP = 170;

interface LineEnd {
  readonly cardId: ElementId;
  /** The Graphviz port of the row at which the line ends. */
  readonly port: string | undefined;
}

/** A link between two cards of a block. */
export interface BlockLine {
  readonly link: Link;
  /** The link goes from right to left. */
  readonly isBack: boolean;
  readonly left: LineEnd;
  readonly right: LineEnd;
  /** The index of the left card if the line runs straight between adjacent cards. Undefined if it runs below the cards. */
  readonly gap: number | undefined;
  readonly text: string;
}

export function placeLines({ cards, links }: Block, slots: readonly Slot[]): BlockLine[] {
  const columnOf = ({ cardId }: LinkEnd): number => cards.findIndex((card) => card.elementId === cardId);
  const endOf = ({ cardId, rowId }: LinkEnd): LineEnd => {
    const slot = slots.findIndex((rows) => rows.some((row) => row !== undefined && row.id === rowId));
    return { cardId, port: slot === -1 ? undefined : portName(slots, slot) };
  };
  return links.map((link) => {
    const isBack = columnOf(link.from) > columnOf(link.to);
    const [left, right] = isBack ? [link.to, link.from] : [link.from, link.to];
    const isFacing = left.rowId !== undefined && right.rowId !== undefined && columnOf(right) === columnOf(left) + 1;
    const gap = isFacing ? columnOf(left) : undefined;
    return { link, isBack, left: endOf(left), right: endOf(right), gap, text: singleLine(link.label.join(', ')) };
  });
}

/** Names a row's port. The DOT import reads a row's section from its port name, and a card's role from its class. */
export function portName(slots: readonly Slot[], slot: number): string {
  return `${slots[slot]?.find((row) => row !== undefined)?.section ?? ''}${slot}`;
}

/** Wraps the card in one table per port, because Graphviz routes a line below the cards only from a port that reaches the node's bottom. */
export function withPortsBelow(table: string, { elementId }: Card, lines: readonly BlockLine[]): string {
  const ends = lines.flatMap(({ gap, left, right }) => (gap === undefined ? [left, right] : []));
  const ports = new Set(ends.flatMap(({ cardId, port }) => (cardId === elementId ? (port ?? []) : [])));
  return [...ports].reduce(
    (inner, port) =>
      `<table port="below_${port}" border="0" cellspacing="0" cellpadding="0"><tr><td>${inner}</td></tr></table>`,
    table,
  );
}

/**
 * The ports and the label of a line. A `label` would bend an edge within a rank, and Graphviz puts an `xlabel` on the line,
 * so the text is a `taillabel` at a computed offset. `step` is the length of one unit of `minlen`, in points.
 */
export function lineAttributes(line: BlockLine, all: readonly BlockLine[], step: number): DotAttributes {
  const { left, right, gap, text } = line;
  const portAt = ({ port }: LineEnd, side: 'e' | 'w'): string =>
    port === undefined ? 's' : gap === undefined ? `below_${port}:s` : `${port}:${side}`;
  const ports = Object.entries({ tailport: portAt(left, 'e'), headport: portAt(right, 'w') });
  if (text === '') return ports;
  if (gap === undefined) {
    const stacked = all.filter(
      (other) => other.gap === undefined && other.left.cardId === left.cardId && other.text !== '',
    );
    return [...ports, ...tailLabel(text, 24 + 14 * stacked.indexOf(line), -widthOf(text) / 2 - 12)];
  }
  const widest = Math.max(...all.filter((other) => other.gap === gap).map((other) => widthOf(other.text)));
  const minlen = Math.ceil(Math.max(SHORTEST_GAP, widest + 24) / step);
  return [...ports, ...tailLabel(text, (minlen * step) / 2, 9), ['minlen', String(minlen)]];
}

/** A label whose center is `ahead` in the direction of the line, and `aside` to the left of it. */
function tailLabel(text: string, ahead: number, aside: number): DotAttributes {
  return Object.entries({
    taillabel: dotText(text),
    labeldistance: (Math.hypot(ahead, aside) / 10).toFixed(1),
    labelangle: ((Math.atan2(aside, ahead) * 180) / Math.PI).toFixed(1),
  });
}

/** DejaVu Sans, which often replaces Helvetica, is about 15% wider. */
function widthOf(text: string): number {
  return 1.15 * measureText(text, EDGE_FONT_SIZE);
}
