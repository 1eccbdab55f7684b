import { groupBy } from '#core/model/groupBy.ts';
import { joinNames } from '#core/rules/formatNames.ts';
import { arrangeCards } from '../cards/arrangeCards.ts';
import { placeScene } from '../layout/placeScene.ts';
import { boundsOf, moveScene, type Rect, type SceneLayout } from '../layout/scene.ts';
import { isRelation, type CardDiagram, type LinkEnd, type Row } from '../model/cardDiagram.ts';
import type { Diagram } from '../model/diagram.ts';
import { notesOf } from '../model/notesOf.ts';
import { paletteOf, type DiagramAppearance, type DrawingStyle, type Palette } from '../model/theme.ts';
import { describeDiagram } from './describeDiagram.ts';
import { drawDocs } from './drawDocs.ts';
import type { Drawing, DrawingItem } from './drawing.ts';
import { addNotes } from './drawNotes.ts';
import { drawScene } from './drawScene.ts';

/** Space around the diagram, in points; 4 is what Graphviz leaves. */
export const MARGIN: Readonly<Record<DrawingStyle, number>> = { docs: 4, workbench: 16 };

/** Turns a layout into shapes. Parts that are missing from a stale layout are omitted. */
export function makeDrawing(layout: SceneLayout, diagram: Diagram, appearance: DiagramAppearance): Drawing {
  const { style, theme, contrast } = appearance;
  const palette = paletteOf(style, theme, contrast);
  const margin = MARGIN[style];
  const isDocs = style === 'docs';
  const { items, size } = isDocs
    ? { items: drawDocs(layout, diagram, palette), size: layout }
    : drawWorkbench(layout, diagram, palette);
  const drawing: Drawing = {
    view: { x: -margin, y: -margin, width: size.width + 2 * margin, height: size.height + 2 * margin },
    title: diagram.title,
    description: (isDocs ? describeDiagram(diagram) : describeCards(diagram.cards)).join(' '),
    paper: palette.paper,
    ink: palette.ink,
    items,
  };
  return addNotes(drawing, notesOf(diagram, style), size);
}

function drawWorkbench(
  layout: SceneLayout,
  { cards, lines = 'curved', frames }: Diagram,
  palette: Palette,
): { readonly items: readonly DrawingItem[]; readonly size: Rect } {
  const scene = layout.scene ?? placeScene(arrangeCards(cards), layout, lines);
  const size = boundsOf(scene);
  const items = drawScene(moveScene(scene, -size.x, -size.y), {
    palette,
    isOutlined: frames === 'outlined',
    isRounded: lines === 'curved',
    findings: cards.findings,
    hasBadges: true,
  });
  return { items, size };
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
