import { groupBy } from '#core/model/groupBy.ts';
import { joinNames } from '#core/rules/formatNames.ts';
import { isRelation, type CardDiagram, type LinkEnd, type Row } from '../model/cardDiagram.ts';
import type { Diagram } from '../model/diagram.ts';
import { notesOf } from '../model/notesOf.ts';
import { MARGIN } from '../model/page.ts';
import { paletteOf, type DiagramAppearance } from '../model/theme.ts';
import { describeDiagram } from './describeDiagram.ts';
import type { Drawing } from './drawing.ts';
import { addNotes } from './drawNotes.ts';
import type { DiagramLayout } from './parts.ts';

/** Turns a layout into shapes. `findings` replace those of the diagram, and get no badges. */
export function makeDrawing(
  layout: DiagramLayout,
  diagram: Diagram,
  appearance: DiagramAppearance,
  findings?: CardDiagram['findings'],
): Drawing {
  const { style, theme, contrast } = appearance;
  const palette = paletteOf(style, theme, contrast);
  const margin = MARGIN[style];
  const isDocs = style === 'docs';
  const drawing: Drawing = {
    view: { x: -margin, y: -margin, width: layout.width + 2 * margin, height: layout.height + 2 * margin },
    title: diagram.title,
    description: (isDocs ? describeDiagram(diagram) : describeCards(diagram.cards)).join(' '),
    paper: palette.paper,
    ink: palette.ink,
    items: layout.parts.flatMap((part) => part.draw(layout, palette, findings)),
  };
  return addNotes(drawing, notesOf(diagram, style), layout);
}

/** The text alternative of a diagram in the workbench style: frames, cards, replication and relations. */
function describeCards({ cards, frames, links }: CardDiagram): readonly string[] {
  const names = new Map(cards.map((card) => [card.elementId, card.name]));
  const cardsAt = groupBy(
    cards.flatMap(({ name, enclosureIds }) => enclosureIds.map((siteId) => ({ name, siteId }))),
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
  const labels = new Map([
    ...[...frames, ...cards].map(({ elementId, name }) => [elementId, name] as const),
    ...cards.flatMap((card) => card.rows.map(({ id, label }) => [id, label] as const)),
  ]);
  const nameAt = ({ cardId, rowId }: LinkEnd): string => labels.get(rowId ?? cardId) ?? '';
  const relations = links.filter(isRelation).map(({ meaning, label, heads, from, to, isInterrupted }) => {
    const [start, end] = [nameAt(from), nameAt(to)];
    if (meaning === 'plain') {
      return `${withWords('Arrow', label)} ${heads === 'forward' ? `from ${start} to` : `between ${start} and`} ${end}.`;
    }
    return `${start} ${meaning === 'member' ? 'has the member' : 'depends on'} ${end}${isInterrupted ? ', which is unavailable' : ''}.`;
  });
  return [...contents, ...rows, ...replication, ...relations];
}

function describeRow({ label, details, state }: Row): string {
  return withWords(label, [...details, state.word]);
}

function withWords(text: string, words: readonly string[]): string {
  const said = words.filter((word) => word !== '');
  return said.length === 0 ? text : `${text} (${said.join(', ')})`;
}
