import { isCallout } from '#core/model/appearance.ts';
import { singleLine } from '#formats/dot/dotText.ts';
import type { Card, Row } from '../model/cardDiagram.ts';
import { measureText, wrapText, type Font } from '#formats/measureText.ts';

/** The fonts of the workbench style. */
export const FONTS = {
  title: { size: 13, weight: 'bold' },
  label: { size: 12 },
  detail: { size: 11 },
  state: { size: 11, weight: 'bold' },
} as const satisfies Readonly<Record<string, Font>>;

/** The dimensions of a card, in points. */
export const CARD = { textLeft: 30, padding: 9, narrowWidth: 96, minWidth: 132, maxWidth: 264 } as const;

/** The dimensions of a box or an empty frame. Without an icon, its text starts at the padding. */
export const BOX = { padding: 12, minWidth: 84, maxWidth: 204, maxLines: 16 } as const;

export const LINE_HEIGHT = 14;
/** A detail moves below its label rather than making a card wider than this. */
const MAX_INLINE_WIDTH = 240;
const SEPARATOR = ' · ';

/** A line of text, relative to the top left corner of its row or header. `y` is the baseline. */
export interface TextLine {
  readonly text: string;
  readonly font: keyof typeof FONTS;
  readonly x: number;
  readonly y: number;
  /** Below 1 if the text had to shrink to fit. */
  readonly scale?: number;
}

export interface TextBlock {
  readonly lines: readonly TextLine[];
  readonly height: number;
}

export function widthOf(text: string, font: keyof typeof FONTS): number {
  const { size, weight }: Font = FONTS[font];
  return measureText(singleLine(text), size, weight);
}

/**
 * The width that a card needs. It grows in steps and includes room for any state, so that most changes move nothing. In a tight setting, details
 * wrap at `wrapWidth`.
 */
export function cardWidth(card: Card, wrapWidth?: number): number {
  const step = wrapWidth === undefined ? 12 : 4;
  const inSteps = (width: number): number => Math.ceil(width / step) * step;
  if (isBox(card)) return Math.min(BOX.maxWidth, inSteps(boxWidth(card)));
  const longest = Math.max(
    widthOf(card.title, 'title') + pillRoom(card),
    ...card.subtitles.map((text) => widthOf(text, 'detail')),
  );
  // Subtitles that almost fit on one line are not wrapped.
  const joined = widthOf(card.subtitles.join(SEPARATOR), 'detail');
  const header = card.rows.length === 0 && joined <= longest + 12 ? Math.max(joined, longest) : longest;
  // Unlike an address, the network of a switch can fail.
  const state = card.networkId === undefined ? 0 : widthOf(LONGEST_STATES.fact, 'state') + 8;
  const rows = card.rows.map((row) => rowWidth(row, wrapWidth) + (row.icon === 'network' ? state : 0));
  const width = CARD.textLeft + Math.max(header, ...rows) + CARD.padding;
  return Math.min(CARD.maxWidth, Math.max(card.isNarrow ? CARD.narrowWidth : CARD.minWidth, inSteps(width)));
}

function rowWidth(row: Row, wrapWidth: number | undefined): number {
  // A list of services wraps.
  if (row.isNarrow) return Math.min(CARD.narrowWidth, widthOf(row.label, 'label'));
  const head = widthOf(row.label, labelFont(row)) + stateRoom(row);
  const details = widthOf(row.details.join(SEPARATOR), 'detail');
  const inline = head + details + 6;
  const most = wrapWidth ?? (row.section === 'fact' ? CARD.maxWidth : MAX_INLINE_WIDTH);
  const limit = most - CARD.textLeft - CARD.padding;
  if (isCompact(row) && inline <= limit) return inline;
  const longest = Math.max(0, ...row.details.map((text) => widthOf(text, 'detail')));
  return Math.max(head, longest, Math.min(details, limit));
}

export function typesetHeader(card: Card, width: number): TextBlock {
  if (isBox(card)) return typesetBox(card, width);
  const room = width - CARD.textLeft - CARD.padding;
  const title = wrap(card.title, room - pillRoom(card), 'title');
  const lines = stack(
    [
      ...title,
      ...wrapDetails(card.subtitles, room),
      ...stateLine(card.isNarrow && card.state, card.state !== 'active' && card.state !== 'passive'),
    ],
    20,
  );
  return { lines, height: 16 + Math.max(1, lines.length) * LINE_HEIGHT - (lines.length > 1 ? 2 : 0) };
}

export function isBox({ role }: Card): boolean {
  return role === 'box' || role === 'empty frame';
}

function textLeftOf({ icon }: Card): number {
  return icon === 'none' ? BOX.padding : CARD.textLeft + 2;
}

/** A box with an icon has room for its state. Long text wraps before the box gets wide. */
function boxWidth(card: Card): number {
  const texts = [widthOf(card.title, 'title'), ...card.subtitles.map((text) => widthOf(text, 'detail'))];
  const width = textLeftOf(card) + Math.max(widthOf('unavailable', 'state'), ...texts) + BOX.padding;
  return Math.max(card.role === 'box' ? BOX.minWidth : CARD.minWidth, width);
}

/** The name, the lines of the description, and the state. The text of a box without an icon is centered. */
function typesetBox(card: Card, width: number): TextBlock {
  const left = textLeftOf(card);
  const wrapped = (text: string, font: keyof typeof FONTS): Unplaced[] =>
    wrapText(
      singleLine(text),
      width - left - BOX.padding,
      FONTS[font],
      isCallout(card.elementId) ? Infinity : BOX.maxLines,
    ).map((line) => ({
      text: line,
      font,
    }));
  const lines = [
    ...wrapped(card.title, 'title'),
    ...card.subtitles.flatMap((text) => wrapped(text, 'detail')),
    ...wrapped(card.state ?? '', 'state'),
  ];
  const isCentered = card.role === 'box' && card.icon === 'none';
  return {
    lines: stack(lines, 22.5).map((line) => ({
      ...line,
      x: isCentered ? (width - widthOf(line.text, line.font)) / 2 : left,
    })),
    height: (card.role === 'box' ? 22 : 50) + Math.max(1, lines.length) * LINE_HEIGHT,
  };
}

export function typesetRow(row: Row, width: number): TextBlock {
  const room = width - CARD.textLeft - CARD.padding;
  const font = labelFont(row);
  const label = wrap(row.label, room - stateRoom(row), font);
  const details = singleLine(row.details.join(SEPARATOR));
  const [baseline, padding] = row.section === 'fact' ? [12, 2] : [16, 10];
  const after = widthOf(row.label, font) + 6;
  const isInline = isCompact(row) && details !== '' && after + widthOf(details, 'detail') <= room - stateRoom(row);
  const lines = isInline
    ? [...stack(label, baseline), { text: details, font: 'detail', x: CARD.textLeft + after, y: baseline } as const]
    : stack(
        [
          ...label,
          ...wrapDetails(row.details, room),
          ...stateLine(row.isNarrow && row.state.tone !== 'plain' && row.state.word, row.state.tone === 'bad'),
        ],
        baseline,
      );
  return { lines, height: padding + (isInline ? 1 : Math.max(1, lines.length)) * LINE_HEIGHT };
}

function isCompact({ section, isNarrow }: Row): boolean {
  return !isNarrow && (section === 'fact' || section === 'service');
}

function labelFont({ section }: Row): keyof typeof FONTS {
  return section === 'fact' ? 'detail' : 'label';
}

/** The longest usual state text of a row in each card section, used to reserve its width. */
const LONGEST_STATES = { fact: 'failed', service: 'stopped', mount: 'read-write', disk: 'Secondary' } as const;

function stateRoom({ section, state, icon, isNarrow }: Row): number {
  if (isNarrow) return 0;
  const shown = state.tone === 'plain' ? '' : state.word;
  // An address has no state.
  const usual = section === 'fact' && icon === 'network' ? '' : LONGEST_STATES[section];
  const width = Math.max(widthOf(usual, 'state'), widthOf(shown, 'state'));
  return width === 0 ? 0 : width + 8;
}

export function pillWidth(state: string): number {
  return widthOf(state, 'state') + 14;
}

/** Room for the longest state. A shared volume does not fail by itself, but becomes unavailable. */
function pillRoom({ role, icon, isNarrow }: Card): number {
  const longest = role === 'server' ? 'passive' : role === 'fabric' && icon === 'export' ? 'unavailable' : 'failed';
  return isNarrow ? 0 : pillWidth(longest) + 6;
}

type Unplaced = Pick<TextLine, 'text' | 'font'>;

function wrap(text: string, room: number, font: keyof typeof FONTS): Unplaced[] {
  return wrapText(singleLine(text), room, FONTS[font], Infinity).map((line) => ({ text: line, font }));
}

function stateLine(text: string | false | undefined, isBad: boolean): Unplaced[] {
  return text ? [{ text, font: isBad ? 'state' : 'detail' }] : [];
}

/** Puts as many details on a line as fit. */
function wrapDetails(details: readonly string[], room: number): Unplaced[] {
  const lines: string[] = [];
  for (const detail of details) {
    const joined = `${lines.at(-1) ?? ''}${SEPARATOR}${detail}`;
    if (lines.length > 0 && widthOf(joined, 'detail') <= room) lines[lines.length - 1] = joined;
    else lines.push(detail);
  }
  return lines.flatMap((line) => wrap(line, room, 'detail'));
}

function stack(lines: readonly Unplaced[], baseline: number): TextLine[] {
  return lines.map((line, at) => ({ ...line, x: CARD.textLeft, y: baseline + at * LINE_HEIGHT }));
}
