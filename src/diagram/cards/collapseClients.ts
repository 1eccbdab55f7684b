import type { Card, CardDiagram, Link, Row } from '../model/cardDiagram.ts';
import { footnoteOf } from './footnotes.ts';

type Cards = readonly [Card, ...Card[]];

/** By default, up to this many clients keep their own cards. */
const MOST_SEPARATE = 4;

/**
 * Replaces each run of identical clients in the same state by one card. By default, a run ends at a gap in the numbering, so "web1 … web40" is
 * exact.
 */
export function collapseClients(
  cards: Cards,
  setting: CardDiagram['clients'],
  linksOf: (card: Card) => readonly Link[],
): Cards {
  if (setting === 'separate' || (setting === 'automatic' && cards.length <= MOST_SEPARATE)) return cards;
  const signatureOf = (card: Card): string =>
    JSON.stringify([
      card.state,
      card.tint,
      card.symbol,
      card.enclosureIds,
      footnoteOf(card.title),
      card.rows.map((row) => [
        isAddress(row) ? footnoteOf(row.label) : row.label,
        row.details,
        row.state,
        row.tint,
        row.symbol,
      ]),
      linksOf(card).map((link) => [link.to, link.isInterrupted, link.tint, link.originalLabel && link.label]),
    ]);
  const [first, ...rest] = cards;
  const firstRun: [Card, ...Card[]] = [first];
  const otherRuns: [Card, ...Card[]][] = [];
  let [run, signature] = [firstRun, signatureOf(first)];
  for (const card of rest) {
    const own = signatureOf(card);
    const isNext = setting === 'collapsed' || textsOf([run.at(-1) ?? card, card]).every(isSequence);
    if (own === signature && isNext) run.push(card);
    else otherRuns.push((run = [card]));
    signature = own;
  }
  return [collapse(firstRun), ...otherRuns.map(collapse)];
}

function textsOf(cards: readonly Card[]): [titles: string[], hostNames: string[]] {
  return [cards.map(({ title }) => title), cards.map(({ technicalName, title }) => technicalName || title)];
}

function isAddress(row: Row): boolean {
  return row.section === 'fact' && row.icon === 'network';
}

function collapse(cards: Cards): Card {
  const [first, ...others] = cards;
  if (others.length === 0) return first;
  const count = `${cards.length} identical clients`;
  const [titles, hostNames] = textsOf(cards);
  const hostRange = rangeOf(hostNames);
  const title = hostRange && (rangeOf(titles) ?? hostRange);
  return {
    ...first,
    name: rangeOf(cards.map((card) => card.name)) ?? title ?? count,
    title: title ?? count,
    subtitles: hostRange === undefined ? hostNames : [count, ...(title?.startsWith(hostRange) ? [] : [hostRange])],
    alsoIds: others.map((card) => card.elementId),
    rows: first.rows.map((row, at) => {
      const same = cards.flatMap((card) => card.rows[at] ?? []);
      return {
        ...row,
        label: rangeOf(same.map((one) => one.label)) ?? `${same.length} addresses`,
        alsoIds: [...row.alsoIds, ...same.slice(1).flatMap((one) => [one.elementId, ...one.alsoIds])],
      };
    }),
  };
}

/** One text for all the texts: the common text if they are equal, or a range if they count up. */
function rangeOf(texts: readonly string[]): string | undefined {
  const [first = '', last = ''] = [texts[0], texts.at(-1)];
  if (texts.every((text) => text === first)) return first;
  return isSequence(texts) ? `${first} … ${last}` : undefined;
}

/** True if each text differs from the previous text in a single number, which increases by one. */
function isSequence(texts: readonly string[]): boolean {
  const split = texts.map((text) => text.split(/(\d+)/));
  return split.slice(1).every((parts, at) => {
    const before = split[at] ?? [];
    const [changed, ...more] = parts.flatMap((part, place) => (part === before[place] ? [] : [place]));
    if (parts.length !== before.length || changed === undefined || more.length > 0) return false;
    return Number(parts[changed]) === Number(before[changed]) + 1;
  });
}
