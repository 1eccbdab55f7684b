import { groupBy } from '#core/model/groupBy.ts';
import type { DotAst, DotAttributes, DotStatement } from '#formats/dot/dotAst.ts';
import { dotHtml, dotText, singleLine } from '#formats/dot/dotText.ts';
import { arrangeCards } from '../cards/arrangeCards.ts';
import type { Arrangement, Block, Edge, EdgeEnd, FrameSpan, Outline } from '../cards/arrangement.ts';
import { assignSlots, type Slot } from '../cards/assignSlots.ts';
import { spanTitle } from '../cards/frameSpans.ts';
import { wrapText } from '#formats/measureText.ts';
import { isRelation, type Card, type Link, type Row } from '../model/cardDiagram.ts';
import type { Diagram } from '../model/diagram.ts';
import { cardTone, frameTone, lineLook, seriesColor, tintedRowTone } from '../model/looks.ts';
import { paletteOf, rowTone, type DrawingTheme, type Palette } from '../model/theme.ts';
import { EDGE_FONT_SIZE, lineAttributes, placeLines, portName, withPortsBelow } from './blockLines.ts';
import { chainNetworks, networkText } from './chainNetworks.ts';
import { labelText, originalLabelOf } from './labelText.ts';
import { SPLINES } from './writeDot.ts';

/**
 * Graphviz 2.43 ignores `dir` on an edge between ports of one rank unless these edge attributes are declared first and also sort first
 * alphabetically.
 */
const FIRST_EDGE_DEFAULTS = { arrowsize: '0.8', color: 'black', dir: 'forward' } as const;
/** The same for a sketch, whose edges have more attributes that sort before `dir`. */
const FIRST_SKETCH_DEFAULTS = {
  arrowhead: 'normal',
  arrowsize: '0.8',
  arrowtail: 'normal',
  class: '',
  color: 'black',
  constraint: 'true',
  dir: 'forward',
} as const;
/** `nodesep` in points. */
const NODE_SEPARATION = 0.4 * 72;
/** The text of a box wraps at this width, in points. */
const BOX_TEXT_WIDTH = 300;

interface Writer {
  readonly palette: Palette;
  readonly theme: DrawingTheme;
  readonly isOutlined: boolean;
  readonly hasSketch: boolean;
  /** The length that one unit of `minlen` gives an edge within a rank, in points. */
  readonly step: number;
  /** The frames that a line crosses at their top, and at their bottom. */
  readonly entered?: ReadonlySet<string>;
  readonly left?: ReadonlySet<string>;
}

/**
 * The workbench style as DOT: cards are tables, frames around a whole block are Graphviz clusters, and the cards of a block share a rank. Partial frames go inside
 * the tables, because Graphviz reorders peers in different clusters.
 */
export function cardsDot(diagram: Diagram, theme: DrawingTheme): DotAst {
  const palette = paletteOf('workbench', theme);
  const parts = arrangeCards(diagram.cards);
  // Graphviz doubles every `minlen` if any edge has a `label`.
  const hasLabels = parts.some(({ edges }) => edges.some(({ link }) => link.label.length > 0));
  const writer = {
    palette,
    theme,
    hasSketch: parts.some((part) => part.isSketch),
    isOutlined: diagram.frames === 'outlined',
    step: NODE_SEPARATION * (hasLabels ? 2 : 1),
  };
  const splines = SPLINES[diagram.lines ?? 'curved'];
  const font = { fontname: 'Helvetica', fontcolor: palette.ink };
  return {
    name: diagram.name,
    statements: [
      ...assignments({
        compound: 'true',
        remincross: 'false',
        // By default, Graphviz ranks a cluster on its own, and ignores a path that leaves it and returns.
        ...(parts.some(hasTallRegion) && { newrank: 'true' }),
        nodesep: '0.4',
        ranksep: '0.3',
        bgcolor: palette.paper,
        ...font,
        ...(splines && { splines }),
      }),
      { statement: 'defaults', of: 'node', attributes: Object.entries({ ...font, fontsize: '12', shape: 'plain' }) },
      {
        statement: 'defaults',
        of: 'edge',
        attributes: Object.entries({
          ...(writer.hasSketch ? FIRST_SKETCH_DEFAULTS : FIRST_EDGE_DEFAULTS),
          ...font,
          fontsize: String(EDGE_FONT_SIZE),
        }),
      },
      ...parts.flatMap((part) => writePart(part, writer)),
    ],
  };
}

function hasTallRegion({ blocks }: Arrangement): boolean {
  return [...groupBy(blocks, (block) => block.regions[0] ?? block).values()].some((own) =>
    own.some(({ rank }) => rank !== own[0].rank),
  );
}

function writePart({ blocks: arranged, edges }: Arrangement, writer: Writer): DotStatement[] {
  const blocks = arranged.map(chainNetworks);
  const byId = groupBy(
    blocks.flatMap((block) => [block, ...block.regions].map(({ id }) => ({ id, block }))),
    ({ id }) => id,
  );
  const blocksAt = (id: string): Block[] =>
    (byId.get(id) ?? []).map(({ block }) => block).sort((a, b) => a.rank - b.rank);
  // The frames that a line crosses on its way from one end to the other.
  const crossed = (end: EdgeEnd, other: EdgeEnd): string[] => {
    const around = ({ blockId }: EdgeEnd): string[] =>
      blocksAt(blockId)
        .slice(0, 1)
        .flatMap(({ regions, spans }) => [...regions, ...spans].map(({ id }) => id));
    const own = around(end);
    const border = own.includes(end.blockId) ? own.indexOf(end.blockId) : blocksAt(end.blockId)[0]?.regions.length;
    return own.slice(0, end.cardId === undefined ? border : undefined).filter((id) => !around(other).includes(id));
  };
  const entered = new Set(edges.flatMap(({ upper, lower }) => crossed(lower, upper)));
  const left = new Set(edges.flatMap(({ upper, lower }) => crossed(upper, lower)));
  return [
    ...writeRegions(blocks, 0, { ...writer, entered, left }),
    ...edges.map((edge) => writeEdge(edge, blocksAt, writer)),
  ];
}

/** Writes blocks inside nested Graphviz clusters, one for each region from the given depth on. */
function writeRegions(blocks: readonly Block[], depth: number, writer: Writer): DotStatement[] {
  return [...groupBy(blocks, (block) => block.regions[depth] ?? block).values()].flatMap((own): DotStatement[] => {
    const region = own[0].regions[depth];
    if (!region) return writeBlock(own[0], writer);
    const statements = [...frameStyle(region, writer), ...writeRegions(own, depth + 1, writer)];
    return [{ statement: 'subgraph', name: clusterName(region), statements, partId: region.id }];
  });
}

function sameRank(cards: readonly Card[]): DotStatement[] {
  if (cards.length < 2) return [];
  const nodes = cards.map((card): DotStatement => ({ statement: 'node', name: card.elementId, attributes: [] }));
  return [{ statement: 'subgraph', statements: [...assignments({ rank: 'same' }), ...nodes] }];
}

function invisible(left: Card, right: Card): DotStatement {
  return { statement: 'edge', tail: left.elementId, head: right.elementId, attributes: [['style', 'invis']] };
}

function writeBlock(block: Block, writer: Writer): DotStatement[] {
  const { cards, spans, buses } = block;
  const slots = assignSlots(block);
  const lines = placeLines(block, slots);
  const whole = spans.filter((span) => span.first === 0 && span.last === cards.length - 1);
  const nodes = cards.map((card, column): DotStatement => {
    if (card.role === 'network') return writeBus(card, writer);
    if (card.role === 'box' || card.role === 'empty frame') return writeBox(card, writer);
    const around = spans.filter((span) => !whole.includes(span) && span.first <= column && column <= span.last);
    const table = around.reduceRight(
      (inner, span) => frameTable(span, inner, writer),
      cardTable(card, column, slots, writer),
    );
    const html = withPortsBelow(table, card, lines);
    const [name, cellIds] = [card.elementId, [undefined, ...slots.map((rows) => rows[column]?.id)]];
    // For the DOT import, which cannot tell a name from a hostname.
    const heading: DotAttributes =
      card.technicalName && card.subtitles.includes(card.technicalName) ? [['heading', 'name']] : [];
    return { statement: 'node', name, attributes: [['class', card.role], ...heading], html, partId: name, cellIds };
  });
  const framed = whole.reduceRight<DotStatement[]>(
    (inside, span) => [
      {
        statement: 'subgraph',
        name: clusterName(span),
        partId: span.id,
        statements: [...frameStyle(span, writer), ...inside],
      },
    ],
    [...nodes, ...sameRank(cards), ...buses.map((bus) => writeBus(bus.network, writer))],
  );
  const linked = new Set(lines.map(({ gap }) => gap));
  const lineEdges = lines.map((line): DotStatement => {
    const attributes = [...lineAttributes(line, lines, writer.step), ...lineStyle(line.link, line.isBack, writer)];
    return { statement: 'edge', tail: line.left.cardId, head: line.right.cardId, attributes, partId: line.link.id };
  });
  const busEdges = buses
    .flatMap((bus) => bus.links)
    .map((link): DotStatement => {
      return {
        statement: 'edge',
        tail: link.from.cardId,
        head: link.to.cardId,
        attributes: [
          ...(link.label.length > 0 ? [['label', labelOf(link)] as const] : []),
          ...lineStyle(link, false, writer),
        ],
        partId: link.id,
      };
    });
  return [
    ...framed,
    ...cards.slice(1).flatMap((card, at) => (linked.has(at) ? [] : [invisible(cards[at] ?? card, card)])),
    ...lineEdges,
    ...busEdges,
  ];
}

function clusterName(span: Outline): string {
  return `cluster_${span.id}`;
}

function frameStyle(span: Outline, writer: Writer): DotStatement[] {
  const { palette, isOutlined } = writer;
  const { frame } = span;
  const tone = frameTone(frame, palette);
  const isEntered = writer.entered?.has(span.id) === true;
  const isSite = frame?.role === 'site';
  return assignments({
    label: dotText(singleLine(spanTitle(span))),
    // Graphviz routes lines through titles. Most lines leave from the first card.
    labeljust: isEntered && writer.left?.has(span.id) === true ? 'r' : 'l',
    labelloc: isEntered ? 'b' : 't',
    style: ['rounded', ...(isSite ? ['dashed'] : []), ...(isOutlined ? [] : ['filled'])].join(','),
    color: frame?.role === 'plain' ? authorsColor(frame.tint, tone.line, writer) : tone.line,
    // A cluster would otherwise inherit the class of the region around it.
    ...(writer.hasSketch && { class: frame?.role === 'plain' ? 'frame' : frame?.role === 'tier' ? 'tier' : '' }),
    ...(!isOutlined && { fillcolor: tone.fill }),
    margin: '12',
  });
}

function writeBus(network: Card, { palette }: Writer): DotStatement {
  const color = seriesColor(palette, network.color ?? 0);
  const attributes = {
    class: 'network',
    shape: 'box',
    style: 'rounded',
    height: '0.25',
    fontsize: '11',
    penwidth: '2',
    color,
    label: dotText(singleLine(networkText(network))),
  };
  return {
    statement: 'node',
    name: network.elementId,
    attributes: Object.entries(attributes),
    partId: network.elementId,
  };
}

function writeBox(card: Card, writer: Writer): DotStatement {
  const { fill, line } = cardTone(card, writer.palette);
  const lines = [card.title, ...card.subtitles, card.state ?? ''].flatMap((text) =>
    wrapText(singleLine(text), BOX_TEXT_WIDTH, { size: 12 }, Infinity),
  );
  const attributes = {
    class: card.role === 'box' ? (card.icon === 'tier' ? 'tier' : 'box') : 'frame',
    shape: 'box',
    style: 'rounded,filled',
    color: authorsColor(card.tint, line, writer),
    fillcolor: fill,
    label: labelText(lines.join('\n')),
  };
  return { statement: 'node', name: card.elementId, attributes: Object.entries(attributes), partId: card.elementId };
}

function frameTable(span: FrameSpan, inner: string, { palette }: Writer): string {
  const title = `<tr><td align="left">${dotHtml(spanTitle(span)) || ' '}</td></tr>`;
  const { frame } = span;
  const color = frame?.isFailed || frame?.tint !== undefined ? frameTone(frame, palette).line : palette.active.line;
  return `<table border="1" style="dashed" color="${color}" cellspacing="0" cellpadding="5">${title}<tr><td>${inner}</td></tr></table>`;
}

function cardTable(card: Card, column: number, slots: readonly Slot[], { palette }: Writer): string {
  const isDown = card.state === 'failed' || card.state === 'fenced';
  const header = cardTone(card, palette).fill;
  const small = (text: string, color: string): string =>
    `<font point-size="10" color="${color}">${dotHtml(text) || ' '}</font>`;
  const cell = (content: string, fill: string, port = ''): string =>
    `\n    <tr><td${port} align="left" balign="left" width="170" bgcolor="${fill}">${content}</td></tr>`;
  const title = `<b>${dotHtml(card.title) || ' '}</b><br/>${small([...card.subtitles, ...(card.state === undefined ? [] : [card.state])].join(' · '), palette.softInk)}`;
  const rowCell = (row: Row | undefined, slot: number): string => {
    const isFact = slots[slot]?.some((one) => one?.section === 'fact') === true;
    const tone = row ? tintedRowTone(row, palette) : { ...rowTone('plain', palette), outline: undefined };
    const outline = tone.outline === undefined ? '' : ` border="2" color="${tone.outline}"`;
    const state = row === undefined || row.state.tone === 'plain' ? [] : [row.state.word];
    const details = [...(row?.details ?? []), ...state];
    const content = isFact
      ? small([row?.label ?? '', ...details].join(' · '), palette.ink)
      : `${dotHtml(row?.label ?? '') || ' '}<br/>${small(details.join(' · '), tone.ink)}`;
    return cell(content, isFact && outline === '' ? header : tone.fill, ` port="${portName(slots, slot)}"${outline}`);
  };
  const border = isDown
    ? palette.bad.line
    : (card.color ?? card.tint) === undefined
      ? palette.card.line
      : cardTone(card, palette).line;
  const rows = [cell(title, header), ...slots.map((own, slot) => rowCell(own[column], slot))].join('');
  return `<table border="0" cellborder="1" cellspacing="0" cellpadding="5" color="${border}">${rows}\n</table>`;
}

function writeEdge(
  { link, upper, lower, isUpward }: Edge,
  blocksAt: (id: string) => readonly Block[],
  writer: Writer,
): DotStatement {
  const resolve = (
    { blockId, cardId }: EdgeEnd,
    attribute: 'ltail' | 'lhead',
  ): { node: string; rank: number; border: DotAttributes } => {
    // An edge leaves a region from its lowest block, and enters it at its highest.
    const {
      cards = [],
      spans = [],
      regions = [],
      rank = 0,
    } = blocksAt(blockId).at(attribute === 'ltail' ? -1 : 0) ?? {};
    const outer = regions.find(({ id }) => id === blockId) ?? spans[0];
    const node = cardId ?? cards[Math.floor((cards.length - 1) / 2)]?.elementId ?? blockId;
    return { node, rank, border: cardId === undefined && outer ? [[attribute, clusterName(outer)]] : [] };
  };
  const [tail, head] = [resolve(upper, 'ltail'), resolve(lower, 'lhead')];
  const label: DotAttributes = link.label.length === 0 ? [] : [['label', labelOf(link)]];
  const [uppers, lowers] = [blocksAt(upper.blockId), blocksAt(lower.blockId)];
  const distance = head.rank - tail.rank;
  const length: DotAttributes =
    distance > 0 ? [['minlen', String(distance + (uppers.at(-1)?.buses.length ? 1 : 0))]] : [['constraint', 'false']];
  // Graphviz cannot end an edge at a cluster that holds its other end.
  const borders = uppers.some((block) => lowers.includes(block)) ? [] : [...tail.border, ...head.border];
  // At the side of a card, a relation would cross the lines to its neighbor.
  const hasNeighbor = lower.cardId !== undefined && (lowers[0]?.links.length ?? 0) > 0;
  const port: DotAttributes = isRelation(link) && distance > 0 && hasNeighbor ? [['headport', 'n']] : [];
  const attributes = [...borders, ...label, ...length, ...port, ...lineStyle(link, isUpward, writer)];
  return { statement: 'edge', tail: tail.node, head: head.node, attributes, partId: link.id };
}

function labelOf({ label }: Link): string {
  return dotText(label.map((line) => ` ${singleLine(line)}`).join('\n'));
}

function lineStyle(link: Link, isBack: boolean, writer: Writer): DotAttributes {
  const { stroke, width, pattern } = lineLook(link, writer.palette);
  return Object.entries({
    dir: link.heads === 'forward' && isBack ? 'back' : link.heads,
    ...(isRelation(link) && { class: link.meaning === 'plain' ? 'arrow' : link.meaning }),
    ...(link.meaning === 'dependency' && { [isBack ? 'arrowtail' : 'arrowhead']: 'empty' }),
    color: link.meaning === 'plain' ? authorsColor(link.tint, stroke, writer) : stroke,
    ...(width >= 2 && { penwidth: '2' }),
    ...(pattern !== 'solid' && { style: pattern }),
    ...Object.fromEntries(originalLabelOf(link)),
  });
}

/** The DOT import takes any line color except black for the author's choice. */
function authorsColor(tint: string | undefined, drawn: string, { theme }: Writer): string {
  return tint === undefined && theme === 'light' ? 'black' : drawn;
}

function assignments(values: Readonly<Record<string, string>>): DotStatement[] {
  return Object.entries(values).map(([name, value]) => ({ statement: 'assignment', name, value }));
}
