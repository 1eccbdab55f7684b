import type { ElementId } from '#core/model/element.ts';
import { joinFirstNames } from '#core/rules/formatNames.ts';
import type { Card, Frame, Link, LinkEnd, ResolvedCards, Row } from '#diagram/model/cardDiagram.ts';
import { compareSortKeys } from '#diagram/model/sortKey.ts';
import type { Mark, Overlay, OverlaidCard } from './overlayCards.ts';

/** The color of each mark, as an author would set it in a view's appearance, and the tone of its word in a row. */
export const LOOKS = {
  added: { tint: '#1a9850', tone: 'active' },
  removed: { tint: '#d73027', tone: 'bad' },
  changed: { tint: '#e6a000', tone: 'caution' },
} as const;

export const LEGEND =
  'Changes are labeled added (green), removed (red, with dotted lines) or changed (yellow). The rows and lines of an added or removed box share its label.';

/** Networks and lines are gray, so that a color always means a change. */
const NEUTRAL = '#6b7686';
const MOST_REASONS = 2;

/** Gives each marked part its word and color. `reasons` says, by element, what has changed in parts that both designs have. */
export function showMarks(
  { cards, frames, links }: Overlay,
  reasons: ReadonlyMap<ElementId, readonly string[]>,
): ResolvedCards & { readonly footnotes: readonly string[] } {
  // The text of a frame, a line or a network does not wrap to the page, so it refers to a footnote.
  const numbers = new Map<string, number>();
  const withFootnote = (text: string, change: Mark['change'], why: readonly string[]): string => {
    const [note] = why;
    if (note === undefined) return withWord(text, change);
    numbers.set(note, numbers.get(note) ?? numbers.size + 1);
    return `${withWord(text, change)} [${numbers.get(note)}]`;
  };
  const explain = (
    { change, was = [] }: Mark,
    ids: readonly ElementId[],
  ): { readonly change: Mark['change']; readonly why: readonly string[] } => {
    if (change === 'added' || change === 'removed') return { change, why: [] };
    const own = [...new Set(ids.flatMap((id) => reasons.get(id) ?? []))];
    if (was.length > 0) return { change, why: [`was ${was.join(', ')}`] };
    return own.length > 0 ? { change: 'changed', why: [joinFirstNames(own, MOST_REASONS)] } : { change, why: [] };
  };
  const showRow = (row: Row & Mark, card: OverlaidCard): Row => {
    const { change, why } = explain(row, [row.elementId, ...row.alsoIds]);
    const isOwn = change !== undefined && (change === 'changed' || change !== card.change);
    // The place of the state is left to the mark.
    const state = row.state.tone === 'plain' || change === 'removed' ? [] : [row.state.word];
    return {
      ...row,
      details: [...row.details, ...state, ...why],
      state: isOwn ? { word: change, tone: LOOKS[change].tone } : { word: '', tone: 'plain' },
      color: undefined,
      tint: isOwn ? LOOKS[change].tint : undefined,
    };
  };
  const showCard = (card: OverlaidCard): Card => {
    const { change, why } = explain(card, [card.elementId, ...card.alsoIds]);
    const tint = change && LOOKS[change].tint;
    return {
      ...card,
      ...(card.role === 'network'
        ? { title: withFootnote(card.title, change, why) }
        : { title: withWord(card.title, change), subtitles: [...card.subtitles, ...why] }),
      state: undefined,
      color: card.role === 'network' ? (tint ?? NEUTRAL) : undefined,
      tint,
      rows: card.rows.map((row) => showRow(row, card)),
    };
  };
  const showFrame = (frame: Frame & Mark): Frame => {
    const { change, why } = explain(frame, [frame.elementId]);
    return { ...frame, title: withFootnote(frame.title, change, why), tint: change && LOOKS[change].tint };
  };
  const boxes = [...cards, ...cards.flatMap(({ rows }) => rows), ...frames];
  const boxIds = new Set(boxes.flatMap((box) => [box.elementId, ...('alsoIds' in box ? box.alsoIds : [])]));
  const endMarks = new Map(boxes.map((box) => ['id' in box ? box.id : box.elementId, box.change]));
  const showLink = (link: Link & Mark): Link => {
    const hasBox = boxIds.has(link.elementId);
    const { change, why } = explain(link, hasBox ? [] : [link.elementId]);
    const hasSameMark = ({ cardId, rowId = cardId }: LinkEnd): boolean =>
      [cardId, rowId].some((id) => endMarks.get(id) === change);
    // An address has its own row, and a line to an added or removed box needs no word either.
    const isImplied =
      link.meaning === 'network' ||
      (change !== 'changed' && link.label.length === 0 && [link.from, link.to].some(hasSameMark));
    const [first = '', ...rest] = link.label;
    return {
      ...link,
      label: change && !isImplied ? [withFootnote(first, change, why), ...rest] : link.label,
      detourLabel: link.detourLabel && withWord(link.detourLabel, change),
      color: undefined,
      tint: change ? LOOKS[change].tint : NEUTRAL,
      isInterrupted: change === 'removed',
      ...(change === 'removed' && { line: 'dotted' }),
    };
  };
  return {
    cards: cards.map(showCard).sort((a, b) => compareSortKeys(a.sortKey, b.sortKey)),
    frames: frames.map(showFrame),
    links: links.map(showLink),
    footnotes: [...numbers].map(([note, number]) => `[${number}] ${note}`),
  };
}

function withWord(text: string, word: string | undefined): string {
  return word === undefined ? text : text === '' ? word : `${text} (${word})`;
}
