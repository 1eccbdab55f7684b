import { groupBy } from '../../core/model/groupBy.ts';
import { joinNames } from '../../core/rules/formatNames.ts';
import type { CardDiagram, Row } from '../model/cardDiagram.ts';

/** A diagram in the workbench style as sentences, for those who cannot see it: frames, cards, and then replication. */
export function describeCards({ cards, frames, links }: CardDiagram): readonly string[] {
  const names = new Map(cards.map((card) => [card.elementId, card.name]));
  const cardsAt = groupBy(
    cards.flatMap(({ name, siteIds }) => siteIds.map((siteId) => ({ name, siteId }))),
    (card) => card.siteId,
  );
  const contents = frames.flatMap(({ elementId, title, memberIds, isHidden }) => {
    const located = memberIds.length === 0 ? (cardsAt.get(elementId) ?? []) : [];
    const members = [...memberIds.flatMap((id) => names.get(id) ?? []), ...located.map((card) => card.name)];
    return isHidden || members.length === 0 ? [] : [`${title} contains ${joinNames(members)}.`];
  });
  const rows = cards.map(({ name, subtitles, state, rows: own }) => {
    const subject = withWords(name, [...subtitles.filter((text) => text !== name), state ?? '']);
    return own.length === 0 ? `${subject}.` : `${subject} has ${own.map(describeRow).join(', ')}.`;
  });
  const replication = links
    .filter((link) => link.meaning === 'replication')
    .map(({ label: [label = 'Replication'], heads, from, to, isInterrupted }) => {
      const [start, end] = [names.get(from.cardId) ?? '', names.get(to.cardId) ?? ''];
      const ends = heads === 'both' ? `between ${start} and ${end}` : `from ${start} to ${end}`;
      return `${label} ${ends}${isInterrupted ? ' is interrupted' : ''}.`;
    });
  return [...contents, ...rows, ...replication];
}

function describeRow({ label, details, state }: Row): string {
  return withWords(label, [...details, state.word]);
}

function withWords(text: string, words: readonly string[]): string {
  const said = words.filter((word) => word !== '');
  return said.length === 0 ? text : `${text} (${said.join(', ')})`;
}
