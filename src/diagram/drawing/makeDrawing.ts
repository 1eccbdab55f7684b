import { groupBy } from '#core/model/groupBy.ts';
import { joinNames } from '#core/rules/formatNames.ts';
import { isRelation, type CardDiagram, type LinkEnd, type Row } from '../model/cardDiagram.ts';
import type { Diagram } from '../model/diagram.ts';
import { notesOf } from '../model/notesOf.ts';
import { MARGIN } from '../model/page.ts';
import { paletteFor, type DiagramAppearance } from '../model/theme.ts';
import { describeDiagram } from './describeDiagram.ts';
import type { Drawing } from './drawing.ts';
import { drawGraphviz, subjectsOf, viewOfPicture, type GraphvizLayout } from './drawGraphviz.ts';
import { addNotes, withNotes } from './drawNotes.ts';
import type { DiagramLayout } from './parts.ts';

/** Quorate's own layout of a diagram, or Graphviz's. */
export type AnyLayout = DiagramLayout | GraphvizLayout;

/** Turns a layout into shapes. `findings` replace those of the diagram, and get no badges. */
export function makeDrawing(
  layout: AnyLayout,
  diagram: Diagram,
  appearance: DiagramAppearance,
  findings?: CardDiagram['findings'],
): Drawing {
  const { style } = appearance;
  const palette = paletteFor(appearance);
  const [notes, margin] = [notesOf(diagram, style), MARGIN[style]];
  const description = (style === 'docs' ? describeDiagram(diagram) : describeCards(diagram.cards)).join(' ');
  const common = { title: diagram.title, description, paper: palette.paper, ink: palette.ink };
  if ('picture' in layout) {
    const items = drawGraphviz(layout, subjectsOf(diagram, style, findings));
    return { ...common, description: withNotes(description, notes), view: viewOfPicture(layout.picture), items };
  }
  const view = { x: -margin, y: -margin, width: layout.width + 2 * margin, height: layout.height + 2 * margin };
  const items = layout.parts.flatMap((part) => part.draw(layout, palette, findings));
  return addNotes({ ...common, view, items }, notes, layout);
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
