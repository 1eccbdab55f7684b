import type { Card, CardDiagram, Link, Row } from '../model/cardDiagram.ts';
import { footnoteOf } from './footnotes.ts';

type Cards = readonly [Card, ...Card[]];

/** By default, up to this many clients keep their own cards. */
const MOST_SEPARATE = 4;

/** Replaces each run of identical clients by one card. A client in a different state keeps its own. */
export function collapseClients(
  cards: Cards,
  setting: CardDiagram['clients'],
  linksOf: (card: Card) => readonly Link[],
): Cards {
  if (setting === 'separate' || (setting === 'automatic' && cards.length <= MOST_SEPARATE)) return cards;
  const signatureOf = (card: Card): string =>
    JSON.stringify([
      card.state,
      card.siteIds,
      footnoteOf(card.title),
      card.rows.map((row) => [isAddress(row) ? footnoteOf(row.label) : row.label, row.details, row.state]),
      linksOf(card).map((link) => [link.to, link.isInterrupted]),
    ]);
  const [first, ...rest] = cards;
  const firstRun: [Card, ...Card[]] = [first];
  const otherRuns: [Card, ...Card[]][] = [];
  let [run, signature] = [firstRun, signatureOf(first)];
  for (const card of rest) {
    const own = signatureOf(card);
    if (own === signature) run.push(card);
    else otherRuns.push((run = [card]));
    signature = own;
  }
  return [collapse(firstRun), ...otherRuns.map(collapse)];
}

function isAddress(row: Row): boolean {
  return row.section === 'fact' && row.icon === 'network';
}

function collapse([first, ...others]: Cards): Card {
  const last = others.at(-1);
  if (!last) return first;
  return {
    ...first,
    name: range(first.name, last.name),
    title: range(first.title, last.title),
    subtitles: [`${others.length + 1} identical clients`],
    alsoIds: others.map((card) => card.elementId),
    rows: first.rows.map((row, at) => ({
      ...row,
      label: range(row.label, last.rows[at]?.label ?? row.label),
      alsoIds: [
        ...row.alsoIds,
        ...others.flatMap(({ rows: { [at]: same } }) => (same ? [same.elementId, ...same.alsoIds] : [])),
      ],
    })),
  };
}

function range(first: string, last: string): string {
  return first === last ? first : `${first} … ${last}`;
}
